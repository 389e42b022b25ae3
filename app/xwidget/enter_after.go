package xwidget

import "time"

// After runs f on the UI goroutine after d, unless stop is called first. Widgets with timers take one, so that a test
// controls the clock.
type After func(d time.Duration, f func()) (stop func())

// RealTime returns the After of the running app.
func RealTime(d time.Duration, f func()) (stop func()) {
	stopped := false // touched only on the UI goroutine
	t := time.AfterFunc(d, func() {
		Enter(func() {
			if !stopped {
				f()
			}
		})
	})
	return func() {
		stopped = true
		t.Stop()
	}
}
