package home_test

import (
	"testing"

	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/home"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
)

func TestHomeLeadsToTheOpenReminders(t *testing.T) {
	d := uitest.New(t)
	w := storetest.World{T: t, Now: d.Now()}
	d.Person.Roles = m.RoleCoordinator | m.RoleRegistrar
	founding := setup.Founding{System: "Trial", Person: "Ann Price", Org: "RA2", Roles: d.Person.Roles, Rehearsal: true}
	ann := w.Add(setup.Found(t.Context(), t.TempDir(), d.Reference(), founding, w.Options()))
	w.Do(ann, diary.Add{About: diary.Nobody, Text: "Order SIM cards", Due: m.DateOf(d.Now()) + 30})

	d.Put(home.New(d, ann, ui.To(ui.PageHome)))
	uitest.Press(t, d, "Reminders")
	d.Put(home.New(d, ann, d.Routes[0]))
	uitest.Wants(t, d.Page(), "Order SIM cards", "Change date")
	uitest.Press(t, d, "Add a general reminder")
	expect.Len(t, d.Dialogs, 1)
}
