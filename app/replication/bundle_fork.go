package replication

import (
	"errors"

	"settle.example/settle/sync/oplog"
)

// prove stores a fork proof if the fault shows a fork, and reports whether it did.
func (i *importer) prove(fault error, runs []*oplog.Run) (bool, error) {
	chain, ok := errors.AsType[*oplog.ChainError](fault)
	if !ok || !errors.Is(fault, oplog.ErrFork) {
		return false, nil
	}
	for _, theirs := range runs {
		if theirs.Device != chain.Device || chain.Seq < theirs.First || chain.Seq > theirs.Last() {
			continue
		}
		return i.compare(theirs)
	}
	return false, nil
}

// compare finds where a run diverges from the stored history and stores the proof. It reports false if there is none.
func (i *importer) compare(theirs *oplog.Run) (bool, error) {
	ours, err := i.store.ReadRuns(i.ctx, []oplog.Range{{Device: theirs.Device, From: theirs.First, To: theirs.Last()}}, appendSize)
	if err != nil {
		return false, err
	}
	for _, mine := range ours {
		if a, b, parted := diverge(mine, theirs); parted {
			return i.storeFork(a, b)
		}
	}
	return false, nil
}

// storeFork stores a fork proof. It reports false if the proof is invalid.
func (i *importer) storeFork(a, b *oplog.Run) (bool, error) {
	cut, left, err := i.store.Fork(i.ctx, a, b)
	if chain := (*oplog.ChainError)(nil); errors.As(err, &chain) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	i.heads[a.Device] = left
	if at, ok := i.cuts[cut.Device]; !cut.Device.IsZero() && (!ok || at != cut.At) {
		i.cuts[cut.Device] = cut.At
		i.done.Forks++
	}
	return true, nil
}

// diverge returns both runs from their first differing entry on, or false if there is none.
func diverge(a, b *oplog.Run) (x, y *oplog.Run, parted bool) {
	if a.First < b.First {
		y, x, parted = diverge(b, a)
		return x, y, parted
	}
	// Advance b to the start of a.
	at := oplog.Position{Device: b.Device, Seq: b.First, Prev: b.Prev}
	n := 0
	for ; at.Seq < a.First; n++ {
		if n == len(b.Records) {
			return nil, nil, false
		}
		at.Prev = at.Hash(b.Records[n].Body)
		at.Seq++
	}
	if at.Prev != a.Prev {
		return nil, nil, false // they diverged before: an earlier run shows it
	}
	for m := 0; m < len(a.Records) && n < len(b.Records); m, n = m+1, n+1 {
		mine, theirs := at.Hash(a.Records[m].Body), at.Hash(b.Records[n].Body)
		if mine != theirs {
			return from(a, m, at), from(b, n, at), true
		}
		at.Prev = mine
		at.Seq++
	}
	return nil, nil, false
}

// from returns the run from its n-th record on, which is at the given position.
func from(r *oplog.Run, n int, at oplog.Position) *oplog.Run {
	rest := *r
	rest.First, rest.Prev, rest.Records = at.Seq, at.Prev, r.Records[n:]
	return &rest
}
