package sqlite

import (
	"cmp"
	"context"
	"crypto/sha256"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// A request holds its guests' names as they were. Whoever can read a guest's record uses the name there. The host's side
// gets each correction in a ContactShared, whose About is not the booking's ID because older versions write those
// without a name. A PartyBriefed will not do: it also says that the host knows the guest's present needs.

func nameCopyID(booking core.ID) core.ID {
	sum := sha256.Sum256(append(booking[:], "settle/corrected-name"...))
	return core.ID(sum[:])
}

// guestNames returns the present names of those in a request, if this computer can read it.
func (a *asking) guestNames(ctx context.Context, b *core.Booking) ([]string, error) {
	fields, err := a.s.opened(ctx, a.querier, b.NamesIn())
	names := guests.NamesIn(fields)
	for i := 0; i < min(len(names), len(b.Facts.People)) && err == nil; i++ {
		names[i], err = a.currentName(ctx, b.ID, b.Facts.People[i], names[i])
	}
	return names, err
}

// presentGuests corrects the names in a request, and leaves out anyone who is no longer on the booking.
func (a *asking) presentGuests(ctx context.Context, booking core.ID, sent []string) (names []string, _ error) {
	guests, err := collect(ctx, a, `SELECT p.arrival, p.place FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
		WHERE b.id = ? AND p.left_on IS NULL AND p.place < ? ORDER BY p.place`, []any{booking, len(sent)},
		func(g *namedGuest) []any { return []any{&g.arrival, &g.place} })
	for _, g := range guests {
		name, err := a.currentName(ctx, booking, g.arrival, sent[g.place])
		if err != nil {
			return nil, err
		}
		names = append(names, name)
	}
	return names, err
}

// currentName corrects the name that was sent for a guest. It decrypts nothing unless their record has been edited.
func (a *asking) currentName(ctx context.Context, booking, guest core.ID, sent string) (string, error) {
	var last int64
	var joinedTo core.ID
	if found, err := one(ctx, a, "SELECT last_entry, joined_to FROM arrival WHERE arrival = record(?)", []any{guest}, &last, &joinedTo); !found {
		return sent, err
	}
	if !joinedTo.IsZero() { // only the record that was kept is corrected
		if name, err := a.keptName(ctx, guest); name != "" || err != nil {
			return name, err
		}
	}
	source, err := refOfRow(ctx, a.querier, last)
	if err != nil || core.SubjectOf(source) == guest {
		return sent, err
	}
	record, err := a.personal(ctx, last)
	if err != nil || len(record) > 0 {
		return cmp.Or(guests.NameIn(record), sent), err
	}
	copied, err := a.copiedName(ctx, booking, guest, source)
	return cmp.Or(copied, sent), err
}

// copiedName prefers a copy of the guest's present details, and then the newest. Someone who is kept from the guest only
// gets the first, because a lead who had not heard of the stop may have written a later one.
func (a *asking) copiedName(ctx context.Context, booking, guest core.ID, source core.Ref) (string, error) {
	entries, err := collectColumn[int64](ctx, a, `SELECT c.entry FROM shared_contact c CROSS JOIN entry e ON e.id = c.entry
		WHERE c.person = :guest AND c.about = :copy AND (c.source = :source OR NOT :isHidden) ORDER BY c.source = :source DESC, e.clock DESC`,
		params{
			"copy":     nameCopyID(booking),
			"guest":    guest,
			"source":   core.SubjectOf(source),
			"isHidden": a.mask.hides(guest),
		}.Args())
	for _, entry := range entries {
		if fields, err := a.opened(ctx, entry); err != nil || len(fields) > 0 {
			return guests.NameIn(fields), err
		}
	}
	return "", err
}

// namedGuest is a guest whose host's side may only have the name in the request.
type namedGuest struct {
	sharing
	request int64
	place   int
}

func namedGuestColumns(g *namedGuest) []column {
	return []column{
		{"b.id", &g.about},
		{"b.host", &g.reader},
		{"b.host_org", &g.readerOrg},
		{"p.arrival", &g.arrival},
		{"v.lead", &g.named},
		{"b.lead", &g.asked},
		{"b.guest_org", &g.org},
		{"b.ends", &g.ends},
		{"v.last_entry", &g.details},
		{"b.began_entry", &g.request},
		{"p.place", &g.place},
	}
}

// correctedNames drafts the copies for every host who was given some guests' names, however the booking ended,
// unless the guest has left their home.
func (d *shareDuties) correctedNames(a *asking, guests []core.ID) (due []core.Draft, _ error) {
	rows, err := collectRows(d.ctx, a, namedGuestColumns, `FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
			CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id
		WHERE p.arrival IN ids(:guests) AND (b.host IS NOT NULL OR b.host_org <> b.guest_org) AND b.ends > :keptSince
			AND (b.asked_at > 0 OR b.arrived_on > 0)
		ORDER BY b.id, p.place`, params{"guests": list(guests), "keptSince": a.today - core.BookingKept}.Args())
	for _, g := range rows {
		if !a.actsFor(g.org) || d.leavesToOthers(g.sharing, a.me.Person) || !g.reader.IsZero() && !a.sys.Reachable(g.reader) {
			continue
		}
		drafts, err := d.correctedName(a, g)
		if err != nil {
			return nil, err
		}
		due = append(due, drafts...)
	}
	return due, err
}

// correctedName drafts a copy if the name is not the one in the request, or has been corrected before.
func (d *shareDuties) correctedName(a *asking, g namedGuest) ([]core.Draft, error) {
	source, err := refOfRow(d.ctx, d.t, g.details)
	if err != nil || core.SubjectOf(source) == g.arrival {
		return nil, err
	}
	g.agreement, g.about = g.about, nameCopyID(g.about)
	return d.share(g.sharing, g.arrival, source, func() (map[core.Field]string, error) {
		if isOldHost, err := hasNewsEnded(d.ctx, a, g.agreement, g.arrival); isOldHost || err != nil {
			return nil, err
		}
		request, err := a.opened(d.ctx, g.request)
		sent := guests.NamesIn(request)
		if err != nil || g.place >= len(sent) {
			return nil, err
		}
		record, err := a.personal(d.ctx, g.details)
		if err != nil || guests.NameIn(record) != sent[g.place] {
			return record, err
		}
		before, err := one(d.ctx, d.t, "SELECT 1 FROM shared_contact WHERE person = ? AND about = ?", []any{g.arrival, g.about}, nil)
		if !before {
			return nil, err
		}
		return record, err
	}, core.FieldGivenName, core.FieldFamilyName)
}

// keptName is empty unless the user can read the record that a guest's was merged into.
func (a *asking) keptName(ctx context.Context, merged core.ID) (string, error) {
	var last int64
	found, err := one(ctx, a, `SELECT v.last_entry FROM (`+keptRecords+`) k CROSS JOIN aggregate g ON g.subject = k.kept
		CROSS JOIN arrival v ON v.arrival = g.id WHERE k.merged = ?`, []any{merged}, &last)
	if !found {
		return "", err
	}
	record, err := a.personal(ctx, last)
	return guests.NameIn(record), err
}
