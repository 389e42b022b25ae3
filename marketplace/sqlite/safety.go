package sqlite

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// projectSafety lists a statement of package safety; nil removes it. It reports whether the statement is one.
func projectSafety(ctx context.Context, t *tx, a *aggregate, e *core.Entry) (own bool, err error) {
	if e == nil {
		return false, errors.Join(t.exec(ctx, "DELETE FROM safety WHERE statement = ?", a.id), t.noteSafetyChanged(ctx))
	}
	key, own := safety.KeyOf(e)
	if !own {
		return false, nil
	}
	entry, err := entryRow(ctx, t, e.Ref)
	if err == nil {
		err = t.exec(ctx, "INSERT OR REPLACE INTO safety (statement, list, about, entry) VALUES (?, ?, ?, ?)",
			a.id, int(key.List), key.About[:], entry)
	}
	if err != nil || key.List == safety.SafetyrowsAnswers {
		t.safety.Answered = append(t.safety.Answered, key.About)
		return true, err
	}
	t.safety.Lists = append(t.safety.Lists, key)
	if key.List == safety.SafetyrowsStops { // a search may be waiting for someone who is stopped now
		err = errors.Join(t.exec(ctx, "UPDATE call SET wake = 0 WHERE open AND wake > 0"), t.exec(ctx, "UPDATE help_due SET wake = 0 WHERE wake > 0"))
	}
	if f, ok := e.Fact.(*core.LeadsNoted); ok && (f.Open == core.SwitchOff || !f.Of.IsZero()) {
		t.reviewNotes(ctx, 0)
		err = errors.Join(err, t.retryHeldBack(ctx)) // a stop may have ended, or a computer been confirmed
	}
	return true, errors.Join(err, t.noteSafetyChanged(ctx))
}

func (t *tx) noteSafetyChanged(ctx context.Context) error {
	t.safetyCache = nil
	return t.exec(ctx, "INSERT OR REPLACE INTO safety_revision (one, revision) VALUES (1, ?)", t.nextRevision())
}

// safetyDuties comes before the duties that ask hosts and volunteers, so that those know the whole of a stop.
func (w *logWriter) safetyDuties(ctx context.Context) ([]sealedDraft, error) {
	changes := w.t.safety
	if !w.at.IsZero() { // reissued entries keep their original time
		return nil, nil
	}
	w.t.safety, changes.Acted = safety.Changes{}, w.acted
	before, _ := w.t.sysBefore.ActorOf(w.actor.Device)
	changes.NewRoles = w.actor.Roles != before.Roles
	v := &view{ctx: ctx, t: w.t, w: w}
	drafts, err := safety.Guards{}.Duties(v, &changes)
	if err = errors.Join(err, v.err); err != nil {
		return nil, err
	}
	return w.sealDuties(ctx, drafts)
}

// safetyCache holds what package safety has decrypted and worked out, in memory only.
type safetyCache struct {
	key     safetyCacheKey
	values  sync.Map
	stopped atomic.Pointer[stoppedRows]
}

type safetyCacheKey struct {
	revision, members int64
	reader            core.Actor
	today             core.Date
}

func (x helpIndex) Cache() (*sync.Map, error) {
	held := &x.a.safety
	t, writing := x.a.querier.(*tx)
	if writing {
		held = &t.safetyCache
	}
	if *held != nil && (*held).key.reader == x.a.me {
		return &(*held).values, nil
	}
	_, members, committed, err := x.a.s.membersAt(x.ctx, x.a.querier)
	key := safetyCacheKey{members: members, reader: x.a.me, today: x.a.today}
	if err == nil {
		_, err = one(x.ctx, x.a, "SELECT revision FROM safety_revision", nil, &key.revision)
	}
	if err != nil {
		return nil, err
	}
	// A rollback would let a transaction's own revision be used again.
	shared := committed && (!writing || key.revision <= t.metaBefore.revision)
	if *held = x.a.s.safety.Load(); *held == nil || (*held).key != key || !shared {
		if *held = (&safetyCache{key: key}); shared {
			x.a.s.safety.Store(*held)
		}
	}
	return &(*held).values, nil
}

func (x helpIndex) Memo() map[any]any {
	if x.a.memo == nil {
		x.a.memo = map[any]any{}
	}
	return x.a.memo
}

// Safeguards is how commands find the rules of package safety.
func (helpIndex) Safeguards() command.Safeguards { return safety.Guards{} }

// ListedSince implements [command.Index].
func (x helpIndex) ListedSince(list command.SafetyList, since core.Instant) ([]*core.Entry, error) {
	entries, err := entriesWhere(x.ctx, x.a.querier, "id IN (SELECT entry FROM safety WHERE list = ?) AND (clock >> 16) / 1000 >= ?", int(list), since)
	return foldable(entries), err
}

// Listed implements [command.Index].
func (x helpIndex) Listed(key command.SafetyKey) ([]*core.Entry, error) {
	query, args := "id IN (SELECT entry FROM safety WHERE list = ?)", []any{int(key.List)}
	if !key.About.IsZero() {
		query, args = "id IN (SELECT entry FROM safety WHERE list = ? AND about = ?)", append(args, key.About)
	}
	entries, err := entriesWhere(x.ctx, x.a.querier, query, args...)
	return foldable(entries), err
}

