package sqlite

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/oplog"
)

// Renewal is the reason why this device needs a new identity before it writes again.
type Renewal uint8

// The reasons.
const (
	RenewalNotDue Renewal = iota
	RenewalForked         // its log is proven to have been written by two machines: a copied disk
	RenewalMoved          // its folder is on another machine now
)

// RenewalDue reports whether this device needs a new identity from Reissue.
func (s *Store) RenewalDue(ctx context.Context) (Renewal, error) {
	due := RenewalNotDue
	if s.moved.Load() {
		due = RenewalMoved
	}
	err := s.readers.look(ctx, func(q querier) error {
		forked, err := one(ctx, q, `SELECT 1 FROM fork JOIN device ON device.id = fork.device JOIN meta ON meta.self = device.key`, nil, nil)
		if forked {
			due = RenewalForked
		}
		return err
	})
	return due, err
}

// Reissued is the result of switching to a new identity.
type Reissued struct {
	Device  core.DeviceID // the new one
	Cut     int           // entries removed from the old log after the fork point
	Entries int           // how many of them were reissued
	Left    int           // how many failed or lost part of their effect; the rest need no reissue
	Rooms   int           // calendars handed to the new device
	Offers  int           // offers handed to the new device
}

// Reissue switches this device to a new key, which the old key names as its successor. It is needed after a fork, a
// move to another machine or a wrong clock. Entries after the fork point are written again with their original times,
// and future-dated ones with the present time. Records that they created get new ids.
// The new device takes over the calendars and offers.
func (s *Store) Reissue(ctx context.Context) (Reissued, error) {
	return s.renew(ctx, &proof{old: s.device(), mayRedate: true})
}

// renew creates a key and switches to it.
func (s *Store) renew(ctx context.Context, p *proof) (Reissued, error) {
	if s.device() == nil && p.invitation == nil {
		return Reissued{}, errReadOnlyCopy
	}
	release, err := lockFolder(s.dir)
	if err != nil {
		return Reissued{}, db.Explain(err)
	}
	defer release()
	if current, err := s.followKey(ctx); err != nil || p.old != nil && current != core.DeviceID(p.old.ID()) {
		return Reissued{Device: current}, err // another process has just done it
	}
	if err := os.RemoveAll(filepath.Join(s.dir, nextKeys)); err != nil {
		return Reissued{}, db.Explain(err)
	}
	next, err := s.locks.create(filepath.Join(s.dir, nextKeys))
	if err != nil {
		return Reissued{}, db.Explain(err)
	}
	if err := s.switchIdentity(ctx, next, p); err != nil {
		return Reissued{}, errors.Join(err, os.RemoveAll(filepath.Join(s.dir, nextKeys)))
	}
	s.moved.Store(false)
	s.keyring.forget()
	return p.reissued, db.Explain(s.openKeys(core.DeviceID(next.ID())))
}

// followKey loads the key that the file names, in case another process has switched to it.
func (s *Store) followKey(ctx context.Context) (current core.DeviceID, err error) {
	err = s.readers.look(ctx, func(q querier) error {
		m, err := readMeta(ctx, q)
		current = m.self
		return err
	})
	if err != nil || current == s.Device() {
		return current, err
	}
	s.moved.Store(false)
	return current, db.Explain(s.openKeys(current))
}

// errNothingShared is for a device that was copied before it had joined.
var errNothingShared = core.Errorf(core.NotAMember,
	"This computer's security key was copied before it was first used, so it cannot be replaced. "+
		"Ask your Settle registrar (who manages access) to invite you again.")

// continueFrom sets the writer's clock back to the end of the old log, so that reissued entries keep their order among
// other devices' entries. It does nothing unless that log forked or gave way, or the date is unlikely: nobody would admit
// a key from a later year.
func (w *logWriter) continueFrom(ctx context.Context, was core.DeviceID, p *proof) error {
	log, err := w.t.log(ctx, was)
	if err != nil {
		return err
	}
	cut, ok, err := w.t.cutOf(ctx, log.number)
	switch {
	case err != nil || !ok && p.theirs == nil && !w.t.dateUnlikely():
		return err
	case ok && cut.At == 0:
		return errNothingShared
	}
	if w.at = log.tip.Clock.Time(); p.startsNow {
		w.at = w.t.now
	}
	w.w, err = oplog.NewWriter(w.self, w.t.meta.system, w.log.tip, log.tip.Clock)
	return err
}

