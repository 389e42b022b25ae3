package find_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// actions returns each result's button, by the room's title.
func (w window) actions() map[string]string {
	all := map[string]string{}
	for _, row := range w.rows() {
		all[row.Title] = row.Action
	}
	return all
}

func TestALeadBooksFromAResult(t *testing.T) {
	s := smallscheme.New(t)
	host := s.Join("Hana Host", "RA2", core.RoleHost)
	s.Room(s.Member("Ruth Adams"), offer("Attic", 90_00, 0), func(c *rooms.ListRoom) { c.Facts.NoticeDays = 2 })
	s.Room(s.Member("Nora Field"), offer("Cabin", 95_00, 0))
	boxRoom := s.Room(host.Person, offer("Box room", 100_00, 0))
	guest := s.Guest("Ancy", 1)

	w := openAt(s, s.Founder, searchFor(guest))
	uitest.Wants(t, w.Page(), "Asks for 2 days’ notice: phone first")
	expect.Equal(t, w.actions(), map[string]string{"Attic": "Book", "Box room": "Request", "Cabin": "Book"})
	w.typeKeys(fyne.KeyHome, fyne.KeyRight, fyne.KeyReturn)
	expect.Contains(t, w.list().FocusTarget().(fyne.Accessible).AccessibilityLabel(), "Book Cabin")
	expect.Len(t, w.Dialogs, 1)
	expect.Equal(t, w.LastDialog().Title, "Phone Nora Field on 07700 900111")
	expect.Len(t, w.Routes, 0)

	expect.Equal(t, openAt(s, host, ui.To(ui.PageFind)).actions(), map[string]string{"Attic": "", "Box room": "", "Cabin": ""})

	s.Book(boxRoom, guest, 1)
	s.Do(s.Founder, safety.StopPlacements{Subject: host.Person})
	expect.Equal(t, openAt(s, s.Founder, searchFor(guest)).actions(), map[string]string{"Attic": "Phone", "Cabin": "Phone"}, "she could be traced")
}
