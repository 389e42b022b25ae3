package app

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"runtime/debug"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/xwidget"
)

// echoWhenIdle echoes each line of asks once the window is idle: input handled, data loaded, frame painted. Scripts that
// drive the window wait for the echo.
func (a *App) echoWhenIdle(asks io.Reader, answers io.Writer) {
	lines := bufio.NewScanner(asks)
	for lines.Scan() {
		settled := make(chan struct{})
		xwidget.Enter(func() { a.onceIdle(func() { close(settled) }) })
		<-settled
		if _, err := fmt.Fprintln(answers, lines.Text()); err != nil {
			return // nobody listens any more
		}
	}
}

// idleFrames is how many consecutive frames must be idle. A frame handles input, runs animations, then paints. So
// the first may be partial, and the last reports before it paints.
const idleFrames = 3

// onceIdle calls f once the window is idle and painted. It uses an animation, which is Fyne's per-frame callback.
func (a *App) onceIdle(f func()) {
	quiet := 0
	frames := fyne.NewAnimation(time.Second, nil)
	frames.RepeatCount = fyne.AnimationRepeatForever
	frames.Tick = func(float32) {
		quiet++
		if a.work.Busy() {
			quiet = 0
		}
		if quiet == idleFrames {
			frames.Stop()
			f()
		}
	}
	frames.Start()
}

// freeMemory returns unused memory to the OS after the first page. Loading fonts and reference data leaves as much
// garbage as live data, and the window stays open all day.
func (a *App) freeMemory() {
	a.onceIdle(func() { a.work.Start(func(context.Context) { debug.FreeOSMemory() }) })
}