// succeed takes over the predecessor's calendars and reissues its entries after the cut.
func (w *logWriter) succeed(ctx context.Context, was core.DeviceID, p *proof) error {
	p.reissued.Device = w.actor.Device
	openings, err := w.takeCalendars(ctx, was, &p.reissued)
	if err != nil {
		return err
	}
	if err := w.performAll(ctx); err != nil { // start as keeper before any acceptance is reissued
		return err
	}
	if p.old == nil || core.DeviceID(p.old.ID()) != was {
		return nil
	}
	old, err := w.t.log(ctx, was)
	if err != nil {
		return err
	}
	if err := w.t.exec(ctx, `INSERT OR REPLACE INTO former (device, last) VALUES (?, ?)`, old.number, cmp.Or(p.wrote, old.tip.Seq)); err != nil {
		return err
	}
	r := w.newReissue(p.old.ID(), p.old.Key())
	r.openings = openings
	if err := r.tail(ctx, old.number); err != nil {
		return err
	}
	p.reissued.Cut, p.reissued.Entries, p.reissued.Left = r.cut, r.done.Again, r.done.Left
	if r.done.SetBack, r.done.Redated = p.theirs != nil, w.t.redating; r.done.SetBack || r.cut > 0 {
		if err := w.t.writeNote(ctx, settingAgain, r.done); err != nil {
			return err
		}
	}
	if w.at.IsZero() {
		return nil
	}
	if err := w.sign(ctx); err != nil {
		return err
	}
	w.at = time.Time{}
	w.w, err = oplog.NewWriter(w.self, w.t.meta.system, w.log.tip, 0)
	return err
}

// reissuePending reissues the entries that this machine wrote under former keys and that a fork has since removed. Entries
// whose key cannot be opened now stay for later.
func (w *logWriter) reissuePending(ctx context.Context) error {
	waiting, err := collectMap[core.DeviceID, int64](ctx, w.t,
		`SELECT DISTINCT device.key, tail.device FROM tail CROSS JOIN device ON device.id = tail.device`, nil)
	if err != nil || len(waiting) == 0 {
		return err
	}
	for _, path := range formerKeyDirs(w.t.s.dir) {
		old, err := w.t.s.locks.open(path)
		if err != nil {
			continue
		}
		if number, ok := waiting[core.DeviceID(old.ID())]; ok {
			if err := w.newReissue(old.ID(), old.Key()).tail(ctx, number); err != nil {
				return err
			}
		}
	}
	w.at = time.Time{}
	return nil
}

// takeCalendars hands the old device's calendars and offers to this one. It returns the entries that open the new
// epochs, by room or offer.
func (w *logWriter) takeCalendars(ctx context.Context, was core.DeviceID, done *Reissued) (map[core.ID]core.Ref, error) {
	openings := map[core.ID]core.Ref{}
	if was.IsZero() {
		return openings, nil
	}
	old, err := w.t.log(ctx, was)
	if err != nil || old.tip.Seq == 0 {
		return openings, err
	}
	concerns, err := mayKeep(ctx, w.t, was, old.number)
	if err != nil {
		return nil, err
	}
	for _, subject := range concerns {
		a, err := w.t.aggregate(ctx, subject)
		if err != nil {
			return nil, err
		}
		if err := w.t.load(ctx, a); err != nil {
			return nil, err
		}
		sortEntries(a.entries)
		handed := core.KeeperHanded{To: w.actor.Device, Last: core.Ref{Device: was, Seq: old.tip.Seq}}
		var fact core.Fact
		switch f := foldEntries(w.t.sys, a.kind, a.entries); {
		case f.room != nil && f.room.Keeper == was:
			handed.Ends = f.room.Kept.Opened
			fact = &handed
			done.Rooms++
		case f.offer != nil && f.offer.Keeper == was:
			handed.Ends = f.offer.Kept.Opened
			fact = (*core.OfferHanded)(&handed)
			done.Offers++
		default:
			continue
		}
		l, err := w.append(ctx, sealedDraft{draft: core.Draft{Subject: a.subject, Fact: fact}})
		if err != nil {
			return nil, err
		}
		openings[a.subject] = core.Ref{Device: w.actor.Device, Seq: l.Seq}
	}
	return openings, w.t.fold(ctx)
}

