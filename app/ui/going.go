package ui

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/xwidget"
)

const historyKept = 100

// Go shows another route, or the unsaved work that was left there. It asks first if that would lose any work.
func (s *Shell) Go(r Route) { s.goTo(r, false) }

// goFromMenu returns to the list that an item opened last time. Selecting it again starts afresh. So does Home, whose
// most urgent tasks are at the top.
func (s *Shell) goFromMenu(item Route) {
	list := newest(s.kept.lists, func(page *keptPage) bool { return page.opened == item && s.itemOf(page.route).route == item })
	if list == nil || item.Page == PageHome || s.current.isList() && s.itemOf(s.current).route == item {
		s.Go(item)
		return
	}
	s.goTo(list.route, true)
}

func (s *Shell) goTo(r Route, returning bool) {
	s.leave(r, func() {
		if r != s.current && s.current.Page != PageSpeakUp { // Back must not show the next person that it was opened
			s.history = append(s.history, s.current)
			s.history = slices.Delete(s.history, 0, max(0, len(s.history)-historyKept))
			s.errand.follow(s.current, r, len(s.history))
		}
		s.turnTo(r, returning)
	})
}

// Back shows the page before, as it was left; from the first page it goes home.
func (s *Shell) Back() {
	r := To(PageHome)
	if len(s.history) > 0 {
		r = s.history[len(s.history)-1]
	}
	s.leave(r, func() {
		s.history = s.history[:max(0, len(s.history)-1)]
		if len(s.history) < s.errand.depth {
			s.errand = errand{}
		}
		s.turnTo(r, true)
	})
}

// turnTo keeps the open page if it can, and shows another. Only a user who is returning gets a list as it was left.
func (s *Shell) turnTo(r Route, returning bool) {
	list := newest(s.kept.lists, func(page *keptPage) bool { return returning && page.route == r })
	page := cmp.Or(s.kept.draftFor(r), list)
	if s.canKeep(r) {
		s.keep()
	}
	if page == nil || fault.Catch(func() { s.resume(page) }) != nil {
		s.open(r)
	}
}

// leave asks about any work that going to another route would lose.
func (s *Shell) leave(next Route, then func()) {
	s.kept.dropSaved()
	s.leaveDialogs(func() {
		if s.canKeep(next) {
			then()
			return
		}
		s.askToLeave(s.unsaved(), then)
	})
}

func (s *Shell) leaveDialogs(then func()) {
	if c := s.over.canvas(); xwidget.HasUnsentTyping(c) {
		xwidget.AskToDiscard(c, then)
		return
	}
	then()
}

func (s *Shell) askToLeave(unsaved string, then func()) {
	if unsaved == "" {
		then()
		return
	}
	s.Ask(Question{Title: "Leave this page?", Body: unsaved, Verb: "Leave page", Keep: "Stay on page", Destructive: true}, then)
}

// LeaveDemo hands the window back to its owner. It asks first if any page has unsaved work.
func (s *Shell) LeaveDemo() {
	s.leaveDialogs(func() {
		s.askToLeave(s.allUnsaved(), func() {
			s.over.clear()
			s.releaseInput()
			s.o.LeaveDemo()
		})
	})
}

// Quit runs end, but asks first if a dialog or any page has unsaved work. It reports whether it is asking.
func (s *Shell) Quit(end func()) (asks bool) {
	unsaved := s.allUnsaved()
	if unsaved == "" && xwidget.HasTyping(s.over.canvas()) {
		unsaved = "What you have typed has not been saved."
	}
	if unsaved == "" {
		end()
		return false
	}
	s.Ask(Question{Title: "Close Settle?", Body: unsaved, Verb: "Close Settle", Keep: "Continue editing", Destructive: true}, end)
	return true
}

func (s *Shell) unsaved() string { return unsavedIn(s.screen) }

// allUnsaved returns the warnings of the open page and the kept ones, or "".
func (s *Shell) allUnsaved() string {
	s.kept.dropSaved()
	warnings := []string{s.unsaved()}
	for _, page := range s.kept.drafts {
		warnings = append(warnings, "You will lose your unsaved work on “"+page.title+"”.")
	}
	return strings.TrimSpace(strings.Join(warnings, "\n"))
}
