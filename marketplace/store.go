package marketplace

import (
	"context"
	"slices"
)

// Store persists the marketplace. It is safe for concurrent use, but must not be called from the UI goroutine.
type Store interface {
	// Do decides a command, appends its entries to the local log and folds them, in one transaction. On success they are
	// durable.
	Do(ctx context.Context, c Command) (Receipt, error)
	Queries
	// Subscribe calls f after each change, also by another process on the same folder (within 100 ms). f must only copy
	// and enqueue. The returned function ends the subscription.
	Subscribe(f func(Change)) (cancel func())
}

// Change lists the aggregates that changed. Empty Subjects means that anything may have changed.
type Change struct {
	Kinds    []AggregateKind
	Subjects []ID
}

// Members reports whether members or their roles may have changed.
func (c Change) Members() bool {
	return len(c.Subjects) == 0 || slices.Contains(c.Kinds, AggregateSystem)
}