// Renew is Reissue without its result.
func (s *Store) Renew(ctx context.Context) error {
	_, err := s.Reissue(ctx)
	return err
}

// takenFor is how many days the entries that a fork removed from another device's log are kept.
const takenFor = 60

// keepTaken saves the non-void entries after the cut that this machine did not write. The folder that wrote them may no
// longer exist.
func (t *tx) keepTaken(ctx context.Context, device int64, cut oplog.Cut) error {
	var body []byte
	if found, err := one(ctx, t, `SELECT body FROM entry WHERE id = ?`, []any{rowID(device, cut.At+1)}, &body); err != nil || !found {
		return err
	}
	first := oplog.Hash(sha256.Sum256(body))
	return t.exec(ctx, `INSERT OR REPLACE INTO taken (device, seq, body, private, subject, first, at, until)
		SELECT :device, entry.id - :logStart, entry.body, part.bytes, aggregate.subject, :first, :now, min(:until, coalesce(part.delete_after, :until))
		FROM entry JOIN aggregate ON aggregate.id = entry.aggregate LEFT JOIN part ON part.entry = entry.id
		WHERE entry.id BETWEEN :from AND :to AND entry.outcome <> :void AND entry.id - :logStart NOT IN (SELECT seq FROM tail WHERE device = :device)`,
		params{
			"device":   device,
			"logStart": rowID(device, 0),
			"from":     rowID(device, cut.At+1),
			"to":       rowID(device, maxSeq),
			"first":    first,
			"now":      t.now.Unix(),
			"until":    int64(oplog.DayOf(t.now)) + takenFor,
			"void":     core.Void,
		})
}

// dropTaken deletes matching rows from the table taken and schedules a truncation of the WAL.
func (t *tx) dropTaken(ctx context.Context, where string, args ...any) error {
	if found, err := one(ctx, t, `SELECT 1 FROM taken WHERE `+where+` LIMIT 1`, args, nil); err != nil || !found {
		return err
	}
	t.truncate = true
	return t.exec(ctx, `DELETE FROM taken WHERE `+where, args...)
}

// dropReissued deletes the saved entries that any device reports as reissued.
func (t *tx) dropReissued(ctx context.Context) error {
	if t.meta.members == t.metaBefore.members && !t.truncate {
		return nil
	}
	if found, err := one(ctx, t, `SELECT 1 FROM taken LIMIT 1`, nil, nil); err != nil || !found {
		return err
	}
	facts, err := rewrites(ctx, t)
	if err != nil {
		return err
	}
	for _, w := range facts {
		if err := t.dropTaken(ctx, `device = (SELECT id FROM device WHERE key = ?) AND first = ? AND seq <= ?`, w.Device, oplog.Hash(w.First), min(w.Through, maxSeq)); err != nil {
			return err
		}
	}
	return nil
}

// rewrites returns all LogRewritten facts that are in effect.
func rewrites(ctx context.Context, q querier) (facts []*core.LogRewritten, err error) {
	all, err := systemFacts(ctx, q, &core.LogRewritten{})
	for _, e := range all {
		if w, ok := e.entry.Fact.(*core.LogRewritten); ok {
			facts = append(facts, w)
		}
	}
	return facts, err
}

// rewrittenThrough returns how far one history of a log has been reissued.
func rewrittenThrough(ctx context.Context, q querier, device core.DeviceID, first [32]byte) (through uint64, err error) {
	facts, err := rewrites(ctx, q)
	for _, w := range facts {
		if w.Device == device && w.First == first {
			through = max(through, w.Through)
		}
	}
	return through, err
}

