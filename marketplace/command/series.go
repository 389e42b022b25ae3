package command

import "context"

// Series marks queries that read the same records one after another, so that a store need only fold each once. What
// it keeps belongs to the store.
type Series struct{ Kept any }

type seriesKey struct{}

// BeginSeries returns the context for a series. Use it on one goroutine, and change no record that its queries return.
func BeginSeries(ctx context.Context) context.Context {
	return context.WithValue(ctx, seriesKey{}, &Series{})
}

// SeriesOf returns the series that a query is part of, or nil.
func SeriesOf(ctx context.Context) *Series {
	memory, _ := ctx.Value(seriesKey{}).(*Series)
	return memory
}
