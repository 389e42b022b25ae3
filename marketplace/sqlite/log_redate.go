package sqlite

import (
	"cmp"
	"context"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Entries written under a fast clock wait on every other computer, perhaps for years. Once the clock is right, their
// author forks its own log just before them. Every version then drops them, and they are reissued with today's date.

// clockState is how the clock compares with the log.
type clockState struct {
	behindLog bool // the log is more than a day ahead: the clock was fast, or it is slow now
	// The rest is known only if behindLog.
	looksSlow  bool // other computers went on writing after this date, or the system did not exist yet
	jumpUndone bool // the clock jumped far ahead, and is back where it was
}

// wasFast reports whether it is safe to conclude, without asking anyone, that the log is wrong and the clock right.
func (c clockState) wasFast(dateAgreed bool) bool {
	return c.behindLog && !c.looksSlow && (dateAgreed || c.jumpUndone)
}

// quietMonth is longer than a system in use goes without an entry. A wrong year leaves such a gap.
const quietMonth = 30 * 24 * time.Hour

func (s *Store) clockState(ctx context.Context) (c clockState, err error) {
	err = s.readers.look(ctx, func(q querier) error {
		m, err := readMeta(ctx, q)
		if err == nil {
			c, err = readClockState(ctx, q, m, s.now())
		}
		return err
	})
	return c, err
}

func readClockState(ctx context.Context, q querier, m meta, now time.Time) (c clockState, err error) {
	latest, _, err := ownLog(ctx, q, m)
	if c.behindLog = oplog.Ahead(latest, now) && !m.rehearsal; err != nil || !c.behindLog {
		return c, err
	}
	_, dates, err := readDates(ctx, q, m, now)
	if err != nil {
		return c, err
	}
	limit, month := oplog.ClockAt(now.Add(oplog.FutureLimit)), oplog.ClockAt(now.Add(quietMonth))
	c.jumpUndone = dates.Believed == dates.Shown && latest > month
	_, err = one(ctx, q, `SELECT NOT EXISTS (SELECT 1 FROM device d CROSS JOIN entry e ON e.id = d.id << 40 | 1 WHERE e.clock <= ?1)
		OR EXISTS (SELECT 1 FROM device d CROSS JOIN entry e ON e.id BETWEEN d.id << 40 AND (d.id << 40 | d.seq)
			WHERE d.key <> ?3 AND d.clock > ?1 AND e.clock > ?1 AND e.clock < ?2 AND e.why IS NOT 'ahead')`,
		[]any{limit, month, m.self}, &c.looksSlow)
	return c, err
}

// withdrawFuture sets this computer's future-dated entries aside to be reissued, unless its clock looks slow.
func (t *tx) withdrawFuture(ctx context.Context, p *proof) error {
	c, err := readClockState(ctx, t, t.meta, t.now)
	if err != nil || !c.behindLog {
		return err
	}
	log, err := t.log(ctx, t.meta.self)
	if err != nil {
		return err
	}
	var row int64
	var last oplog.Tip
	found, err := one(ctx, t, `SELECT id, hash, clock FROM entry WHERE id BETWEEN ? AND ? AND clock <= ? ORDER BY id DESC LIMIT 1`,
		[]any{rowID(log.number, 1), rowID(log.number, maxSeq), oplog.ClockAt(t.now.Add(oplog.FutureLimit))}, &row, &last.Hash, &last.Clock)
	if err != nil || !found {
		return cmp.Or[error](err, errKeyFromFuture)
	}
	if c.looksSlow {
		return nil
	}
	last.Seq, t.redating, t.dates.Believed = seqOfRow(row), true, t.dates.Certain()
	if err := t.redateReceived(ctx); err != nil || last.Seq == log.tip.Seq {
		return err
	}
	_, forked, err := t.cutOf(ctx, log.number)
	if err != nil {
		return err
	}
	p.startsNow = !forked
	return t.forkAfter(ctx, p.old, last, log.tip.Clock.Time())
}

var errKeyFromFuture = core.Errorf(core.Unavailable, "This computer's key was created on a later date than "+
	"its clock shows now. Check the date. If it is correct, restore an earlier backup, or join or set up again in a new data folder.")

// forkAfter ends the local log at last, by signing a second entry for the next position. That entry is dated at, and
// never takes effect.
func (t *tx) forkAfter(ctx context.Context, self *identity.Device, last oplog.Tip, at time.Time) error {
	written, err := readRun(ctx, t, self.ID(), last.Seq+1)
	if err != nil {
		return err
	}
	if written == nil {
		return db.ErrDamaged
	}
	w, err := oplog.NewWriter(self, t.meta.system, last, 0)
	if err != nil {
		return err
	}
	fact := &core.LogRewritten{Device: t.meta.self}
	facts, err := oplog.Marshal(fact)
	if err != nil {
		return err
	}
	l, err := w.Append(at, oplog.Draft{Kind: fact.Kind(), Version: uint32(fact.Version()), Facts: facts})
	if err != nil {
		return err
	}
	head, err := oplog.SignHead(self, l.Seq, l.Hash)
	if err != nil {
		return err
	}
	_, _, err = t.fork(ctx, written, &oplog.Run{
		Device: self.ID(), First: l.Seq, Prev: last.Hash, Hash: l.Hash, Signature: head.Signature, Records: []oplog.Record{{Body: l.Body}},
	})
	return err
}

// setTime gives the next entry the time of e, which it replaces, or the present time if that was wrong.
func (r *reissue) setTime(ctx context.Context, e *core.Entry, d *core.Draft) (err error) {
	at, after := e.Clock.Time(), oplog.Clock(e.Clock)
	if (r.t.redating || r.another && !r.t.meta.rehearsal) && oplog.Ahead(after, r.t.now) {
		r.shortenRetention(d)
		at = r.t.now
		after, err = r.t.clockBefore(ctx, *d)
	}
	r.at = later(r.at, at)
	r.w.Follow(after)
	return err
}

// shortenRetention corrects the deletion dates that count from the day of writing.
func (r *reissue) shortenRetention(d *core.Draft) {
	today := core.DateOf(r.t.now)
	switch f := d.Fact.(type) {
	case *core.LetterWritten:
		d.DeleteAfter = min(d.DeleteAfter, members.LetterKeptUntil(today))
	case *core.LeadsNoted:
		f.Until = min(f.Until, today+core.Date(r.t.sys.Retention(f.Org)))
		d.DeleteAfter = f.Until
	}
}

// deferFuture marks entries that are too far ahead as future-dated again, and resets this device's clock to the latest of
// the others.
func (t *tx) deferFuture(ctx context.Context) error {
	limit := oplog.ClockAt(t.now.Add(oplog.FutureLimit))
	if t.meta.rehearsal || t.meta.clock <= limit {
		return nil
	}
	if _, err := one(ctx, t, `SELECT coalesce(max(clock), 0) FROM entry WHERE clock <= ?`, []any{limit}, &t.meta.clock); err != nil {
		return err
	}
	if err := t.each(ctx, `SELECT DISTINCT aggregate FROM entry WHERE clock > ?`, []any{limit}, func(scan scanner) error {
		var id int64
		if err := scan(&id); err != nil {
			return err
		}
		a, err := t.aggregateRow(ctx, id)
		if err == nil {
			a.loaded, a.entries = false, nil
			t.touch(a)
		}
		return err
	}); err != nil {
		return err
	}
	if err := t.exec(ctx, `UPDATE entry SET outcome = ?, why = ? WHERE clock > ?`, core.Waiting, whyAhead, limit); err != nil {
		return err
	}
	return t.fold(ctx)
}
