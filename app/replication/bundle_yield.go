package replication

import (
	"bufio"
	"context"
	"errors"
	"slices"

	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// maxOtherHistory bounds the bytes of the local log's other history that giveWay reads. The import reads the rest.
const maxOtherHistory = 64 << 20

// recordOverhead is about what an entry takes in memory besides its bytes.
const recordOverhead = 64

// giveWay lets the local log give way if the bundle holds another history of it, and reports whether it did. It runs
// before the import, since other devices' entries depend on that history.
func giveWay(ctx context.Context, store *sqlite.Store, r *bufio.Reader, c Contents) (bool, error) {
	self := oplog.DeviceID(store.Device())
	differs := func(seq uint64, hash oplog.Hash) bool {
		here, err := store.HashAt(ctx, oplog.Place{Device: self, Seq: seq})
		return err == nil && here != hash
	}
	if !slices.ContainsFunc(c.Held, func(h oplog.Held) bool { return h.Device == self && differs(h.Seq, h.Hash) }) {
		return false, nil
	}
	if due, err := store.RenewalDue(ctx); err != nil || due != sqlite.RenewalNotDue {
		return false, err
	}
	var theirs []*oplog.Run
	for size := 0; size < maxOtherHistory; {
		runs, forked, ok := nextRuns(r)
		if forked == self {
			return false, nil // too late: the fork is proven
		}
		if !ok {
			break
		}
		for _, run := range runs {
			if run.Device != self || !differs(run.Last(), run.Hash) {
				continue
			}
			theirs = append(theirs, run)
			for _, record := range run.Records {
				size += len(record.Body) + len(record.Private) + recordOverhead
			}
		}
	}
	now, err := CurrentStatus(ctx, store)
	if err != nil {
		return false, err
	}
	_, err = store.GiveWay(ctx, theirs, now.Shared)
	if _, never := errors.AsType[*oplog.ChainError](err); never {
		return false, nil
	}
	return err == nil, err
}

// nextRuns reads the next item: runs, or the device of a fork proof. It reports false at the end or on damage, which
// the import reports later.
func nextRuns(r *bufio.Reader) (runs []*oplog.Run, forked oplog.DeviceID, ok bool) {
	kind, err := r.ReadByte()
	if err != nil || kind != itemRuns && kind != itemFork {
		return nil, forked, false
	}
	frame, err := replica.ReadFrame(r)
	if err != nil {
		return nil, forked, false
	}
	if runs, err = replica.UnpackRuns(frame); err != nil || len(runs) == 0 || kind == itemRuns {
		return runs, forked, err == nil
	}
	_, err = replica.ReadFrame(r)
	return nil, runs[0].Device, err == nil
}
