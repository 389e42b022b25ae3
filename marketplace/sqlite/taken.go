package sqlite

import (
	"context"
	"crypto/sha256"
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace"
	"settle.example/settle/sync/oplog"
)

// takenFor is for how many days the entries that a fork cut from another's log are kept.
const takenFor = 60

// keepTaken keeps the work in effect that a cut takes out of a log, where this machine did not write it. The folder that
// did may be gone.
func (t *tx) keepTaken(ctx context.Context, device int64, cut Cut) error {
	var body []byte
	if found, err := one(ctx, t, `SELECT body FROM entry WHERE id = ?`, []any{rowID(device, cut.At+1)}, &body); err != nil || !found {
		return err
	}
	first := oplog.Hash(sha256.Sum256(body))
	return t.exec(ctx, `INSERT OR REPLACE INTO taken (device, seq, body, private, subject, first, at, until)
		SELECT ?1, entry.id - ?2, entry.body, part.bytes, aggregate.subject, ?5, ?6, min(?7, coalesce(part.delete_after, ?7))
		FROM entry JOIN aggregate ON aggregate.id = entry.aggregate LEFT JOIN part ON part.entry = entry.id
		WHERE entry.id BETWEEN ?3 AND ?4 AND entry.outcome <> ?8 AND entry.id - ?2 NOT IN (SELECT seq FROM tail WHERE device = ?1)`,
		device, rowID(device, 0), rowID(device, cut.At+1), rowID(device, maxSeq), first, t.now.Unix(), int64(oplog.DayOf(t.now))+takenFor, marketplace.Void)
}

// dropTaken forgets kept entries, in the write-ahead log too.
func (t *tx) dropTaken(ctx context.Context, where string, args ...any) error {
	if found, err := one(ctx, t, `SELECT 1 FROM taken WHERE `+where+` LIMIT 1`, args, nil); err != nil || !found {
		return err
	}
	t.truncate = true
	return t.exec(ctx, `DELETE FROM taken WHERE `+where, args...)
}

// settleTaken forgets what has been written again, by anybody's word.
func (t *tx) settleTaken(ctx context.Context) error {
	if t.meta.members == t.found.members && !t.truncate {
		return nil
	}
	if found, err := one(ctx, t, `SELECT 1 FROM taken LIMIT 1`, nil, nil); err != nil || !found {
		return err
	}
	words, err := rewrites(ctx, t)
	if err != nil {
		return err
	}
	for _, w := range words {
		if err := t.dropTaken(ctx, `device = (SELECT id FROM device WHERE key = ?) AND first = ? AND seq <= ?`, w.Device, oplog.Hash(w.First), min(w.Through, maxSeq)); err != nil {
			return err
		}
	}
	return nil
}

// rewrites is every word in effect that a log was written again.
func rewrites(ctx context.Context, q querier) (words []*marketplace.LogRewritten, err error) {
	all, err := systemFacts(ctx, q, &marketplace.LogRewritten{})
	for _, e := range all {
		if w, ok := e.entry.Fact.(*marketplace.LogRewritten); ok {
			words = append(words, w)
		}
	}
	return words, err
}

// rewrittenThrough is how far a history of a log has been written again.
func rewrittenThrough(ctx context.Context, q querier, device marketplace.DeviceID, first [32]byte) (through uint64, err error) {
	words, err := rewrites(ctx, q)
	for _, w := range words {
		if w.Device == device && w.First == first {
			through = max(through, w.Through)
		}
	}
	return through, err
}

// takenOf is the work that is kept of a device's log and still to be written again.
func takenOf(ctx context.Context, q querier, sys *marketplace.System, device marketplace.DeviceID) ([]cutEntry, error) {
	number, err := deviceNumber(ctx, q, device)
	if err != nil {
		return nil, err
	}
	last := uint64(maxSeq)
	for _, r := range sys.Removals() { // what came after a computer was lost may be a thief's
		if r.Device != device || r.Trusted {
			continue
		}
		if _, err := one(ctx, q, `SELECT min(?, coalesce(max(seq), 0)) FROM came WHERE device = ? AND at <= ?`, []any{last, number, minuteOf(r.Since.Time())}, &last); err != nil {
			return nil, err
		}
	}
	all, err := readCut(ctx, q, oplog.DeviceID(device), `SELECT seq, body, private FROM taken WHERE device = ? AND seq <= ? ORDER BY seq`, number, last)
	if err != nil {
		return nil, err
	}
	again, err := writtenUnsaid(ctx, q, sys, device)
	return slices.DeleteFunc(all, func(e cutEntry) bool {
		_, ring := e.entry.Fact.(*marketplace.RingMade)
		return ring || ofTheOldIdentity(e.entry.Fact) || again[likenessOf(e.entry)]
	}), err
}

// likeness is what an entry keeps when it is written again.
type likeness struct {
	kind string
	at   int64
}

func likenessOf(e *marketplace.Entry) likeness { return likeness{e.Kind, e.Clock.Time().UnixMilli()} }

// writtenUnsaid is the entries of a device's successors that run an older Settle, which writes again without saying so.
func writtenUnsaid(ctx context.Context, q querier, sys *marketplace.System, device marketplace.DeviceID) (map[likeness]bool, error) {
	again := map[likeness]bool{}
	for _, next := range sys.SuccessorsOf(device) {
		number, err := deviceNumber(ctx, q, next)
		if err != nil {
			return nil, err
		}
		all, err := entriesWhere(ctx, q, `entry.id BETWEEN ? AND ?`, rowID(number, 0), rowID(number, maxSeq))
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(all, func(e stored) bool { return e.entry.Kind == marketplace.LogRewritten{}.Kind() }) {
			continue
		}
		for _, e := range all {
			again[likenessOf(e.entry)] = true
		}
	}
	return again, nil
}

// anybodys tells whether another computer may write an entry again. Memberships, erasures, letters and a keeper's word
// are their writer's alone.
func anybodys(e *marketplace.Entry) bool {
	if e.Fact == nil {
		return false
	}
	switch _, kind, _, _ := marketplace.NewFact(e.Kind, e.Fact.Version()); kind {
	case marketplace.AggregateSystem, marketplace.AggregateErasure, marketplace.AggregateLetter:
		return false
	}
	return !strings.HasPrefix(e.Kind, "keeper.")
}

// writeAgain carries out a marketplace.WriteAgain.
func (w *logWriter) writeAgain(ctx context.Context, device marketplace.DeviceID) error {
	all, err := takenOf(ctx, w.t, w.t.sys, device)
	if err != nil {
		return err
	}
	if len(all) == 0 {
		return marketplace.Errorf(marketplace.NotFound, "Nothing of that computer waits here to be written again. Somebody may have done it already.")
	}
	var first oplog.Hash
	if _, err := one(ctx, w.t, `SELECT first FROM taken JOIN device ON device.id = taken.device WHERE device.key = ? ORDER BY taken.seq LIMIT 1`, []any{device}, &first); err != nil {
		return err
	}
	r := w.reissuing(oplog.DeviceID(device), w.self.Key())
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
