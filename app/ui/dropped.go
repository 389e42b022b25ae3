package ui

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/marketplace/core"
)

// dropped passes dropped files to the page. The shell handles an invitation itself, because no page of a member uses
// one.
func (s *Shell) dropped(files []fyne.URI) {
	defer fault.Recover()
	if len(files) != 1 || files[0].Scheme() != "file" || s.o.Invitation == nil {
		s.forwardFiles(files)
		return
	}
	Load(s.o.Work, &s.dropLoad, func(context.Context) (struct{}, error) { return struct{}{}, s.o.Invitation(files[0].Path()) },
		func(_ struct{}, err error) {
			if err != nil {
				s.Fail(err)
				return
			}
			s.forwardFiles(files)
		})
}

// forwardFiles passes files to the page, or tells the user which pages accept them.
func (s *Shell) forwardFiles(files []fyne.URI) {
	if d, ok := s.screen.(Dropper); ok {
		d.Dropped(files)
		return
	}
	s.Fail(core.Errorf(core.Invalid, "You cannot drag files onto this page. "+
		"Drag a spreadsheet onto the Arrivals page, saved emails onto the Requests page, or a transfer file onto the Sharing page. "+
		"To add photos, drag them onto the form when you offer a room."))
}
