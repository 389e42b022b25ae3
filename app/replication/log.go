package replication

import (
	"context"
	"errors"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

type log struct{ store *sqlite.Store }

var _ replica.Log = log{}

// LogOf adapts the store to replica.Log.
func LogOf(store *sqlite.Store) replica.Log { return log{store} }

// Held implements replica.Log.
func (l log) Held(ctx context.Context) ([]oplog.Held, error) {
	return l.store.Heads(ctx)
}

// Cuts implements replica.Log.
func (l log) Cuts(ctx context.Context) ([]oplog.Cut, error) {
	return l.store.Cuts(ctx)
}

// Read implements replica.Log.
func (l log) Read(ctx context.Context, ranges []oplog.Range, maxBytes int) ([]*oplog.Run, error) {
	return l.store.ReadRuns(ctx, ranges, maxBytes)
}

// Removals implements replica.Log.
func (l log) Removals(ctx context.Context) (r replica.Removals, err error) {
	r.Places, r.Devices, err = l.store.RecentRemovals(ctx)
	return r, err
}

// Store implements replica.Log.
func (l log) Store(ctx context.Context, runs []*oplog.Run) (replica.Stored, error) {
	done, err := l.store.Append(ctx, runs...)
	if err != nil {
		return replica.Stored{}, err
	}
	return storedOf(done), nil
}

func storedOf(done sqlite.Appended) replica.Stored {
	return replica.Stored{Held: done.Held, Owed: done.Owed, Faults: done.Faults}
}

// Fork implements replica.Log.
func (l log) Fork(ctx context.Context, a, b *oplog.Run) (oplog.Cut, oplog.Held, error) {
	return l.store.Fork(ctx, a, b)
}

// Proof implements replica.Log.
func (l log) Proof(ctx context.Context, device oplog.DeviceID) (a, b *oplog.Run, err error) {
	return l.store.ForkProof(ctx, device)
}

// Owed implements replica.Log.
func (l log) Owed(ctx context.Context, limit int) ([]oplog.Place, error) {
	return l.store.Owed(ctx, limit)
}

// Part implements replica.Log.
func (l log) Part(ctx context.Context, at oplog.Place) ([]byte, bool, error) {
	return l.store.Part(ctx, at)
}

// StorePart implements replica.Log.
func (l log) StorePart(ctx context.Context, at oplog.Place, part []byte) error {
	err := l.store.PutPart(ctx, at, part)
	if errors.Is(err, core.ErrInvalid) {
		return errors.Join(oplog.ErrPrivate, err)
	}
	return err
}

// MissingBlobs implements replica.Log.
func (l log) MissingBlobs(ctx context.Context, limit int) ([]replica.BlobID, error) {
	ids, err := l.store.MissingBlobs(ctx, limit)
	all := make([]replica.BlobID, len(ids))
	for i, id := range ids {
		all[i] = replica.BlobID(id)
	}
	return all, err
}

// Blob implements replica.Log.
func (l log) Blob(ctx context.Context, id replica.BlobID) ([]byte, bool, error) {
	return l.store.Blob(ctx, core.BlobID(id))
}

// StoreBlob implements replica.Log.
func (l log) StoreBlob(ctx context.Context, blob []byte) error {
	if err := l.store.PutBlob(ctx, blob); !errors.Is(err, core.ErrRefused) {
		return err
	}
	return nil // no room shows it: that is no fault of the disk
}

// GiveWay implements replica.Log. The engine knows how far the log is shared.
func (l log) GiveWay(ctx context.Context, theirs []*oplog.Run) error {
	_, err := l.store.GiveWay(ctx, theirs, 0)
	return err
}
