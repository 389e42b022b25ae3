package replica

import (
	"context"

	"settle.example/settle/sync/oplog"
)

// Log is the store that an engine replicates. Tasks call it (see [Task]); its methods may be called at the same time
// from several goroutines, at most one of them writing. An error means that the call did nothing and may be tried
// again; each method says how it reports invalid data.
type Log interface {
	// Held lists every log that is held, in any order.
	Held(ctx context.Context) ([]Held, error)

	// Cuts lists the forks that are proven here, in any order.
	Cuts(ctx context.Context) ([]Cut, error)

	// Read returns consecutive whole runs from the start of each range. They are ordered by the clock of their first
	// entry, so dependencies come first. Read stops before maxBytes of bodies and private parts, but returns at least
	// one run if any is held. At a cut, the last run continues along either history of the proof to a signed head, so
	// that it can be verified.
	Read(ctx context.Context, ranges []oplog.Range, maxBytes int) ([]*oplog.Run, error)

	// Store verifies the runs, commits what is new and folds it, in one transaction. It keeps nothing past a log's cut.
	Store(ctx context.Context, runs []*oplog.Run) (Stored, error)

	// Fork verifies and stores a fork proof (see oplog.VerifyFork), truncates the log at the fork point, and returns
	// the cut and the remaining head. An earlier cut wins. A third history, which leads to neither run, is dropped
	// whole. An invalid proof fails with an oplog error. The cut is zero if the log takes one history for a false start.
	Fork(ctx context.Context, a, b *oplog.Run) (Cut, Held, error)

	// Proof returns the two runs that Fork kept for the device's cut; nil for none.
	Proof(ctx context.Context, device oplog.DeviceID) (a, b *oplog.Run, err error)

	// Owed lists entries whose private part is missing. Each call continues after the last and wraps around, so parts
	// that nobody has do not block the rest.
	Owed(ctx context.Context, limit int) ([]Place, error)

	// Part returns an entry's private part, and whether it is held.
	Part(ctx context.Context, at Place) ([]byte, bool, error)

	// StorePart stores a missing private part. It ignores one that is held or erased. It fails with oplog.ErrPrivate if
	// the part does not match the entry's hash.
	StorePart(ctx context.Context, at Place, part []byte) error

	// MissingBlobs lists photos that entries name and that are not held. It wraps around like Owed.
	MissingBlobs(ctx context.Context, limit int) ([]BlobID, error)

	// Blob returns a photo; false where it is not here.
	Blob(ctx context.Context, id BlobID) ([]byte, bool, error)

	// StoreBlob keeps a photo, whose id is the hash of its bytes.
	StoreBlob(ctx context.Context, blob []byte) error

	// Removals is called after each Read, and must be at least as new as what that returned.
	Removals(ctx context.Context) (Removals, error)

	// GiveWay adopts the peers' history of the local log, and reissues the unshared entries under a new key: see
	// [Config.GivesWay]. The engine is out of date afterwards. It fails with an *oplog.ChainError where this log can never
	// give way.
	GiveWay(ctx context.Context, theirs []*oplog.Run) error
}

// Stored is what Store did.
type Stored struct {
	// Held lists every log that grew, including the local one.
	Held []Held
	// Owed is how many of the new entries lack their private part.
	Owed int
	// Faults has an *oplog.ChainError for each rejected run. The other runs were stored. A duplicate is no fault.
	Faults []error
}
