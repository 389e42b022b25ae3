package people_test

import (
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
	}{&fake{members: members}, ann}
	d.Person.Roles = founding.Roles

	d.Put(people.New(d, data, ui.To(ui.PagePeople).Set("text", "Hana")))
	find[*xwidget.Grid](t, d.Page()).OnActivated(0)
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PagePeople, hana.Person)})

	d.Put(people.New(d, data, d.Routes[0]))
	uitest.Wants(t, d.Page(), "Nobody is staying or expected.", "Payee reference", "Add a note", "wrote a note: “Phoned about the rent”")
	uitest.Press(t, d, "Details and checks")
	expect.Len(t, d.Sheets, 1)
	uitest.Wants(t, d.Sheets[0].Content, "Change roles")
}
