package glfw

// Settle's additions to Fyne's desktop driver. The hooks in scripts/fyne.sh call them.

import (
	"unsafe"

	"github.com/go-gl/glfw/v3.4/glfw"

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

// onRescaled belongs to Settle's only window.
var onRescaled = func() {}

// SetOnRescaled has f called after a new scale has resized the window.
func (w *window) SetOnRescaled(f func()) { onRescaled = f }

// resizeForScale gives the window its size at a new scale. A maximised window keeps its size, and only its content changes.
func (w *window) resizeForScale(width, height int) {
	oldWidth, oldHeight := w.viewport.GetSize()
	if w.viewport.GetAttrib(glfw.Maximized) == glfw.True {
		w.processResized(oldWidth, oldHeight)
		return
	}
	w.viewport.SetSize(width, height)
	// Fyne also calls this for a window that is dragged between screens of the same scale, which must not jump.
	if grew := width > oldWidth+1 || height > oldHeight+1; grew && w.viewport.GetAttrib(glfw.Iconified) == glfw.False {
		onRescaled()
	}
}
