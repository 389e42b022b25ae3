package sqlite

import (
	"cmp"
	"container/heap"
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Heads says how far each device's log is held, ordered by device.
func (s *Store) Heads(ctx context.Context) ([]oplog.Held, error) {
	return get(ctx, s.readers.look, func(q querier) ([]oplog.Held, error) {
		return collect(ctx, q, `SELECT key, seq, hash FROM device WHERE seq > 0 ORDER BY key`, nil,
			func(h *oplog.Held) []any { return []any{&h.Device, &h.Seq, &h.Hash} })
	})
}

// Moved is a log that grew or was truncated. Forked means that a proven fork ends it at Cut.
type Moved struct {
	oplog.Held
	Forked bool
	Cut    oplog.Cut
}

// MovedSince returns the logs that changed after a revision (all of them for -1), ordered by device, and the revision
// to pass next time.
func (s *Store) MovedSince(ctx context.Context, revision int64) (moved []Moved, now int64, err error) {
	now = revision
	err = s.readers.look(ctx, func(q querier) error {
		m, err := readMeta(ctx, q)
		if err != nil || m.revision == revision {
			return err
		}
		moved, err = movedAfter(ctx, q, revision)
		now = m.revision
		return err
	})
	return moved, now, err
}

func movedAfter(ctx context.Context, q querier, revision int64) (moved []Moved, err error) {
	err = q.each(ctx, `SELECT key, seq, device.hash, fork.device IS NOT NULL, fork.at, fork.hash FROM device LEFT JOIN fork ON fork.device = device.id
		WHERE revision > ? ORDER BY key`, []any{revision}, func(scan scanner) error {
		var m Moved
		err := scan(&m.Device, &m.Seq, &m.Hash, &m.Forked, &m.Cut.At, &m.Cut.Hash)
		m.Cut.Device = m.Device
		moved = append(moved, m)
		return err
	})
	if err != nil || !slices.ContainsFunc(moved, func(m Moved) bool { return m.Forked }) {
		return moved, err
	}
	mistaken, err := mistakenCuts(ctx, q)
	for i, m := range moved {
		moved[i].Forked = m.Forked && !slices.Contains(mistaken, m.Device)
	}
	return moved, err
}

// ReadRuns reads whole runs from several ranges, ordered by the clock of their first entries, so that dependencies come
// first. It stops before bodies and private parts exceed maxBytes, but returns at least one run if there is any. A
// range that ends between two heads is extended to the later one.
func (s *Store) ReadRuns(ctx context.Context, ranges []oplog.Range, maxBytes int) ([]*oplog.Run, error) {
	var runs []*oplog.Run
	err := s.readers.look(ctx, func(q querier) error {
		queue, err := queueRuns(ctx, q, ranges)
		if err != nil {
			return err
		}
		for size := 0; len(queue) > 0; {
			next := &queue[0]
			run, err := readRun(ctx, q, next.Device, next.From)
			if err != nil {
				return err
			}
			if run != nil {
				if size += runSize(run); size > maxBytes && len(runs) > 0 {
					return nil
				}
				runs = append(runs, run)
				next.From = run.Last() + 1
			}
			more := false
			if run != nil {
				if more, err = next.find(ctx, q); err != nil {
					return err
				}
			}
			if more {
				heap.Fix(&queue, 0)
			} else {
				heap.Pop(&queue)
			}
		}
		return nil
	})
	return runs, err
}

func runSize(run *oplog.Run) int {
	size := 0
	for i := range run.Records {
		size += len(run.Records[i].Body) + len(run.Records[i].Private)
	}
	return size
}

// waitingRange is the unread rest of a range, with the clock of its first entry.
type waitingRange struct {
	oplog.Range
	clock oplog.Clock
}

// find looks up the clock of the next entry; false where there is none.
func (w *waitingRange) find(ctx context.Context, q querier) (bool, error) {
	if w.From > w.To || w.From < 1 || w.From > maxSeq {
		return false, nil
	}
	number, err := deviceNumber(ctx, q, core.DeviceID(w.Device))
	if err != nil || number == 0 {
		return false, err
	}
	return one(ctx, q, `SELECT clock FROM entry WHERE id = ?`, []any{rowID(number, w.From)}, &w.clock)
}

// runQueue is a heap with the earliest clock first.
type runQueue []waitingRange

func (r runQueue) Len() int      { return len(r) }
func (r runQueue) Swap(i, j int) { r[i], r[j] = r[j], r[i] }
func (r runQueue) Less(i, j int) bool {
	return cmp.Or(cmp.Compare(r[i].clock, r[j].clock), r[i].Device.Compare(r[j].Device)) < 0
}
func (r *runQueue) Push(x any) { *r = append(*r, x.(waitingRange)) }
func (r *runQueue) Pop() any {
	last := (*r)[len(*r)-1]
	*r = (*r)[:len(*r)-1]
	return last
}

func queueRuns(ctx context.Context, q querier, ranges []oplog.Range) (runQueue, error) {
	var queue runQueue
	for _, r := range ranges {
		w := waitingRange{Range: r}
		ok, err := w.find(ctx, q)
		if err != nil {
			return nil, err
		}
		if ok {
			queue = append(queue, w)
		}
	}
	heap.Init(&queue)
	return queue, nil
}

// Recipients are the public keys of the members' computers, for encrypting a file.
type Recipients struct {
	Full    []identity.Recipient // sorted
	Partial map[oplog.DeviceID]identity.Recipient
}

// Recipients leaves out any key that nothing can be encrypted to.
func (s *Store) Recipients(ctx context.Context) (Recipients, error) {
	sys, err := get(ctx, s.readers.look, func(q querier) (*core.System, error) { return s.systemAt(ctx, q) })
	if err != nil {
		return Recipients{}, err
	}
	var keys []identity.Recipient
	for id, d := range sys.Devices {
		if admissionOf(sys, id).IsMember() {
			keys = append(keys, d.Recipient)
		}
	}
	if self := s.device(); self != nil {
		keys = usable(self.Key(), keys)
	}
	isUsable := map[identity.Recipient]bool{}
	for _, key := range keys {
		isUsable[key] = true
	}
	to := Recipients{Partial: map[oplog.DeviceID]identity.Recipient{}}
	for id, d := range sys.Devices {
		switch admission := admissionOf(sys, id); {
		case !isUsable[d.Recipient]:
		case admission == AdmissionMember:
			to.Full = append(to.Full, d.Recipient)
		case admission == AdmissionPartial:
			to.Partial[oplog.DeviceID(id)] = d.Recipient
		}
	}
	slices.SortFunc(to.Full, func(a, b identity.Recipient) int { return slices.Compare(a[:], b[:]) })
	to.Full = slices.Compact(to.Full)
	return to, nil
}

// RecipientOf returns one computer's key, or zero.
func (s *Store) RecipientOf(ctx context.Context, device oplog.DeviceID) (identity.Recipient, error) {
	return get(ctx, s.askEvenIfRemoved, func(a *asking) (key identity.Recipient, _ error) {
		if d := a.sys.Devices[core.DeviceID(device)]; d != nil {
			key = d.Recipient
		}
		return key, nil
	})
}

// HashAt returns an entry's hash, or zero if its log is not stored that far.
func (s *Store) HashAt(ctx context.Context, at oplog.Place) (hash oplog.Hash, err error) {
	err = s.readers.look(ctx, func(q querier) error {
		row, err := entryRow(ctx, q, core.Ref{Device: core.DeviceID(at.Device), Seq: at.Seq})
		if err != nil || row == 0 {
			return err
		}
		_, err = one(ctx, q, `SELECT e.hash FROM entry e CROSS JOIN device d ON d.id = e.id >> 40 WHERE e.id = ? AND d.seq >= ?`,
			[]any{row, at.Seq}, &hash)
		return err
	})
	return hash, err
}
