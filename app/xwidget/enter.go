package xwidget

import (
	"sync"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop/fault"
)

// uiGate guards calls onto the UI goroutine. A process has only one.
var uiGate struct {
	mu     sync.Mutex
	shut   bool
	within sync.WaitGroup
}

// Enter schedules f on the UI goroutine, or drops it after [Shut]. Use it instead of fyne.Do, which panics while Fyne's
// loop ends and afterwards runs f on the caller's goroutine, racing with shutdown.
func Enter(f func()) {
	uiGate.mu.Lock()
	if uiGate.shut {
		uiGate.mu.Unlock()
		return
	}
	uiGate.within.Add(1)
	uiGate.mu.Unlock()
	defer uiGate.within.Done()
	fyne.Do(func() {
		defer fault.Recover()
		if onEnter != nil {
			onEnter()
		}
		f()
		followPage()
		keepFocus()
	})
}

var onEnter func()

// OnEnter has f called before each function that [Enter] runs, which may change the window. Call it on the UI goroutine.
func OnEnter(f func()) { onEnter = f }

// Shut disables Enter and waits for calls of it to return. Call it before Fyne's loop ends.
func Shut() {
	uiGate.mu.Lock()
	uiGate.shut = true
	uiGate.mu.Unlock()
	uiGate.within.Wait()
}

// Open undoes Shut, before another window runs in the same process.
func Open() {
	uiGate.mu.Lock()
	uiGate.shut = false
	uiGate.mu.Unlock()
}
