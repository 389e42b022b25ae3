// Package fault lets the window outlive a panic in a page. Nothing is recovered until [Handle] is called, so a panic
// still fails a test.
package fault

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"sync/atomic"
)

// Panic is a panic that has been recovered.
type Panic struct {
	Value any
	Stack string
	// Returned means that the caller gets it as an error, and tells the user.
	Returned bool
}

func (p *Panic) Error() string {
	if e, ok := p.Value.(runtime.Error); ok {
		return "panic: " + e.Error()
	}
	return fmt.Sprintf("panic: %q", fmt.Sprint(p.Value)) // the log leaves out quotations
}

var handler atomic.Pointer[func(*Panic)]

// Handle passes panics to h, on the goroutine that panicked, until stop is called. h may panic to end the program.
func Handle(h func(*Panic)) (stop func()) {
	handler.Store(&h)
	return func() { handler.Store(nil) }
}

// Recover is deferred wherever Fyne or a new goroutine calls a page's code.
func Recover() {
	if h := handler.Load(); h != nil {
		if value := recover(); value != nil {
			(*h)(&Panic{Value: value, Stack: string(debug.Stack())})
		}
	}
}

// Catch runs f and returns its panic, or nil.
func Catch(f func()) (p *Panic) {
	if h := handler.Load(); h != nil {
		defer func() {
			if value := recover(); value != nil {
				p = &Panic{Value: value, Stack: string(debug.Stack()), Returned: true}
				(*h)(p)
			}
		}()
	}
	f()
	return nil
}