// roomsInFilter selects the row ids of rooms. Its arguments come from filterArgs.
const roomsInFilter = `SELECT o.room FROM json_each(?1) j CROSS JOIN room o ON o.host = unhex(j.value)
	UNION ALL SELECT o.room FROM json_each(?1) j CROSS JOIN room o ON o.owner = unhex(j.value) WHERE o.host IS NULL
	UNION ALL SELECT o.room FROM json_each(?2) j CROSS JOIN room o ON o.home = unhex(j.value)
	UNION ALL SELECT g.id FROM json_each(?3) j CROSS JOIN aggregate g ON g.subject = unhex(j.value)
	UNION ALL SELECT o.room FROM json_each(?4) j CROSS JOIN room o ON o.outcode = j.value`

func filterArgs(f *command.RoomSet) []any {
	return []any{list(f.Hosts), list(f.Homes), list(f.IDs), list(f.Outcodes)}
}

// Rooms implements [command.Index].
func (x helpIndex) Rooms(f command.RoomSet) ([]command.RoomPlace, error) {
	return collect(x.ctx, x.a, `SELECT r.id, r.home, ifnull(r.host, r.owner), r.outcode, r.supply, r.state FROM room r
		WHERE r.room IN (`+roomsInFilter+`) AND (NOT ?5 OR EXISTS (SELECT 1 FROM booking b WHERE b.room = r.room))
		ORDER BY (SELECT min(e.clock) FROM entry e WHERE e.aggregate = r.room AND ?1 <> '[]'), r.id`,
		append(filterArgs(&f), f.Booked), func(r *command.RoomPlace) []any {
			return []any{&r.ID, &r.Home, &r.Host, &r.Outcode, &r.Supply, &r.State}
		})
}

// House implements [command.Index].
func (x helpIndex) House(home core.ID) (house core.ID, err error) {
	_, err = one(x.ctx, x.a, "SELECT house FROM home WHERE id = ? AND house IS NOT NULL", []any{home}, &house)
	return house, err
}

// HomeChanges implements [command.Index].
func (x helpIndex) HomeChanges() ([]*core.Entry, error) {
	return x.entries(`outcome = {outcome: applied} AND aggregate IN (SELECT h.home FROM home h CROSS JOIN entry l ON l.id = h.last_entry
		CROSS JOIN entry e ON e.aggregate = h.home WHERE ifnull(h.host, h.owner) IS NOT NULL AND e.clock < l.clock)`)
}

// Offers implements [command.Index].
func (x helpIndex) Offers(volunteers []core.ID) ([]command.OfferedHelp, error) {
	return collect(x.ctx, x.a, "SELECT volunteer, kind FROM offer WHERE volunteer IN "+myPeople+" AND state <> {offer: closed}",
		[]any{list(volunteers)}, func(o *command.OfferedHelp) []any { return []any{&o.Volunteer, &o.Kind} })
}

// EndedForSafety implements [command.Index].
func (x helpIndex) EndedForSafety() ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT id FROM booking WHERE reason = {reason: safety} ORDER BY ended_at, id")
}

// bookedLodgings leaves out the nights before a late landing.
func (x helpIndex) bookedLodgings(nights core.Range) (all []command.Lodging, _ error) {
	dues, err := x.a.lateDues(x.ctx, "b.ends > ? AND b.starts < ?", nights.From, nights.To)
	if err != nil {
		return nil, err
	}
	err = x.a.each(x.ctx, `SELECT b.id, b.starts, b.ends, b.arrived_on, p.arrival, b.guest_org, b.host_org,
			iif(r.supply = ?3 AND ifnull(r.host, r.owner) IS NULL, ifnull(r.home, r.id), NULL),
			r.supply = ?3, ifnull(r.host, r.owner), `+stayedFrom+`, ifnull(p.left_on, `+stayedTo+`)
		FROM booking b CROSS JOIN room r ON r.room = b.room CROSS JOIN booking_person p ON p.booking = b.booking
		WHERE (b.state = {booking: confirmed} OR `+stayBegan+`) AND max(`+stayedFrom+`, ?1) < min(`+stayedTo+`, ?2)
			AND (p.left_on IS NULL OR p.left_on > ?1)`,
		[]any{nights.From, nights.To, core.SupplyHome}, func(scan scanner) error {
			var b bookings.BookingRow
			var l command.Lodging
			err := scan(&b.Booking, &b.Dates.From, &b.Dates.To, &b.ArrivedOn,
				&l.Guest, &l.GuestOrg, &l.HostOrg, &l.UnclaimedHome, &l.InHome, &l.Host, &l.Nights.From, &l.Nights.To)
			l.Nights.From = max(l.Nights.From, bookings.EmptyUntil(b.Dates, b.ArrivedOn, dues[b.Booking]))
			if l.Nights.Clip(nights).Nights() > 0 {
				all = append(all, l)
			}
			return err
		})
	return all, err
}

// Lodgings implements [command.Index].
func (x helpIndex) Lodgings(nights core.Range) ([]command.Lodging, error) {
	imported, err := x.a.importedStays(x.ctx, nights.From)
	if err == nil {
		err = x.a.fillFromListings(x.ctx, imported)
	}
	if err != nil {
		return nil, err
	}
	all, err := x.bookedLodgings(nights)
	for _, s := range imported {
		if !s.Paid.Overlaps(nights) {
			continue
		}
		inHome := s.Supply == core.SupplyHome && !s.SupplyUnknown
		for _, guest := range s.Persons {
			all = append(all, command.Lodging{Guest: guest, GuestOrg: s.GuestOrg, InHome: inHome, Host: s.HostID, Nights: s.Paid, Imported: true})
		}
	}
	return all, err
}
