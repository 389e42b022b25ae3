package sqlite

import (
	"context"

	"settle.example/settle/marketplace/command"
)

// seriesFolds are the records that a series of queries has folded.
type seriesFolds struct {
	store    *Store
	revision int64
	folds    map[aggregateOfKind]folded
}

// joinSeries reuses the folds of earlier queries in a series, unless something has been written since.
func (a *asking) joinSeries(ctx context.Context) {
	memory := command.Of(ctx)
	if memory == nil {
		return
	}
	kept, _ := memory.Kept.(seriesFolds)
	if kept.store != a.s || kept.revision != a.revision {
		kept = seriesFolds{a.s, a.revision, map[aggregateOfKind]folded{}}
		memory.Kept = kept
	}
	a.folds = kept.folds
}
