// Package concerns is the Speak up page: who the guardian is, writing a concern, and the guardian's list.
//
// It must leave no trace on a shared computer. So, unlike other screens, it keeps its state out of the route, has no
// title for the palette, shows no toast, empties the clipboard, and clears itself when nobody is using it.
package concerns

import (
	"context"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup"
)

// Data is what the page reads and writes.
type Data interface {
	speakup.Source
	Words(ctx context.Context, org string) (command.Words, error)
	// LastShared returns the last local entry that another computer has confirmed.
	LastShared(ctx context.Context) core.Ref
}

const clearAfter = 10 * time.Minute

type screen struct {
	desk      ui.Desk
	data      Data
	after     xwidget.After
	stopTimer func()
	root      *fyne.Container
	latest    ui.Latest
	first     func() // shows the first view; nil once the guardians are loaded
	view      *view

	guardians []members.Guardian
	visa      []command.Paragraph // the trust's own promise
	shared    core.Ref
	inbox     *speakup.Inbox // the guardian's; a writer's belongs to its view
}

// view is one state of the page. Replacing it drops its text and keys.
type view struct {
	private bool          // it is cleared after clearAfter
	update  func()        // redraws what depends on stored data; may be nil
	unsaved func() string // the question before leaving; may be nil
	busy    bool
	latest  ui.Latest
}

// New makes the page. The route's show=write, concerns or details chooses the first view.
func New(desk ui.Desk, data Data, r ui.Route, after xwidget.After) ui.Screen {
	s := &screen{desk: desk, data: data, after: after, stopTimer: func() {}, view: &view{}, inbox: speakup.ForGuardian(data)}
	switch r.Get("show") {
	case "write":
		s.first = s.showForm
	case "concerns":
		s.first = s.showList
	case "details":
		s.first = func() {
			s.showStart()
			s.editDetails(desk.Me().Person)
		}
	default:
		s.first = s.showStart
	}
	return s
}

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	s.root = xwidget.Stack()
	s.showView(&view{}, xwidget.NewPageHeader("Speak up", ""), xwidget.NewText(xwidget.Muted, "Loading…"))
	s.load()
	return s.root
}

// Reload implements [ui.Reloader].
func (s *screen) Reload(c core.Change) {
	if c.Members() || slices.Contains(c.Kinds, core.AggregateStatement) || slices.Contains(c.Kinds, core.AggregateLetter) {
		s.load()
	}
}

// Shared updates whether a message has left this computer.
func (s *screen) Shared(ui.Sharing) {
	if s.view.private {
		s.load()
	}
}

// Leave implements [ui.Leaver].
func (s *screen) Leave() string {
	if s.view.unsaved == nil {
		return ""
	}
	return s.view.unsaved()
}

// Closed implements [ui.Closer].
func (s *screen) Closed() {
	s.emptyClipboard()
	s.stopTimer()
	s.view = &view{}
}

// emptyClipboard stops the next person from pasting a concern or a code that was copied.
func (s *screen) emptyClipboard() {
	if s.view.private {
		fyne.CurrentApp().Clipboard().SetContent("")
	}
}

func (s *screen) load() {
	var words command.Words
	var shared core.Ref
	org := s.desk.Me().Org
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) (_ []members.Guardian, err error) {
		if words, err = s.data.Words(ctx, org); err != nil {
			return nil, err
		}
		shared = s.data.LastShared(ctx)
		return s.data.Guardians(ctx)
	}, func(guardians []members.Guardian, err error) {
		if err != nil {
			if s.first != nil { // later, typed text and a code must stay
				s.showView(&view{}, xwidget.NewPageHeader("Speak up", ""), emergency(), ui.Failure(err, s.load))
			}
			return
		}
		s.guardians, s.shared, s.visa = guardians, shared, words.For(org, arrivals.TopicVisa, command.English)
		if first := s.first; first != nil {
			s.first = nil
			first()
			return
		}
		s.updateView()
	})
}

