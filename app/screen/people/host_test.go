package people_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

func TestAHostsNameOpensTheirPage(t *testing.T) {
	s := smallscheme.New(t)
	hana := s.Join("Hana Host", "RA2", core.RoleHost)
	s.Do(s.Founder, diary.Add{About: hana.Person, Text: "Phoned about the rent"})
	d := open(s, s.Founder, tabNamed("people"))
	activate(t, d, "Hana Host")
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PagePeople, hana.Person)})

	d = open(s, s.Founder, d.Routes[0])
	uitest.Wants(t, uitest.Unfold(d.Page()), "Not approved", "Nobody is staying or expected.", "Payee reference", "Add a note", "wrote a note: “Phoned about the rent”")
	uitest.Press(t, d, "Details and checks")
	expect.Len(t, d.Sheets, 1)
	uitest.Wants(t, d.Sheets[0].Content, "Change roles")
	uitest.Lacks(t, d.Page(), "Save income statement") // she uses Settle, so only she may see her income

	nora := s.Member("Nora Host")
	room := s.Room(nora)
	d = open(s, s.Founder, ui.ToID(ui.PagePeople, nora))
	uitest.Wants(t, d.Page(), "Save income statement")
	uitest.Press(t, d, "Block nights")
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageMyRooms, room)})
}
