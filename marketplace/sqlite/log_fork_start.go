package sqlite

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/oplog"
)

// Up to 0.3.0, joining again reused the folder's key, which then signed a second first entry. Such a false start holds no
// work, so it gives way to the earlier history and cuts nothing. A history with work is never replaced, or a key could
// rewrite its past: its holder puts that work in the proof, which then cuts the log everywhere.

// maxFalseStart limits the entries of a false start: the request to join, and the duties that followed.
const maxFalseStart = 64

// history is the beginning of a log.
type history struct {
	run        *oplog.Run
	began      core.Instant
	invitation uint64 // its seq in the inviter's log, which decides between equal times
	falseStart bool
}

func historyOf(run *oplog.Run) history {
	h := history{run: run}
	for i, record := range run.Records {
		body, err := oplog.DecodeBody(oplog.Position{Device: run.Device, Seq: uint64(i + 1)}, record.Body)
		if err != nil || i == maxFalseStart {
			return h
		}
		e := decodeFacts(&body).entry
		if j, ok := e.Fact.(*core.MemberJoined); ok && i == 0 {
			h.began, h.invitation = e.Clock.Instant(), j.Invitation.Seq
		}
		if _, ring := e.Fact.(*core.RingMade); !ring && !needsNoReissue(e.Fact) {
			return h
		}
	}
	h.falseStart = h.invitation > 0
	return h
}

func (h history) after(other history) bool {
	return cmp.Or(cmp.Compare(h.began, other.began), cmp.Compare(h.invitation, other.invitation),
		bytes.Compare(h.run.Records[0].Body, other.run.Records[0].Body)) > 0
}

func inOrder(a, b *oplog.Run) (earlier, later history) {
	if earlier, later = historyOf(a), historyOf(b); earlier.after(later) {
		return later, earlier
	}
	return earlier, later
}

// forkAtStart handles a verified proof of two first entries. It returns the proof with which to cut the log, or nil.
func (t *tx) forkAtStart(ctx context.Context, log deviceLog, a, b *oplog.Run) (x, y *oplog.Run, _ error) {
	earlier, later := inOrder(a, b)
	if !later.falseStart {
		return a, b, t.liftCut(ctx, log.number, a.Device)
	}
	if log.tip.Seq == 0 {
		return nil, nil, nil
	}
	ours, err := t.storedHistory(ctx, a.Device, log.tip.Seq)
	switch {
	case err != nil || !ours.after(earlier):
		return nil, nil, err
	case !ours.falseStart, core.DeviceID(a.Device) == t.meta.self: // this device must stop using the key
		return earlier.run, ours.run, nil
	case ours.run.Last() != log.tip.Seq: // the rest does not fit in a proof, and may be work
		return nil, nil, nil
	}
	if err := t.truncateLog(ctx, log, oplog.Cut{Device: a.Device}); err != nil {
		return nil, nil, err
	}
	if err := t.fold(ctx); err != nil {
		return nil, nil, err
	}
	return nil, nil, t.dropEmpty(ctx)
}

// storedHistory reads a log that ends at last until it shows work, as far as one run can hold it.
func (t *tx) storedHistory(ctx context.Context, device oplog.DeviceID, last uint64) (history, error) {
	run, err := readRun(ctx, t, device, 1)
	if err != nil || run == nil {
		return history{}, cmp.Or[error](err, db.ErrDamaged)
	}
	for run.Last() < last && historyOf(run).falseStart {
		next, err := readRun(ctx, t, device, run.Last()+1)
		if err != nil {
			return history{}, err
		}
		if next == nil || !run.Join(next) {
			break
		}
	}
	return historyOf(run), nil
}

// mistakenCuts returns the other devices whose logs were cut because of a false start. Replication is not told of these
// cuts, so it fetches the logs from any computer that has them. Until then the cuts stay, so that nothing waits for them.
func mistakenCuts(ctx context.Context, q querier) (devices []oplog.DeviceID, _ error) {
	err := q.each(ctx, `SELECT a, b FROM fork CROSS JOIN device ON device.id = fork.device
		WHERE at = 0 AND key IS NOT (SELECT self FROM meta)`, nil, func(scan scanner) error {
		var x, y []byte
		if err := scan(&x, &y); err != nil {
			return err
		}
		var a, b oplog.Run
		if a.UnmarshalBinary(x) != nil || b.UnmarshalBinary(y) != nil {
			return db.ErrDamaged
		}
		if _, later := inOrder(&a, &b); later.falseStart {
			devices = append(devices, a.Device)
		}
		return nil
	})
	return devices, err
}

// liftCut removes a log's cut if it is mistaken.
func (t *tx) liftCut(ctx context.Context, number int64, device oplog.DeviceID) error {
	mistaken, err := mistakenCuts(ctx, t)
	if err != nil || !slices.Contains(mistaken, device) {
		return err
	}
	return t.exec(ctx, `DELETE FROM fork WHERE device = ?`, number)
}

// cutBefore returns the cut that applies to a received run. A valid first run ends a mistaken cut.
func (t *tx) cutBefore(ctx context.Context, number int64, run *oplog.Run) (oplog.Cut, bool, error) {
	cut, forked, err := t.cutOf(ctx, number)
	if err != nil || !forked || cut.At > 0 || run.First != 1 {
		return cut, forked, err
	}
	if _, err := oplog.VerifyRun(t.meta.system, oplog.Tip{}, run); err != nil {
		return cut, forked, err
	}
	if err := t.liftCut(ctx, number, run.Device); err != nil {
		return cut, forked, err
	}
	return t.cutOf(ctx, number)
}
