package people_test

import (
	"context"
	"slices"
	"testing"

	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/people"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/internal/feature/hostpage"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
)

type incomes interface {
	HostYears(context.Context, m.ID) ([]m.HostYear, error)
	Homes(context.Context) ([]m.HomeRow, error)
}

func TestAHostsNameOpensTheirPage(t *testing.T) {
	d := uitest.New(t)
	w := storetest.World{T: t, Now: d.Now()}
	founding := setup.Founding{System: "Trial", Person: "Ann Price", Org: "RA2", Roles: m.RoleCoordinator | m.RoleRegistrar, Rehearsal: true}
	ann := w.Add(setup.Found(t.Context(), t.TempDir(), d.Reference(), founding, w.Options()))
	hana := w.Invite(ann, m.InvitePerson{Name: "Hana Host", Org: "RA2", Roles: m.RoleHost})
	w.Do(ann, diary.Add{About: hana.Person, Text: "Phoned about the rent"})
	members, err := ann.Members(t.Context())
	expect.NoError(t, err)
	data := struct {
		*fake
		hostpage.Source
		incomes
	}{&fake{members: members}, ann, ann}
	d.Person.Roles = founding.Roles

	d.Put(people.New(d, data, ui.To(ui.PagePeople).Set("text", "Hana")))
	find[*xwidget.Grid](t, d.Page()).OnActivated(0)
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PagePeople, hana.Person)})

	d.Put(people.New(d, data, d.Routes[0]))
	uitest.Wants(t, uitest.Unfold(d.Page()), "Not approved", "Nobody is staying or expected.", "Payee reference", "Add a note", "wrote a note: “Phoned about the rent”")
	uitest.Press(t, d, "Details and checks")
	expect.Len(t, d.Sheets, 1)
	uitest.Wants(t, d.Sheets[0].Content, "Change roles")
	uitest.Lacks(t, d.Page(), "Save income statement") // she uses Settle, so only she may see her income

	w.Do(ann, m.ImportPerson{Name: "Nora Host", Org: "RA2", Roles: m.RoleHost})
	members, err = ann.Members(t.Context())
	expect.NoError(t, err)
	nora := members[slices.IndexFunc(members, func(r m.MemberRow) bool { return r.Name == "Nora Host" })].Person.ID
	facts := m.RoomFacts{Outcode: "GU2", Area: "Guildford"}
	room := w.Do(ann, m.ListRoom{Facts: facts, Words: m.RoomWords{Title: "Loft"}, For: nora}).Began[0]
	d.Put(people.New(d, data, ui.ToID(ui.PagePeople, nora)))
	uitest.Wants(t, d.Page(), "Save income statement")
	uitest.Press(t, d, "Block nights")
	expect.Equal(t, d.Routes[1], ui.ToID(ui.PageMyRooms, room))
}
