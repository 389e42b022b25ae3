package people_test

import (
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

// storeData is the page's data from a real store.
type storeData struct {
	*sqlite.Store
	uninviting
}

type uninviting struct{ people.Data }

func TestALeadsWorkIsHandedOverFromTheirSheet(t *testing.T) {
	d, ctx := uitest.New(t), t.Context()
	founding := setup.Founding{System: "Trial", Person: "Ann Price", Org: "RA2", Roles: marketplace.RoleCoordinator, Rehearsal: true}
	s, err := setup.Found(ctx, t.TempDir(), d.Reference(), founding, sqlite.Options{Now: d.Now})
	expect.NoError(t, err)
	defer s.Close()
	d.Do = func(c marketplace.Command) (marketplace.Receipt, error) { return s.Do(ctx, c) }
	do := func(c marketplace.Command) marketplace.Receipt {
		receipt, err := d.Do(c)
		expect.NoError(t, err)
		return receipt
	}
	lead := func(name string) marketplace.ID {
		return marketplace.PersonOf(do(marketplace.InvitePerson{Name: name, Org: "RA2", Roles: marketplace.RoleLead}).Refs[0])
	}
	bob, sue := lead("Bob Okafor"), lead("Sue Marsh")
	guest := do(marketplace.RecordArrival{
		Facts:    marketplace.ArrivalFacts{Org: "RA2", Group: "nurse", At: marketplace.InstantOf(d.Now().AddDate(0, 1, 0)), Nights: 28},
		Personal: marketplace.Personal{Given: "Anju"},
	}).Began[0]
	do(marketplace.NameTeam{Arrival: guest, Person: bob})
	d.Person, err = s.Me(ctx)
	expect.NoError(t, err)
	d.Put(people.New(d, storeData{Store: s}, ui.To(ui.PagePeople)))

	tap(t, sheetNamed(t, d, "Bob Okafor"), "This person has left")
	say(d)
	uitest.Wants(t, lastDialog(d).Content, "Choose who will take over from Bob Okafor")
	find[*xwidget.Select](t, lastDialog(d).Content).SetValue(sue.String())
	say(d)
	uitest.Wants(t, lastDialog(d).Content, "Sue Marsh will be responsible for 1 arrival", "Settle has no phone number for Sue Marsh")
	say(d)
	journey, err := s.Journey(ctx, guest)
	expect.NoError(t, err)
	expect.Equal(t, journey.Team[marketplace.TeamLead].Person, sue)
}
