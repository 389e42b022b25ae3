package uitest

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/xwidget"
)

// Walk calls f for o and everything shown inside it, from the outside in.
func Walk(o fyne.CanvasObject, f func(fyne.CanvasObject)) {
	if o == nil || !o.Visible() {
		return
	}
	f(o)
	switch v := o.(type) {
	case *fyne.Container:
		for _, c := range v.Objects {
			Walk(c, f)
		}
	case fyne.Widget:
		for _, c := range test.WidgetRenderer(v).Objects() {
			Walk(c, f)
		}
	}
}

// All returns the shown objects of a type inside o, in painting order.
func All[W fyne.CanvasObject](o fyne.CanvasObject) (found []W) {
	Walk(o, func(o fyne.CanvasObject) {
		if w, ok := o.(W); ok {
			found = append(found, w)
		}
	})
	return found
}

// Find returns the first shown widget of a type for which ok holds, or the zero value.
func Find[W fyne.CanvasObject](o fyne.CanvasObject, ok func(W) bool) (found W) {
	done := false
	Walk(o, func(o fyne.CanvasObject) {
		if w, is := o.(W); is && !done && ok(w) {
			found, done = w, true
		}
	})
	return found
}

// Button returns the first button with a text that is shown or in a More menu, or nil.
func Button(o fyne.CanvasObject, text string) *xwidget.Button {
	all := All[*xwidget.Button](o)
	for _, b := range all {
		all = append(all, b.Menu()...)
	}
	for _, b := range all {
		if b.Text == text {
			return b
		}
	}
	return nil
}

// Unfold opens every fold inside o, and returns o.
func Unfold(o fyne.CanvasObject) fyne.CanvasObject {
	Walk(o, func(o fyne.CanvasObject) {
		if fold, ok := o.(*xwidget.Details); ok && !fold.IsOpen() {
			fold.SetOpen(true)
		}
	})
	return o
}

// Press presses the [Button] with a text.
func Press(t *testing.T, d *Desk, text string) {
	t.Helper()
	b := Button(d.window.Content(), text)
	if b == nil {
		t.Fatalf("there is no button %q", text)
	}
	b.Tapped(nil)
}
