package ui

import "context"

// Pages is an LRU cache of a long list's pages. It fetches a page when one of its rows is requested, then calls
// Changed. Call all methods on the UI goroutine.
type Pages[T any] struct {
	// Count and Fetch read from the store; they run in the background.
	Count func(ctx context.Context) (int, error)
	Fetch func(ctx context.Context, offset, limit int) ([]T, error)
	// Changed is called when rows came or the number of rows changed; Failed with an error.
	Changed func()
	Failed  func(error)

	work       *Work
	counted    Latest
	generation int // raised by Reset, so that stale results are dropped
	total      int
	pages      map[int][]T
	order      []int // of pages, least recently asked first
	asked      map[int]bool
}

const (
	pageSize  = 200
	pagesKept = 16
)

// NewPages makes an empty list; Reset fills it.
func NewPages[T any](work *Work, count func(context.Context) (int, error), fetch func(ctx context.Context, offset, limit int) ([]T, error)) *Pages[T] {
	return &Pages[T]{Count: count, Fetch: fetch, work: work, pages: map[int][]T{}, asked: map[int]bool{}}
}

// Reset counts and fetches again. What is shown stays until the new rows are there.
func (p *Pages[T]) Reset() {
	Load(p.work, &p.counted, func(ctx context.Context) (firstPage[T], error) {
		total, err := p.Count(ctx)
		if err != nil {
			return firstPage[T]{}, err
		}
		rows, err := p.Fetch(ctx, 0, pageSize)
		return firstPage[T]{total, rows}, err
	}, func(got firstPage[T], err error) {
		if err != nil {
			p.Failed(err)
			return
		}
		p.generation++
		p.total = got.total
		p.pages, p.order, p.asked = map[int][]T{0: got.rows}, []int{0}, map[int]bool{}
		p.Changed()
	})
}

// firstPage is the result of a Reset: the row count and the first page.
type firstPage[T any] struct {
	total int
	rows  []T
}

// Len returns how many rows there are.
func (p *Pages[T]) Len() int { return p.total }

// At returns a row, or false while it is being fetched.
func (p *Pages[T]) At(i int) (row T, ok bool) {
	n := i / pageSize
	rows, ok := p.pages[n]
	if !ok {
		p.ask(n)
		return row, false
	}
	p.use(n)
	if i-n*pageSize >= len(rows) {
		return row, false
	}
	return rows[i-n*pageSize], true
}

func (p *Pages[T]) ask(n int) {
	if p.asked[n] {
		return
	}
	p.asked[n] = true
	era := p.generation
	p.work.Start(func(ctx context.Context) {
		rows, err := p.Fetch(ctx, n*pageSize, pageSize)
		p.work.Deliver(func() {
			if era != p.generation {
				return
			}
			delete(p.asked, n)
			if err != nil {
				p.Failed(err)
				return
			}
			p.pages[n] = rows
			p.use(n)
			p.Changed()
		})
	})
}

// use marks a page as most recently used and evicts the least recently used.
func (p *Pages[T]) use(n int) {
	if len(p.order) > 0 && p.order[len(p.order)-1] == n {
		return
	}
	kept := p.order[:0]
	for _, o := range p.order {
		if o != n {
			kept = append(kept, o)
		}
	}
	p.order = append(kept, n)
	if len(p.order) > pagesKept {
		delete(p.pages, p.order[0])
		p.order = p.order[1:]
	}
}
