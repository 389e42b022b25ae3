package match

import (
	"context"
	"iter"
)

// pace reports how far a proposal has got, and lets it be stopped.
type pace struct {
	ctx      context.Context
	progress func(done float64) // may be nil
	percent  int
	checks   int // of volunteers' loads so far
}

func (p *pace) stopped() bool { return p.ctx.Err() != nil }

// upTo yields the items of one stage until the work is stopped, while the progress rises to a percentage.
func upTo[T any](p *pace, percent int, items []T) iter.Seq[T] {
	return func(yield func(T) bool) {
		from := p.percent
		for i, item := range items {
			if p.stopped() || !yield(item) {
				return
			}
			if now := from + (percent-from)*(i+1)/len(items); now > p.percent && p.progress != nil {
				p.percent = now
				p.progress(float64(now) / 100)
			}
		}
	}
}
