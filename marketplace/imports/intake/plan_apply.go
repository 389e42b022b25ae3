package intake

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Result counts an import's rows by outcome.
type Result struct {
	Accepted  int
	Unchanged int
	Rejected  int
	Requested int // the accepted stays that are only requests
}

// Result returns the result that the plan would have.
func (p *Plan) Result() Result {
	return Result{Accepted: p.Accepted(), Unchanged: p.Unchanged, Rejected: len(p.Rejected), Requested: p.requests}
}

// Apply executes the plan in transactions of 500 rows, and calls progress, if set, after each. If ctx ends or the store
// fails, it stops between transactions and returns what was stored. Calling Apply again, or importing the file again,
// continues from there; [LastImport] allows an undo. A row that is refused because of a change since planning is added
// to p.Rejected.
func (p *Plan) Apply(ctx context.Context, store Store, progress func(done, all int)) (Result, error) {
	if err := p.addHosts(ctx, store); err != nil {
		return p.result(), err
	}
	all := len(p.Commands)
	for p.done < all {
		if err := ctx.Err(); err != nil {
			return p.result(), p.stoppedAfter(p.done, err)
		}
		n := nextBatch(p.Commands[p.done:])
		outcomes, receipt, err := runBatch(ctx, store, p.Commands[p.done:p.done+n], func(b command.Batch) command.Command {
			return noted{b, p.list, p.answers[min(p.done, len(p.answers)):]}
		})
		if errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) {
			return p.result(), p.stoppedAfter(p.done, err)
		}
		if err != nil {
			return p.result(), err
		}
		for i, o := range outcomes {
			p.take(p.done+i, o)
		}
		p.done += n
		if err := p.remember(ctx, store, receipt); err != nil {
			return p.result(), err
		}
		if progress != nil {
			progress(p.done, all)
		}
	}
	if err := p.followUp(ctx, store); err != nil {
		return p.result(), err
	}
	if err := p.remind(ctx, store); err != nil {
		return p.result(), err
	}
	return p.result(), p.noteAnswers(ctx, store)
}

// result returns the plan's result so far.
func (p *Plan) result() Result {
	r := p.applied
	r.Unchanged += p.Unchanged
	r.Rejected = len(p.Rejected)
	return r
}

// take records the outcome of the i-th command.
func (p *Plan) take(i int, o outcome) {
	if p.took != nil {
		p.took(i, o)
	}
	following := p.following[i]
	if following != nil && following.record.IsZero() {
		following.record = o.id
	}
	switch {
	case o.err != nil:
		delete(p.following, i)
		p.reject(p.rows[i], p.fieldOf(o.err), core.CodeOf(o.err), core.Sentence(o.err))
	case o.drafts == 0 && following == nil && !p.Hosts.changesLine(p.rows[i].Line):
		p.applied.Unchanged++
	default:
		p.applied.Accepted++
		if o.request {
			p.applied.Requested++
		}
	}
	if n, ok := slices.BinarySearchFunc(p.Alike, i, func(a Alike, i int) int { return a.command - i }); ok {
		p.Alike[n].Arrival = o.id
	}
}

func (p *Plan) stoppedAfter(done int, cause error) error {
	if done == 0 {
		return stopped(cause)
	}
	e := core.Errorf(core.Unavailable, "The import was stopped after %d of %d rows. Import the same file again to continue.", done, len(p.Commands))
	e.Err = cause
	return e
}

func stopped(cause error) error {
	e := core.Errorf(core.Unavailable, "The import was stopped. Nothing was changed.")
	e.Err = cause
	return e
}

// String returns the result in a sentence: "438 accepted, 366 rejected, 0 unchanged."
func (r Result) String() string {
	return fmt.Sprintf("%d accepted, %d rejected, %d unchanged.", r.Accepted, r.Rejected, r.Unchanged)
}

func countOrNothing(n int) string {
	if n == 0 {
		return "nothing"
	}
	return fmt.Sprint(n)
}
