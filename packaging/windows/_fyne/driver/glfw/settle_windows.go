package glfw

// Settle's additions to Fyne's desktop driver. The hooks in scripts/fyne.sh call them.

import (
	"unsafe"

	settle "fyne.io/fyne/v2/internal/settle/painter"
)

func (w *window) present() {
	rest.Busy()
	p := w.canvas.Painter()
	p.Exposed = !p.Present(uintptr(unsafe.Pointer(w.viewport.GetWin32Window())), p.Exposed)
}

var rest settle.Rest

func wakeForFunction() {
	rest.Queued()
	settle.Wake()
}

func (d *gLDriver) sleepWhileIdle() {
	if d.animation.Running() || !running.Load() {
		rest.Busy()
	} else if rest.Turn() {
		settle.Sleep()
	}
}

func wakeToQuit() { settle.Wake() }

// followScale resizes the window if Windows has changed the scale of its screen.
func (w *window) followScale() {
	if w.isClosing() || w.canvas.scale == w.calculatedScale() {
		return
	}
	w.canvas.reloadScale()
}
