package ui

import (
	"net/url"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop/launch"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// ReadPage lists the page's text, without the menu.
func (s *Shell) ReadPage() {
	xwidget.ReadPage(s.over.canvas(), s.page, s.copyable() != xwidget.CopyAnything)
}

// copyable decides for both a right click and Read this page.
func (s *Shell) copyable() xwidget.Copyable {
	screen, varies := s.screen.(interface{ Confidential() bool })
	if varies && screen.Confidential() || s.mayShowCall() {
		return min(s.current.copyable(), xwidget.CopyContacts)
	}
	return s.current.copyable()
}

// mayShowCall reports whether a dialog is open on a page that makes bookings. Its warnings can mention incidents.
func (s *Shell) mayShowCall() bool {
	switch s.current.Page {
	case PageFind, PageBookings, PageRoom, PageBooking, PageOffer:
		return slices.ContainsFunc(s.over.canvas().Overlays().List(), func(o fyne.CanvasObject) bool {
			_, isDialog := o.(*xwidget.Dialog)
			return isDialog
		})
	}
	return false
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
		s.Fail(core.Errorf(core.Unavailable, "Your email program could not be opened. Copy the address instead."))
	}
}
