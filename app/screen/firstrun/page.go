// Package firstrun is the start page, which is shown before a system is open. It offers to join, set up or restore one,
// and explains why a folder cannot be opened. It also has "Offer a room" for a member who is not yet a host.
package firstrun

import (
	"context"
	"errors"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
)

// page is the first run: one column that holds the ways to begin, or the form of the one that was chosen.
type page struct {
	window    fyne.Window
	work      *ui.Work
	reference *assets.Reference
	backend   Backend

	column   *fyne.Container
	scroll   *xwidget.Scroll
	body     *fyne.Container // holds the scroll, or the welcome around it
	start    func()          // shows what the page began with
	again    func()          // reopens the folder after a failure; it may hold a system by now
	joinable bool            // an invitation may be dropped on the window
	reading  ui.Latest

	showsInvitation bool // or is reading one
}

// Start is the first run, for an owner that passes files to it.
type Start struct {
	p       *page
	content fyne.CanvasObject
}

// Content returns the page.
func (s *Start) Content() fyne.CanvasObject { return s.content }

// Busy reports whether a job or its result is on the page, which a file must not replace.
func (s *Start) Busy() bool { return !s.p.joinable }

// Invited reports whether an invitation is on the page.
func (s *Start) Invited() bool { return s.p.showsInvitation }

// Open shows the invitation in a file, or what is wrong with it.
func (s *Start) Open(path string) { s.p.read(path) }

// NewStart returns the first run: join with an invitation, found a system, look round the demo, or restore a backup.
func NewStart(window fyne.Window, work *ui.Work, reference *assets.Reference, b Backend) *Start {
	p := &page{window: window, work: work, reference: reference, backend: b, column: xwidget.Stack()}
	p.start, p.again = p.choose, b.Open
	window.SetOnDropped(p.dropped)
	window.Canvas().AddShortcut(xwidget.SaveKey, func(fyne.Shortcut) { xwidget.Save(window.Canvas()) })
	content := p.frame()
	p.start()
	return &Start{p, content}
}

// Opening is shown while the folder opens.
func Opening() fyne.CanvasObject {
	return xwidget.Stack(xwidget.NewSurface(look.ColorPage),
		xwidget.Middle(xwidget.VBox(look.Space8, xwidget.NewTitle("Settle"), xwidget.NewText(xwidget.Muted, "Opening your data…"))))
}

// frame puts the choice of text size above the column, because Settings cannot be reached from here.
func (p *page) frame() fyne.CanvasObject {
	choices := xwidget.NewDetails("Text size and contrast", ui.AppearanceCard(p.backend))
	choices.AlignRight()
	return p.scrolling(xwidget.Inset(look.Space16, look.Space24, look.Space48, look.Space24, xwidget.VBox(look.Space8, choices, p.column)))
}

func (p *page) scrolling(content fyne.CanvasObject) fyne.CanvasObject {
	p.scroll = xwidget.NewScroll(content)
	p.body = xwidget.Stack(p.scroll)
	return xwidget.Stack(xwidget.NewSurface(look.ColorPage), p.body)
}

// put shows parts under one another in the middle of the window.
func (p *page) put(width float32, parts ...fyne.CanvasObject) {
	xwidget.ResetFocus(p.window.Canvas()) // the focused widget is about to be removed
	p.showsInvitation = false
	if warning := p.profileWarning(); warning != nil {
		parts = append([]fyne.CanvasObject{warning}, parts...)
	}
	p.column.Objects = []fyne.CanvasObject{xwidget.CentreColumn(width, xwidget.VBox(look.Space24, parts...))}
	if p.body != nil {
		p.body.Objects = []fyne.CanvasObject{p.scroll}
	}
	p.column.Refresh()
	if parent := p.window.Content(); parent != nil {
		parent.Refresh()
	}
}

// run runs a long job, passes any notice to the callback, and otherwise opens the folder. A failure returns to the
// start.
func (p *page) run(title string, report func(sentence string), do job) {
	p.runOr(p.failed, title, report, do)
}

// job returns any notice for the user.
type job func(ctx context.Context, progress func(done, total int)) (notice string, err error)

func (p *page) runOr(failed func(error), title string, report func(sentence string), do job) {
	p.joinable = false
	var panel *xwidget.ProgressPanel
	p.work.Start(func(ctx context.Context) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		p.work.Deliver(func() {
			panel = xwidget.NewProgressPanel(title, cancel)
			p.put(520, panel)
		})
		sentence, err := do(ctx, inSteps(func(percent int) {
			p.work.Deliver(func() { panel.SetProgress(percent, 100) })
		}))
		ui.LogFailure(do, err)
		cancelled := ctx.Err() != nil
		p.work.Deliver(func() {
			panel.Finish()
			switch {
			case err != nil && cancelled:
				p.start()
			case errors.Is(err, core.ErrLocked):
				p.locked(err, title, func() { p.runOr(failed, title, report, do) })
			case err != nil:
				failed(err)
			case sentence != "":
				report(sentence)
			default:
				p.backend.Open()
			}
		})
	})
}

// inSteps returns a progress callback that shows every fifth per cent. Without a graphics card, painting each report
// would take longer than the job.
func inSteps(show func(percent int)) func(done, total int) {
	const step = 5
	shown := -1
	return func(done, total int) {
		if total <= 0 {
			return
		}
		if percent := 100 * done / total / step * step; percent != shown {
			shown = percent
			show(percent)
		}
	}
}

// showNotice shows a notice and its actions before the shell opens.
func (p *page) showNotice(heading, sentence string, acts ...fyne.CanvasObject) {
	parts := append([]fyne.CanvasObject{xwidget.NewTitle(heading), xwidget.NewInsetText(sentence)}, acts...)
	p.end("Open Settle", p.backend.Open, parts...)
}

func (p *page) failed(err error) {
	p.end("Back to the start", p.again, xwidget.NewTitle("There is a problem"), xwidget.NewBanner(xwidget.BannerError, "", core.Sentence(err)))
}

// end shows parts above a focused button that continues.
func (p *page) end(verb string, do func(), parts ...fyne.CanvasObject) {
	on := xwidget.NewButton(xwidget.Primary, verb, do)
	p.put(640, append(parts, xwidget.Row(0, on))...)
	p.window.Canvas().Focus(on)
}
