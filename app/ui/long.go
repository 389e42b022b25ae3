package ui

import (
	"context"
	"sync/atomic"

	"settle.example/settle/app/xwidget"
)

// Long runs a job in the background with a progress panel that can cancel it. The job survives page changes. Retrying
// it removes the error that ended showed.
func (s *Shell) Long(title string, run func(ctx context.Context, progress func(done, total int)) error, ended func(error)) {
	ctx, cancel := context.WithCancel(s.o.Work.ctx)
	if forget := s.over.failed[title]; forget != nil {
		forget()
		delete(s.over.failed, title)
	}
	panel := xwidget.NewProgressPanel(title, cancel)
	s.over.toasts.Pin(panel)
	s.o.Work.start(ctx, func(ctx context.Context) {
		defer cancel()
		err := attempt(func() error { return run(ctx, s.reporter(panel)) })
		LogFailure(run, err)
		s.o.Work.Deliver(func() {
			panel.Finish()
			s.over.toasts.Unpin(panel)
			if ended != nil {
				s.over.job = title
				ended(err)
				s.over.job = ""
			}
		})
	})
}

// reporter returns a progress callback. It coalesces updates, so it can be called at any rate.
func (s *Shell) reporter(panel *xwidget.ProgressPanel) func(done, total int) {
	var latest atomic.Pointer[[2]int]
	return func(done, total int) {
		if latest.Swap(&[2]int{done, total}) != nil {
			return // an update is pending and will read this value
		}
		s.o.Work.Deliver(func() {
			if p := latest.Swap(nil); p != nil {
				panel.SetProgress(p[0], p[1])
			}
		})
	}
}

// RunLong runs a job with a progress panel. It shows any error instead of calling done.
func RunLong(desk Desk, title string, run func(ctx context.Context, progress func(done, total int)) error, done func()) {
	desk.Long(title, run, func(err error) {
		if err != nil {
			desk.Fail(err)
			return
		}
		done()
	})
}
