package ui

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// overlays manages toasts, progress panels, dialogs, sheets and pop-up lists.
type overlays struct {
	shell   *Shell
	toasts  *xwidget.Toasts
	palette *xwidget.CommandPalette
	help    *xwidget.Sheet
	recent  []visit
	job     string            // the title of the long job that is ending just now
	failed  map[string]func() // dismisses each job's last error, by title
}

func newOverlays(s *Shell) overlays {
	return overlays{shell: s, toasts: xwidget.NewToasts(s.after), failed: map[string]func(){}}
}

// layer returns the corner's layer over the window's content.
func (o *overlays) layer() fyne.CanvasObject { return o.toasts }

// clear closes dialogs and old messages before a page change.
func (o *overlays) clear() {
	o.visited()
	o.toasts.TurnPage()
	xwidget.CloseOverlays(o.canvas())
}

func (o *overlays) canvas() fyne.Canvas { return o.shell.o.Window.Canvas() }

// open reports whether a modal overlay is open.
func (o *overlays) open() bool { return o.canvas().Overlays().Top() != nil }

// after runs f on the UI goroutine after d. Inline Work has no timers, so toasts stay until a test removes them.
func (s *Shell) after(d time.Duration, f func()) (stop func()) {
	if s.o.Work.inline {
		return func() {}
	}
	stopped := false // touched on the UI goroutine alone
	t := time.AfterFunc(d, func() {
		s.o.Work.Deliver(func() {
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

// Toast shows a transient message. undo may be nil.
func (s *Shell) Toast(message string, undo func()) {
	t := xwidget.Toast{Kind: xwidget.BannerSuccess, Message: message}
	if undo != nil {
		t.Action, t.Icon, t.OnAction = "Undo", look.IconUndo, undo
	}
	s.over.toasts.Add(t)
}

// Fail shows an error until it is closed or its page is left, as a toast or over the open dialog. It ignores cancellation.
func (s *Shell) Fail(err error) {
	if err == nil || errors.Is(err, context.Canceled) {
		return
	}
	if _, ok := errors.AsType[*core.Error](err); !ok {
		slog.Error("the desktop could not do something", slog.Any("error", err))
	}
	sentence := core.Sentence(err)
	if s.over.open() {
		xwidget.NewDialog("There is a problem", xwidget.NewText(xwidget.Body, sentence),
			xwidget.Verb{Text: "Close", Kind: xwidget.Secondary}).ShowIn(s.over.canvas())
		return
	}
	toast := xwidget.Toast{Kind: xwidget.BannerError, Message: sentence, Stays: true}
	if way := command.WayIn(err); way != nil && way.Do != nil {
		toast.Action, toast.OnAction = way.Label, func() { follow(s, *way) }
	}
	forget := s.over.toasts.Add(toast)
	if s.over.job != "" {
		s.over.failed[s.over.job] = forget
	}
}

// Ask shows a question with verbs on its buttons.
func (s *Shell) Ask(q Question, yes func()) {
	kind, keep := xwidget.Primary, q.Keep
	if q.Destructive {
		kind = xwidget.Destructive
	}
	if keep == "" {
		keep = "Not now"
	}
	xwidget.NewQuestion(q.Title, q.Body, kind, q.Verb, keep, yes).ShowIn(s.over.canvas())
}

// Dialog shows a screen's content in a modal with buttons.
func (s *Shell) Dialog(title string, content fyne.CanvasObject, verbs ...Verb) func() {
	all := make([]xwidget.Verb, len(verbs))
	for i, v := range verbs {
		all[i] = xwidget.Verb(v)
	}
	s.errand.takeForm()
	d := xwidget.NewDialog(title, content, all...)
	d.ShowIn(s.over.canvas())
	return d.Close
}

// Sheet shows content at the right of the page.
func (s *Shell) Sheet(title string, content fyne.CanvasObject) func() {
	s.errand.takeForm()
	sheet := xwidget.NewSheet(title, content)
	sheet.ShowIn(s.over.canvas())
	return sheet.Close
}
