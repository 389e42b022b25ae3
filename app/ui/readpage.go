package ui

import (
	"net/url"

	"settle.example/settle/app/internal/launch"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// ReadPage lists the page's text, without the menu.
func (s *Shell) ReadPage() {
	xwidget.ReadPage(s.over.canvas(), s.page, s.copyable() != xwidget.CopyAnything)
}

// copyable decides for both a right click and Read this page.
func (s *Shell) copyable() xwidget.Copyable {
	if screen, varies := s.screen.(interface{ Confidential() bool }); varies && screen.Confidential() {
		return min(s.current.copyable(), xwidget.CopyContacts)
	}
	return s.current.copyable()
}

// copyable protects concerns, safeguarding records and a guest's private steps and needs.
func (r Route) copyable() xwidget.Copyable {
	switch r.Page {
	case PageSpeakUp, PageIncident:
		return xwidget.CopyNothing
	case PageArrival, PageCompare, PageCohort, PageMatch:
		return xwidget.CopyContacts
	case PagePeople:
		if view := r.Get("view"); view == "incidents" || view == "stops" || view == "approvals" {
			return xwidget.CopyNothing
		}
	}
	return xwidget.CopyAnything
}

func (s *Shell) writeEmail(address string) {
	if launch.Link("mailto:"+url.PathEscape(address)) != nil {
		s.Fail(marketplace.Errorf(marketplace.Unavailable, "Your email program could not be opened. Copy the address instead."))
	}
}
