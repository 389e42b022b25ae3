package directoryscreen_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/directoryscreen"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
)

func field(in fyne.CanvasObject, n int) *xwidget.TextField {
	return uitest.All[*xwidget.TextField](in)[n]
}

func TestAVolunteerSearchesWithoutLeavingATrace(t *testing.T) {
	s := smallscheme.New(t)
	volunteer := s.Join("Vik Volunteer", "RA2", core.RoleVolunteer)
	d := s.Desk(volunteer)
	d.Put(directoryscreen.New(d, volunteer.Store, ui.To(ui.PageDirectory)))
	uitest.Lacks(t, d.Page(), "Add an entry")
	field(d.Page(), 0).SetText("samaritan")
	field(d.Page(), 0).OnChanged("samaritan")
	uitest.All[*xwidget.Grid](d.Page())[0].OnActivated(0)
	uitest.Wants(t, d.Sheets[0].Content, "116 123", "Contact these services directly", "Source: samaritans.org")
	uitest.Lacks(t, d.Sheets[0].Content, "Remove")
	expect.Equal(t, len(d.Noted)+len(d.Done)+len(d.Prefs), 0)
}

func TestTheFormStaysOpenUntilTheEntryIsSaved(t *testing.T) {
	s := smallscheme.New(t)
	d := s.Desk(s.Founder)
	d.Put(directoryscreen.New(d, s.Founder.Store, ui.To(ui.PageDirectory)))
	uitest.Press(t, d, "Add an entry")
	form, save := d.Dialogs[0].Content, d.Dialogs[0].Verbs[1].Do
	field(form, 0).SetText("Staff choir")
	expect.Equal(t, save() || d.Dialogs[0].Closed, false)
	uitest.Wants(t, form, "Select a category.")
	uitest.All[*xwidget.Select](form)[0].SetValue("network")
	save()
	expect.Equal(t, d.Dialogs[0].Closed, true)
	expect.Equal(t, d.Done[1].(directory.Save).Item.Details, directory.Details{Name: "Staff choir", Category: directory.Network})

	d.Put(directoryscreen.New(d, s.Founder.Store, ui.To(ui.PageDirectory)))
	field(d.Page(), 0).SetText("choir")
	field(d.Page(), 0).OnChanged("choir")
	expect.Equal(t, uitest.All[*xwidget.Grid](d.Page())[0].Cells(0)[0].Text, "Staff choir")
}