func (s *screen) showView(v *view, header fyne.CanvasObject, parts ...fyne.CanvasObject) {
	if canvas := s.desk.Window().Canvas(); s.onScreen() {
		xwidget.ResetFocus(canvas) // a removed field would still take Ctrl+C
		if s.view.private {
			xwidget.CloseOverlays(canvas)
		}
	}
	if !v.private { // between private views, text that was cut can still be pasted
		s.emptyClipboard()
	}
	s.view = v
	s.root.Objects = []fyne.CanvasObject{xwidget.NewPage(header, xwidget.VBox(look.Space16, parts...))}
	s.restartTimer()
	s.updateView()
}

// onScreen reports whether the window still shows this page.
func (s *screen) onScreen() bool { return contains(s.desk.Window().Content(), s.root) }

func contains(parent, o fyne.CanvasObject) bool {
	c, ok := parent.(*fyne.Container)
	return parent == o || ok && slices.ContainsFunc(c.Objects, func(child fyne.CanvasObject) bool { return contains(child, o) })
}

func (s *screen) updateView() {
	if s.view.update != nil {
		s.view.update()
	}
	s.root.Refresh()
}

func (s *screen) restartTimer() {
	if s.stopTimer(); s.view.private {
		s.stopTimer = s.after(clearAfter, s.finish)
	}
}

// finish drops what is private and goes to Home, so that the next person does not find this page open.
func (s *screen) finish() {
	if s.showStart(); s.onScreen() {
		s.desk.Go(ui.To(ui.PageHome))
	}
}

// submit runs one job of the view at a time. An error appears on the field, whose text stays.
func (s *screen) submit(field *xwidget.Field, job func(context.Context) error, done func()) {
	v := s.view
	if v.busy {
		return
	}
	v.busy = true
	field.SetError("")
	s.restartTimer()
	s.desk.Work().Start(func(ctx context.Context) {
		err := job(ctx)
		s.desk.Work().Deliver(func() {
			switch v.busy = false; {
			case s.view != v:
			case err != nil:
				field.SetError(core.Sentence(err))
				s.root.Refresh()
				field.Focus()
			default:
				done()
			}
		})
	})
}

// messageBox returns a box that never cuts a pasted text short, and the view that asks before its text is lost.
func (s *screen) messageBox(lines int) (*xwidget.TextField, *view) {
	box := xwidget.NewTextArea(lines, 10*members.MaxLetter)
	box.SoftLimit, box.OnChanged = members.MaxLetter, func(string) { s.restartTimer() }
	return box, &view{private: true, unsaved: func() string {
		if box.Text() == "" {
			return ""
		}
		return "Your message has not been sent. If you leave this page, it will be lost."
	}}
}

// leaveButton goes to another view, asking first if something would be lost.
func (s *screen) leaveButton(text string, next func()) fyne.CanvasObject {
	return xwidget.NewButton(xwidget.Secondary, text, func() {
		if question := s.Leave(); question != "" {
			s.desk.Ask(ui.Question{Title: "Leave this page?", Body: question, Verb: "Leave", Keep: "Stay here", Destructive: true}, next)
			return
		}
		next()
	})
}

func paragraph(text string) *xwidget.Text { return xwidget.NewText(xwidget.Body, text) }

func column(parts ...fyne.CanvasObject) *fyne.Container { return xwidget.VBox(look.Space16, parts...) }

func withAside(main, aside fyne.CanvasObject) fyne.CanvasObject {
	return xwidget.MainAside(420, 380, look.Space16, main, aside)
}

func emergency() fyne.CanvasObject {
	return xwidget.NewBanner(xwidget.BannerWarning, "", speakup.Emergency)
}

// Help explains the page.
func (s *screen) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "Who can read a concern", Body: "Your concern can only be read by the guardians you choose and anyone " +
			"who has your code. " + speakup.NotAnonymous},
		{Heading: "What other people could find out", Body: speakup.OthersMayInfer},
		{Heading: "Using a shared computer", Body: noTrace + " Anything you have copied is cleared when you finish."},
		{Heading: "If you lose your code", Body: "You cannot get a new code. The guardian still has your concern, so you " +
			"can phone them or write to them again."},
		{Heading: "For guardians", Body: "Settle does not send you notifications about concerns. Check this page every working day. " +
			"You can choose to see a mark in the menu when a concern is waiting."},
	}
}