// takenOf returns the saved entries of a device that still need to be reissued.
func takenOf(ctx context.Context, q querier, sys *core.System, device core.DeviceID) ([]cutEntry, error) {
	number, err := deviceNumber(ctx, q, device)
	if err != nil {
		return nil, err
	}
	last := uint64(maxSeq)
	for _, r := range sys.Removals() { // a thief may have written what arrived after the device was lost
		if r.Device != device || r.Trusted {
			continue
		}
		if _, err := one(ctx, q, `SELECT min(?, coalesce(max(seq), 0)) FROM came WHERE device = ? AND at <= ?`, []any{last, number, minuteOf(r.Since.Time())}, &last); err != nil {
			return nil, err
		}
	}
	all, err := readCut(ctx, q, oplog.DeviceID(device), `SELECT seq, body, private FROM taken WHERE device = ? AND seq <= ?
		AND body IS NOT (SELECT body FROM entry WHERE id = taken.device << 40 | taken.seq) ORDER BY seq`, number, last)
	if err != nil {
		return nil, err
	}
	again, err := reissuedSilently(ctx, q, sys, device)
	return slices.DeleteFunc(all, func(e cutEntry) bool {
		_, ring := e.entry.Fact.(*core.RingMade)
		return ring || needsNoReissue(e.entry.Fact) || again[fingerprintOf(e.entry)]
	}), err
}

// fingerprint holds the properties of an entry that a reissue preserves.
type fingerprint struct {
	kind string
	at   int64
}

func fingerprintOf(e *core.Entry) fingerprint {
	return fingerprint{e.Kind, e.Clock.Time().UnixMilli()}
}

// reissuedSilently returns the entries of a device's successors that wrote no LogRewritten. Older versions reissue without one.
func reissuedSilently(ctx context.Context, q querier, sys *core.System, device core.DeviceID) (map[fingerprint]bool, error) {
	again := map[fingerprint]bool{}
	for _, next := range sys.SuccessorsOf(device) {
		number, err := deviceNumber(ctx, q, next)
		if err != nil {
			return nil, err
		}
		all, err := entriesWhere(ctx, q, `entry.id BETWEEN ? AND ?`, rowID(number, 0), rowID(number, maxSeq))
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(all, func(e storedEntry) bool { return e.entry.Kind == core.LogRewritten{}.Kind() }) {
			continue
		}
		for _, e := range all {
			again[fingerprintOf(e.entry)] = true
		}
	}
	return again, nil
}

// anyoneMayReissue reports whether another device may reissue an entry. Only the author may reissue system entries, erasures,
// letters and keeper entries. Others can only quote a message: see messageHeading.
func anyoneMayReissue(e *core.Entry) bool {
	if e.Fact == nil {
		return false
	}
	switch _, kind, _, _ := core.NewFact(e.Kind, e.Fact.Version()); kind {
	case core.AggregateSystem, core.AggregateErasure, core.AggregateLetter:
		return false
	}
	return !strings.HasPrefix(e.Kind, "keeper.")
}

// writeAgain carries out an [amend.WriteAgain].
func (w *logWriter) writeAgain(ctx context.Context, device core.DeviceID) error {
	all, err := takenOf(ctx, w.t, w.t.sys, device)
	if err != nil {
		return err
	}
	if len(all) == 0 {
		return core.Errorf(core.NotFound, "There are no changes to restore from that computer. "+
			"Someone may have already restored them.")
	}
	var first oplog.Hash
	if _, err := one(ctx, w.t, `SELECT first FROM taken JOIN device ON device.id = taken.device WHERE device.key = ? ORDER BY taken.seq LIMIT 1`, []any{device}, &first); err != nil {
		return err
	}
	r := w.newReissue(oplog.DeviceID(device), w.self.Key())
	r.another = true
	if err := r.all(ctx, all, first, 0); err != nil {
		return err
	}
	w.at = time.Time{}
	if err := w.t.dropTaken(ctx, `device = (SELECT id FROM device WHERE key = ?)`, device); err != nil {
		return err
	}
	return w.t.writeNote(ctx, settingAgain, r.done)
}
