package command

import "context"

// Memory marks queries that read the same records one after another, so that a store need only fold each once. What
// it keeps belongs to the store.
type Memory struct{ Kept any }

type key struct{}

// Begin returns the context for a series. Use it on one goroutine, and change no record that its queries return.
func Begin(ctx context.Context) context.Context { return context.WithValue(ctx, key{}, &Memory{}) }

// Of returns the series that a query is part of, or nil.
func Of(ctx context.Context) *Memory {
	memory, _ := ctx.Value(key{}).(*Memory)
	return memory
}
