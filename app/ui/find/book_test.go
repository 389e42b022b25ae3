package find_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/find"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/fit"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestALeadBooksFromAResult(t *testing.T) {
	d := uitest.New(t)
	data := &fake{
		arrivals: []m.ArrivalRow{{Arrival: id(9), Name: "Ancy Cherian", At: m.InstantOf(d.Time), Nights: 14}},
		rooms: []room{
			{RoomHit: m.RoomHit{Room: id(1), Title: "Attic", Findings: fit.TooSoon, NoticeDays: 2}},
			{RoomHit: m.RoomHit{Room: id(2), Title: "Box room", Findings: fit.Unapproved}},
			{RoomHit: m.RoomHit{Room: id(4), Title: "Den", Findings: fit.TooSoon | fit.Traceable, NoticeDays: 2}},
			{RoomHit: m.RoomHit{Room: id(3), Title: "Cabin", LeadAnswers: true}},
		},
	}
	d.Put(find.New(d, data, ui.To(ui.PageFind).SetID("arrival", id(9))))
	expect.Equal(t, data.searches[0].ShortNotice, true)
	uitest.Wants(t, d.Page(), "Asks for 2 days’ notice: phone first", "Book", "Request", "Phone")

	list := uitest.All[*xwidget.RowList](d.Page())[0].FocusTarget()
	for _, key := range []fyne.KeyName{fyne.KeyHome, fyne.KeyRight, fyne.KeyReturn} {
		list.TypedKey(&fyne.KeyEvent{Name: key})
	}
	expect.Contains(t, list.(fyne.Accessible).AccessibilityLabel(), "Book Cabin")
	expect.Len(t, d.Dialogs, 1)
	expect.Len(t, d.Routes, 0)

	d.Person.Roles, data.rooms[2].Findings = m.RoleHost, 0 // only leads are told that a booking could be traced
	d.Put(find.New(d, data, ui.To(ui.PageFind)))
	uitest.Lacks(t, d.Page(), "Book", "Request")
}
