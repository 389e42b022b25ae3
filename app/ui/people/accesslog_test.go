package people_test

import (
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/people"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

func TestAccessLog(t *testing.T) {
	d := uitest.New(t)
	founding := setup.Founding{System: "Trial", Person: "Ann Price", Org: "RA2", Roles: d.Person.Roles, Rehearsal: true}
	store, err := setup.Found(t.Context(), t.TempDir(), d.Reference(), founding, sqlite.Options{Now: d.Now})
	expect.NoError(t, err)
	t.Cleanup(func() { expect.NoError(t, store.Close()) })
	_, err = store.Do(t.Context(), marketplace.InvitePerson{Name: "Hana Holt", Org: "RA2", Roles: marketplace.RoleHost})
	expect.NoError(t, err)
	data, route := schemeData{fake: &fake{orgs: market().orgs}, Source: store}, ui.To(ui.PagePeople).Set("view", "log")

	d.Put(people.New(d, data, route))
	uitest.Wants(t, d.Page(), "2 events", "Hana Holt", "Set up the system")
	kind := uitest.Find(d.Page(), func(s *xwidget.Select) bool { return s.Placeholder == "All types" })
	kind.SetValue("invitation")
	kind.OnChanged(xwidget.Option{})
	uitest.Lacks(t, d.Page(), "Set up the system")

	d.Pick = filepath.Join(t.TempDir(), "log.csv")
	uitest.Press(t, d, "Export")
	d.Dialogs[0].Verbs[1].Do()
	file, err := os.ReadFile(d.Pick)
	expect.NoError(t, err)
	expect.Contains(t, string(file), "Hana Holt")
	expect.Lacks(t, string(file), "Set up the system")
	expect.Len(t, d.Exports, 1)

	d.Person.Roles = marketplace.RoleLead
	d.Put(people.New(d, data, route))
	uitest.Lacks(t, d.Page(), "Access log", "Set up the system")
}
