//go:build linux

package node_test

import (
	"context"
	"slices"
	"sync"

	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// headsOnly is a desktop's log that keeps no entries, so that a thousand fit in one process. The node cannot tell.
type headsOnly struct {
	replica.Log // what a desktop without changes of its own is never asked for
	start       []oplog.Held

	mu    sync.Mutex
	grown map[oplog.DeviceID]uint64
}

func (l *headsOnly) Held(context.Context) ([]replica.Held, error)       { return slices.Clone(l.start), nil }
func (l *headsOnly) Cuts(context.Context) ([]replica.Cut, error)        { return nil, nil }
func (l *headsOnly) Owed(context.Context, int) ([]replica.Place, error) { return nil, nil }

func (l *headsOnly) Blob(context.Context, replica.BlobID) ([]byte, bool, error) {
	return nil, false, nil
}

func (l *headsOnly) Store(_ context.Context, runs []*oplog.Run) (s replica.Stored, _ error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, r := range runs {
		s.Held = append(s.Held, oplog.Held{Device: r.Device, Seq: r.Last(), Hash: r.Hash})
		l.grown[r.Device] = r.Last()
	}
	return s, nil
}

// has reports whether all these heads have been received.
func (l *headsOnly) has(heads []oplog.Held) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return !slices.ContainsFunc(heads, func(h oplog.Held) bool { return l.grown[h.Device] < h.Seq })
}

// everyone takes each computer for a member.
type everyone struct{}

func (everyone) Standing(oplog.DeviceID) replica.Standing { return replica.Member }

func (everyone) Admit(context.Context, string, []*oplog.Run) (replica.Stored, error) {
	return replica.Stored{}, nil
}
