//go:build trials && !windows

package app

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	device "fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/driver/software"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

// randomApp is Fyne's test app, which opens no links, with the parts of a desktop that it lacks.
type randomApp struct {
	fyne.App
	driver *randomDriver
}

func (a randomApp) Driver() fyne.Driver { return a.driver }

type randomDriver struct {
	queuedDriver
	device.Driver
	canvas    *randomCanvas
	modifiers fyne.KeyModifier
}

func (d *randomDriver) CanvasForObject(fyne.CanvasObject) fyne.Canvas { return d.canvas }
func (d *randomDriver) CurrentKeyModifiers() fyne.KeyModifier         { return d.modifiers }

type randomWindow struct {
	fyne.Window
	canvas  *randomCanvas
	dropped func(fyne.Position, []fyne.URI)
}

func (w *randomWindow) Canvas() fyne.Canvas                            { return w.canvas }
func (w *randomWindow) SetOnDropped(f func(fyne.Position, []fyne.URI)) { w.dropped = f }
func (w *randomWindow) Close()                                         {}

type randomCanvas struct {
	fyne.Canvas
	shortcuts      fyne.ShortcutHandler
	overlays       *watchedOverlays
	keyDown, keyUp func(*fyne.KeyEvent)
}

func (c *randomCanvas) OnKeyDown() func(*fyne.KeyEvent)     { return c.keyDown }
func (c *randomCanvas) OnKeyUp() func(*fyne.KeyEvent)       { return c.keyUp }
func (c *randomCanvas) SetOnKeyDown(f func(*fyne.KeyEvent)) { c.keyDown = f }
func (c *randomCanvas) SetOnKeyUp(f func(*fyne.KeyEvent))   { c.keyUp = f }

func (c *randomCanvas) Overlays() fyne.OverlayStack    { return c.overlays }
func (c *randomCanvas) TypedShortcut(s fyne.Shortcut)  { c.shortcuts.TypedShortcut(s) }
func (c *randomCanvas) RemoveShortcut(s fyne.Shortcut) { c.shortcuts.RemoveShortcut(s) }

func (c *randomCanvas) AddShortcut(s fyne.Shortcut, f func(fyne.Shortcut)) {
	c.shortcuts.AddShortcut(s, f)
}

// watchedOverlays records the names of the places in the source that opened each dialog.
type watchedOverlays struct {
	fyne.OverlayStack
	dialogs map[string]string
	opener  map[fyne.CanvasObject]string
}

func (w *watchedOverlays) Add(o fyne.CanvasObject) {
	calls := make([]uintptr, 10)
	frames := runtime.CallersFrames(calls[:runtime.Callers(2, calls)])
	for frame, more := frames.Next(); more; frame, more = frames.Next() {
		if name, ok := w.dialogs[sourcePlace(frame.File, frame.Line)]; ok {
			w.opener[o] += name + " "
		}
	}
	w.OverlayStack.Add(o)
}

func (w *watchedOverlays) Remove(o fyne.CanvasObject) {
	delete(w.opener, o)
	w.OverlayStack.Remove(o)
}

func sourcePlace(file string, line int) string {
	return fmt.Sprintf("%s/%s:%d", filepath.Base(filepath.Dir(file)), filepath.Base(file), line)
}

// These match the lines that open a dialog, a sheet or a form, and those that ask a plain question.
var (
	opensDialog  = regexp.MustCompile(`\.(Dialog|Sheet|ShowIn)\(|\.([sS]how|ShowClosable|[aA]sk|AskSafetyQuestions|DraftThanks)\((\w+\.)*desk\b`)
	asksQuestion = regexp.MustCompile(`(desk|shell|\b[sd])\.Ask\(`)
)

const plainQuestion = "?"

// dialogsInSource names each line that opens a dialog as package.file.function, with a number after the function's first.
// The name of a plain question starts with plainQuestion.
func dialogsInSource(t *testing.T) map[string]string {
	declares, places := regexp.MustCompile(`^func (?:\(.*?\) )?(\w+)`), map[string]string{}
	expect.NoError(t, filepath.WalkDir("../app", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		source, err := os.ReadFile(path)
		file := filepath.Base(filepath.Dir(path)) + "." + strings.TrimSuffix(filepath.Base(path), "go")
		function, count := "", map[string]int{}
		for i, line := range strings.Split(string(source), "\n") {
			if m := declares.FindStringSubmatch(line); m != nil {
				function = file + m[1]
			}
			switch place := sourcePlace(path, i+1); {
			case opensDialog.MatchString(line):
				places[place] = function
				if count[function]++; count[function] > 1 {
					places[place] += strconv.Itoa(count[function])
				}
			case asksQuestion.MatchString(line):
				places[place] = plainQuestion + place
			}
		}
		return err
	}))
	return places
}

// event sends one key, click or resize. Its results are not delivered before settle, as with someone who types fast.
func (u *randomUser) event(send func()) {
	if !u.t.Failed() {
		u.stayAtHome()
		u.trail.count.Add(1)
		send()
	}
}

// stayAtHome closes the dialogs if one shows a folder outside the test's own, before anything can be saved there.
func (u *randomUser) stayAtHome() {
	dialog, ok := u.canvas.Overlays().Top().(*xwidget.Dialog)
	if ok && uitest.Find(dialog.Content, func(t *xwidget.Text) bool {
		return filepath.IsAbs(t.Content) && !strings.HasPrefix(t.Content, u.home)
	}) != nil {
		xwidget.CloseOverlays(u.canvas)
	}
}

// settle lets a moment pass, and delivers results until the window is idle.
func (u *randomUser) settle() {
	time.Sleep(300 * time.Millisecond)
	for turns := 0; !u.t.Failed(); turns++ {
		synctest.Wait()
		switch {
		case turns == 5000:
			u.t.Errorf("the window never becomes idle\n%s", &u.trail)
		case len(u.queue) > 0:
			for range len(u.queue) {
				(<-u.queue)()
			}
		case u.work.Busy():
			time.Sleep(100 * time.Millisecond)
		default:
			return
		}
	}
}

// expireCaches lets Fyne forget the widgets of earlier pages, as it does when it paints.
func (u *randomUser) expireCaches() {
	software.NewTransparentCanvasWithPainter(nil).Capture()
}
