package query

import (
	"context"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// ReferenceSource hands out the reference data with a system's corrections. The store is one.
type ReferenceSource interface {
	Reference(ctx context.Context) (*assets.Reference, error)
}

// Store persists the marketplace. It is safe for concurrent use, but must not be called from the UI goroutine.
type Store interface {
	// Do decides a command, appends its entries to the local log and folds them, in one transaction. On success they are
	// durable.
	Do(ctx context.Context, c command.Command) (command.Receipt, error)
	Queries
	// Subscribe calls f after each change, also by another process on the same folder (within 250 ms). f must only copy
	// and enqueue. The returned function ends the subscription.
	Subscribe(f func(core.Change)) (cancel func())
}
