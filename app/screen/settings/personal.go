package settings

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
)

// personal is how hosts and volunteers, who have no People page, copy or erase their own details.
func (s *screen) personal() fyne.CanvasObject {
	const save = "Save a copy of my data"
	me := s.desk.Me()
	return xwidget.NewTitledCard("Your personal details", xwidget.VBox(look.Space16,
		xwidget.NewText(xwidget.Body, "You can save a copy of the information that Settle holds about you. "+
			"If you no longer want to host or volunteer, you can erase your details from every computer."),
		xwidget.Flow(look.Space8,
			xwidget.NewButton(xwidget.Secondary, save, func() { ui.SaveMemberHeld(s.desk, s.data, save, me.Person) }),
			xwidget.NewButton(xwidget.Quiet, "Erase personal details", func() { ui.EraseMember(s.desk, me.Person, me.Name, true) }))))
}
