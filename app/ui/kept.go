package ui

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// How many pages are kept out of sight. The oldest list makes way, but a draft never does.
const listsKept, draftsKept = 3, 3

// Resumer is a Screen that is told when it is shown again, so that a form can refill what the user has not changed.
// A [Closer] is only kept if it is a Resumer too.
type Resumer interface{ Resumed() }

// keptPage is a page that the user has left and may return to. It hears of no changes until then.
type keptPage struct {
	route, opened Route // as it was left, and before the user changed its filters
	screen        Screen
	content       fyne.CanvasObject
	title         string
	restore       func() // the focus and the place in its lists
	dismiss       func() // a draft's reminder
}

// keptPages are oldest first. A draft is a page with unsaved work.
type keptPages struct {
	lists, drafts []*keptPage

	erased     *int // how many people, once that has been read
	erasedLoad Latest
}

// isList reports whether a page only shows stored rows, so that reloading brings it up to date.
func (r Route) isList() bool {
	switch r.Page {
	case PageHome, PageArrivals, PageCallSheet, PageBookings, PageFind, PageMyRooms, PageWelcome, PagePeople, PageDirectory,
		PagePayments, PagePacks, PageNights, PageProgress:
		return r.ID.IsZero()
	case PageMatch:
		return r.Get("view") == "waiting" || r.Get("view") == "colleagues"
	}
	return false
}

// isRecord reports whether a page is about one thing. Some lists take an ID too, and show it in a sheet.
func (r Route) isRecord() bool {
	return !r.ID.IsZero() && r.Page != PageDirectory && r.Page != PageProgress
}

// sameForm reports whether 2 routes would edit the same thing.
func (r Route) sameForm(other Route) bool {
	return r == other || r.isRecord() && r.Page == other.Page && r.ID == other.ID
}

// canKeep reports whether the open page can be kept while another route is shown.
func (s *Shell) canKeep(next Route) bool {
	_, closes := s.screen.(Closer)
	_, resumes := s.screen.(Resumer)
	_, reloads := s.screen.(Reloader)
	switch {
	case closes && !resumes, s.current.Page == PageSpeakUp, s.current.sameForm(next):
		return false
	case s.unsaved() != "":
		return len(s.kept.drafts) < draftsKept || s.kept.draftFor(next) != nil
	}
	return reloads && s.current.isList()
}

// keep sets the open page aside.
func (s *Shell) keep() {
	xwidget.CloseOverlays(s.over.canvas())
	page := &keptPage{
		route: s.current, opened: s.opened, screen: s.screen, content: s.page.Objects[0],
		title: cmp.Or(s.holder.Title(), s.title()), restore: s.holder.Bookmark(s.over.canvas()),
	}
	if page.route.copyable() == xwidget.CopyNothing { // the title is shown over other pages
		page.title = "Confidential page"
	}
	if s.unsaved() == "" {
		lists := slices.DeleteFunc(s.kept.lists, func(old *keptPage) bool { return old.route == page.route })
		lists = append(lists, page)
		s.kept.lists = slices.Delete(lists, 0, max(0, len(lists)-listsKept))
		return
	}
	s.kept.drafts = append(s.kept.drafts, page)
	page.dismiss = s.over.toasts.Add(xwidget.Toast{
		Kind: xwidget.BannerWarning, Message: "You have unsaved work on “" + page.title + "”.",
		Stays: true, Action: "Continue", NoShortcut: true, OnAction: s.goes(page.route),
	})
}

// resume shows a kept page again.
func (s *Shell) resume(page *keptPage) {
	s.kept.remove(page)
	s.vacate(page.route)
	s.opened, s.screen = page.opened, page.screen
	s.present(page.content)
	page.restore()
	if screen, ok := s.screen.(Resumer); ok {
		screen.Resumed()
	}
	if screen, ok := s.screen.(Sharer); ok {
		screen.Shared(s.sharing)
	}
	s.reloadPage(core.Change{})
}

func newest(pages []*keptPage, matches func(*keptPage) bool) *keptPage {
	for _, page := range slices.Backward(pages) {
		if matches(page) {
			return page
		}
	}
	return nil
}

func (k *keptPages) draftFor(r Route) *keptPage {
	return newest(k.drafts, func(page *keptPage) bool { return page.route.sameForm(r) })
}

func (k *keptPages) remove(page *keptPage) {
	same := func(other *keptPage) bool { return other == page }
	k.lists, k.drafts = slices.DeleteFunc(k.lists, same), slices.DeleteFunc(k.drafts, same)
	if page.dismiss != nil {
		page.dismiss()
	}
}

// dropSaved forgets drafts that were still being saved when the user left them.
func (k *keptPages) dropSaved() {
	for _, page := range slices.Clone(k.drafts) {
		if unsavedIn(page.screen) == "" {
			k.remove(page)
		}
	}
}

// unsavedIn returns a page's warning about unsaved work, or "". A page that panics can still be left.
func unsavedIn(screen Screen) (warning string) {
	defer fault.Recover()
	if leaver, ok := screen.(Leaver); ok {
		return leaver.Leave()
	}
	return ""
}

// dropKept forgets every kept page, and says why if work is lost. It names no page, as a title may be an erased name.
func (s *Shell) dropKept(because string) {
	s.kept.dropSaved()
	lost := len(s.kept.drafts)
	for _, page := range slices.Concat(s.kept.lists, s.kept.drafts) {
		s.kept.remove(page)
	}
	if lost > 0 {
		message := "Your unsaved work on " + plural.Count(lost, "other page", "other pages") + " has been discarded, because " + because + "."
		s.over.toasts.Add(xwidget.Toast{Kind: xwidget.BannerWarning, Message: message, Stays: true})
	}
}

// followErasures drops kept pages that may show erased details. A note or letter that is erased costs nobody a draft.
func (s *Shell) followErasures(c core.Change) {
	if slices.Contains(c.Kinds, core.AggregateErasure) {
		s.kept.lists = nil
	}
	Load(s.o.Work, &s.kept.erasedLoad, s.o.Store.PeopleErased, func(erased int, err error) {
		if err != nil {
			return // the page reports a store that cannot be read
		}
		if s.kept.erased != nil && erased > *s.kept.erased {
			s.dropKept("someone’s details were erased")
			s.over.recent = nil
		}
		s.kept.erased = &erased
	})
}
