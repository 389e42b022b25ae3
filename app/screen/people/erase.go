package people

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/query"
)

// rights returns the buttons that answer a member's request for their data, as far as the user may.
func (s *screen) rights(r query.MemberRow, d *drawer) *fyne.Container {
	acts := xwidget.Flow(look.Space8)
	if r.This || s.desk.Me().Speaks(r.Person.Org) {
		label := "Save a copy of their data"
		if r.This {
			label = "Save a copy of my data"
		}
		d.addRare(acts, xwidget.Quiet, label, func() { ui.SaveMemberHeld(s.desk, s.data, label, r.Person.ID) })
	}
	if r.This || s.coordinates() {
		d.addRare(acts, xwidget.Quiet, "Erase personal details", func() { ui.EraseMember(s.desk, r.Person.ID, nameOf(r), r.This) })
	}
	return acts
}
