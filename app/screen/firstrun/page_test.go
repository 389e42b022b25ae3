package firstrun_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/storage"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/firstrun"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
)

// window is a test window on which files can be dropped, which Fyne's own is not.
type window struct {
	fyne.Window
	dropped func(fyne.Position, []fyne.URI)
}

func (w *window) SetOnDropped(f func(fyne.Position, []fyne.URI)) { w.dropped = f }

func (w *window) drop(paths ...string) {
	var files []fyne.URI
	for _, p := range paths {
		files = append(files, storage.NewFileURI(p))
	}
	w.dropped(fyne.Position{}, files)
}

func start(t *testing.T, b firstrun.Backend) *window {
	t.Helper()
	uitest.Theme(look.Light)
	ref, err := assets.Builtin()
	if err != nil {
		t.Fatal(err)
	}
	w := &window{Window: test.NewWindow(nil)}
	t.Cleanup(w.Close)
	work := ui.InlineWork()
	t.Cleanup(work.Close)
	w.SetPadded(false)
	w.Resize(fyne.NewSize(1280, 800))
	w.SetContent(firstrun.NewStart(w, work, ref, b).Content())
	w.Resize(fyne.NewSize(1280, 800))
	return w
}

func press(t *testing.T, w fyne.Window, text string) {
	t.Helper()
	if b := uitest.Find(w.Content(), func(b *xwidget.Button) bool { return b.Text == text }); b != nil {
		b.Tapped(nil)
		return
	}
	t.Fatalf("there is no button %q", text)
}

func openDemo(t *testing.T, w fyne.Window) {
	t.Helper()
	press(t, w, "Open the demo")
	press(t, w, "Open as a host")
}

func TestAFailureIsASentenceAndLeadsBack(t *testing.T) {
	b := &backend{err: core.Errorf(core.Unavailable, "The disk is full. Free some room and try again.")}
	w := start(t, b)
	openDemo(t, w)
	uitest.Keep(t, w, "failed")
	if b.opened != 0 {
		t.Fatal("it was opened")
	}
	back, ok := w.Canvas().Focused().(*xwidget.Button)
	if !ok || back.Text != "Back to the start" {
		t.Fatalf("the keyboard is at %v", w.Canvas().Focused())
	}
	back.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	if b.opened != 1 {
		t.Error("the folder, which may hold a system by now, is not looked at again")
	}
}
