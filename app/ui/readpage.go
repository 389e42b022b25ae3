package ui

import "settle.example/settle/app/xwidget"

// ReadPage lists the page's text, without the menu.
func (s *Shell) ReadPage() {
	screen, varies := s.screen.(interface{ Confidential() bool })
	xwidget.ReadPage(s.over.canvas(), s.page, s.current.confidential() || varies && screen.Confidential())
}

// confidential reports whether a page can show a concern, a safeguarding record or a guest's private steps and needs.
func (r Route) confidential() bool {
	switch r.Page {
	case PageSpeakUp, PageIncident, PageArrival, PageCompare, PageCohort, PageMatch:
		return true
	case PagePeople:
		return r.Get("view") == "incidents" || r.Get("view") == "stops" || r.Get("view") == "approvals"
	}
	return false
}
