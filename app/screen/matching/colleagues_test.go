package matching_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

func TestAColleagueIsAddedChangedAndRemoved(t *testing.T) {
	o := newOffice(t)
	o.offer(core.OfferMentor, 1, "Joan Mensah", "Sunil Rao")
	list := ui.To(ui.PageMatch).Set("view", "colleagues")
	o.open(list)
	o.press("Add a colleague")
	o.confirmDialog()
	uitest.Wants(t, last(o.Dialogs).Content, "Enter the colleague’s name")
	enter(last(o.Dialogs).Content, "Given name", "Leela")
	o.confirmDialog()
	o.reload()
	uitest.Lacks(t, o.Page(), "Other role")
	pressFor := func(text string) { // the only colleague
		uitest.All[*xwidget.Grid](o.Page())[0].OnActivated(0)
		uitest.Find(last(o.Sheets).Content, func(b *xwidget.Button) bool { return b.Text == text }).Tapped(nil)
	}
	pressFor("Edit details")
	enter(last(o.Dialogs).Content, "Their manager", "Joan Mensah")
	o.confirmDialog()
	pressFor("Find a mentor")
	o.open(last(o.Routes))
	o.wants("Find a volunteer for Leela", "1. Sunil Rao")
	uitest.Lacks(t, o.Page(), "Joan Mensah", "Landed", "View arrival")
	o.open(list)
	pressFor("Remove")
	o.reload()
	o.wants("No colleagues have been added")
}
