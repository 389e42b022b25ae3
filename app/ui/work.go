package ui

import (
	"context"
	"sync"
	"sync/atomic"

	"settle.example/settle/app/desktop/fault"
)

// Work runs queries, commands and imports in the background. It owns its goroutines; Close ends them.
type Work struct {
	ctx     context.Context
	cancel  context.CancelFunc
	wg      sync.WaitGroup
	enter   func(func())
	inline  bool
	pending *atomic.Int64 // shared with children
}

// NewWork makes a Work that runs in the background and delivers through enter, which the desktop sets to xwidget.Enter.
func NewWork(ctx context.Context, enter func(func())) *Work {
	w := &Work{enter: enter, pending: new(atomic.Int64)}
	w.ctx, w.cancel = context.WithCancel(ctx)
	return w
}

// InlineWork makes a Work that does everything at once on the caller's goroutine, for tests of screens.
func InlineWork() *Work {
	w := NewWork(context.Background(), func(f func()) { f() })
	w.inline = true
	return w
}

// Child returns a Work that can be closed before w. Closing w closes it too.
func (w *Work) Child() *Work {
	child := NewWork(w.ctx, w.enter)
	child.inline, child.pending = w.inline, w.pending
	w.wg.Go(func() {
		<-child.ctx.Done()
		child.wg.Wait()
	})
	return child
}

// Close cancels what runs and waits for its end. It must not be called from a goroutine that Work started.
func (w *Work) Close() {
	w.cancel()
	w.wg.Wait()
}

// BeforeClose runs f in the background if Work is closed before cancel is called, and Close waits for it. It is for a
// change that has not been saved yet.
func (w *Work) BeforeClose(f func(ctx context.Context)) (cancel func()) {
	w.wg.Add(1)
	stop := context.AfterFunc(w.ctx, func() {
		defer w.wg.Done()
		f(context.WithoutCancel(w.ctx))
	})
	return func() {
		if stop() {
			w.wg.Done()
		}
	}
}

// Busy reports whether a job is running or a result has not been delivered yet.
func (w *Work) Busy() bool { return w.pending.Load() > 0 }

// Start runs f in the background, unless Work has been closed. f gets to the screen only through Deliver.
func (w *Work) Start(f func(ctx context.Context)) { w.start(w.ctx, f) }

func (w *Work) start(ctx context.Context, f func(ctx context.Context)) {
	if w.ctx.Err() != nil {
		return
	}
	w.pending.Add(1)
	if w.inline {
		defer w.pending.Add(-1)
		f(ctx)
		return
	}
	w.wg.Go(func() {
		defer w.pending.Add(-1)
		defer fault.Recover()
		f(ctx)
	})
}

// Deliver runs f on the UI goroutine, unless Work has been closed by then.
func (w *Work) Deliver(f func()) {
	w.pending.Add(1)
	w.enter(func() {
		defer w.pending.Add(-1)
		if w.ctx.Err() == nil {
			f()
		}
	})
}

// Latest loads one thing for a screen: a newer load cancels the one before, whose answer is dropped.
type Latest struct {
	mu     sync.Mutex
	number int
	cancel context.CancelFunc
}

// Load runs get in the background and hands its answer to show on the UI goroutine.
func Load[T any](w *Work, l *Latest, get func(context.Context) (T, error), show func(T, error)) {
	ctx, cancel := context.WithCancel(w.ctx)
	l.mu.Lock()
	l.number++
	mine := l.number
	if l.cancel != nil {
		l.cancel()
	}
	l.cancel = cancel
	l.mu.Unlock()
	w.start(ctx, func(ctx context.Context) {
		defer cancel()
		var got T
		err := attempt(func() (err error) {
			got, err = get(ctx)
			return err
		})
		if ctx.Err() == nil {
			LogFailure(get, err)
		}
		w.Deliver(func() {
			l.mu.Lock()
			current := mine == l.number
			l.mu.Unlock()
			if current {
				show(got, err)
			}
		})
	})
}

// LoadOrFail is [Load] for something that the user has just asked for. It shows any error instead of calling show.
func LoadOrFail[T any](desk Desk, latest *Latest, get func(context.Context) (T, error), show func(T)) {
	Load(desk.Work(), latest, get, func(got T, err error) {
		if err != nil {
			desk.Fail(err)
			return
		}
		show(got)
	})
}
