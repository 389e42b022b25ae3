package app

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func slip() { panic("a slip") }

// recovering returns a desktop that handles panics as the real one does. Its Nights page cannot be built.
func recovering(t *testing.T) *testDesktop {
	d := newDesktop(t)
	d.work = ui.NewWork(t.Context(), xwidget.Enter)
	t.Cleanup(fault.Handle(d.panicked))
	d.window.Resize(fyne.NewSize(1280, 800))
	d.shell = ui.New(ui.Options{
		Window: d.window, Store: d.store, Work: d.work, Reference: d.reference, Now: d.now,
		Makers: map[ui.Page]ui.Maker{ui.PageNights: func(ui.Desk, ui.Route) ui.Screen { panic("a slip") }},
	}, ui.To(ui.PageHome))
	return d
}

func TestRaceAPanicBringsOneApologyAndKeepsWhatWasTyped(t *testing.T) {
	d, field := recovering(t), xwidget.NewTextField("")
	field.OnChanged = func(string) { slip() }
	d.shell.Dialog("A form", field)
	for name, cause := range map[string]func(){
		"a click":  func() { xwidget.NewButton(xwidget.Primary, "Save", slip).Tapped(nil) },
		"a key":    func() { field.FocusTarget().TypedRune('a') },
		"a job":    func() { d.work.Start(func(context.Context) { slip() }) },
		"a result": func() { d.work.Deliver(slip) },
	} {
		cause()
		cause()
		d.until(name, func() bool { return !d.work.Busy() })
		expect.Len(t, d.window.Canvas().Overlays().List(), 2)
		d.press("Continue")
		expect.Len(t, d.window.Canvas().Overlays().List(), 1)
	}
	expect.Equal(t, field.Text(), "aa")
}

func TestRaceAPageThatCannotBeBuiltCanBeLeft(t *testing.T) {
	d := recovering(t)
	d.shell.Go(ui.To(ui.PageNights))
	d.press("Try again")
	d.untilItSays("Sorry, Settle cannot show this page")
	d.shell.Back()
	expect.Lacks(t, d.says(), "Sorry")
}

func TestRaceAPageStopsWaitingForAJobThatPanics(t *testing.T) {
	d := recovering(t)
	var loaded, ended error
	ui.Load(d.work, new(ui.Latest), func(context.Context) (int, error) { panic("a slip") }, func(_ int, err error) { loaded = err })
	d.shell.Long("Saving", func(context.Context, func(int, int)) error { panic("a slip") }, func(err error) { ended = err })
	d.until("both end", func() bool { return !d.work.Busy() })
	expect.Contains(t, core.Sentence(loaded), "Sorry")
	expect.Contains(t, core.Sentence(ended), "Sorry")
}

func escapes(f func()) (escaped bool) {
	defer func() { escaped = recover() != nil }()
	xwidget.NewButton(xwidget.Primary, "Save", func() { _ = fault.Catch(f) }).Tapped(nil)
	return false
}

func TestRaceAPanicInTheStoreOrInATestIsNotRecovered(t *testing.T) {
	uitest.New(t)
	expect.Equal(t, escapes(slip), true)
	recovering(t)
	expect.Equal(t, escapes(slip), false)
	expect.Equal(t, escapes(func() { new(App).store.Subscribe(nil) }), true)
}

func TestTheStartAfterACrashSaysWhereTheLogIs(t *testing.T) {
	d := newDesktop(t)
	d.emptyFolder()
	d.o.crashed, d.o.logFolder = true, d.dir
	d.start()
	texts := uitest.All[*xwidget.Text](d.apology.Content)
	expect.Equal(t, texts[len(texts)-1].Content, filepath.Join(d.dir, "settle.log"))
	expect.Equal(t, d.work.Busy(), false)
	d.press("Continue")
	d.untilItSays("How would you like to start?")
}

func TestEveryKeyAndClickHandlerRecovers(t *testing.T) {
	handler := regexp.MustCompile(`(?m)^func \(.*?\) (Tapped\w*|Typed(Key|Rune|Shortcut)|Dragged|DragEnd)\(.*\) \{\s.*`)
	files, err := filepath.Glob("xwidget/*.go")
	expect.NoError(t, err)
	found := 0
	for _, file := range files {
		source, err := os.ReadFile(file)
		expect.NoError(t, err)
		if !strings.HasSuffix(file, "_test.go") {
			for _, start := range handler.FindAllString(string(source), -1) {
				expect.Contains(t, start, "defer fault.Recover()")
				found++
			}
		}
	}
	expect.AtLeast(t, found, 40)
}
