package listroom_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func TestALeadListsARoomForAColleague(t *testing.T) {
	s := smallscheme.New(t)
	nora := s.Member("Nora Field")
	lead := member{s, s.Join("Tom Price", "RA2", core.RoleLead)}
	d, _ := lead.open(ui.To(ui.PageListRoom).SetID("for", nora))

	fillOffer(t, d)
	unfold(d)
	byItself(t, d) // a later command, which must name the right room
	fillSafety(t, d)
	uitest.Press(t, d, "Add room")

	expect.Len(t, d.Routes, 1, uitest.Said(d.Page()))
	room, home := lead.saved(d.Routes[0].ID), lead.homes()[0]
	expect.Equal(t, room.Facts.Home, home.Home)
	expect.Equal(t, []core.ID{room.Owner, home.Owner, room.Facts.Host}, []core.ID{nora, nora, {}})
	expect.Equal(t, room.Instant.On, true)
	expect.Equal(t, room.Facts.Guards, core.AllGuards)
}

func TestACoordinatorAddsAHostAndRoomInOneForm(t *testing.T) {
	coordinator := newCoordinator(t)
	add := func(name, email string) *uitest.Desk {
		d, _ := coordinator.open(ui.AddRoom())
		fill(t, d, "Host’s full name", name)
		fill(t, d, "Phone", "07700 900101")
		fill(t, d, "Email", email)
		check(t, d, "Approve this host")
		fillOffer(t, d)
		uitest.Press(t, d, "Add host and room")
		return d
	}
	d := add("Nora Field", "nora@example.org")
	expect.Len(t, d.Routes, 1, uitest.Said(d.Page()))
	room := coordinator.saved(d.Routes[0].ID)
	expect.Equal(t, room.State, core.RoomLive)
	expect.Equal(t, room.Facts.Lacks(), core.RoomLacks{SafetyDates: true})
	approval, err := safety.Read(t.Context(), coordinator.at.Store, safety.ApprovalOf, room.Owner)
	expect.NoError(t, err)
	expect.Equal(t, approval.State, safety.Approved)

	uitest.Wants(t, add("Nora Field", "").Page(), "Nora Field is already in Settle")
	uitest.Wants(t, add("Ben Cole", "nora@example.org").Page(), "belongs to Nora Field")
	d = add("nora field", "Nora@example.org")
	expect.Equal(t, coordinator.saved(d.Routes[0].ID).Owner, room.Owner)
}

func TestAnOrganisationsRoomTakesNoneOfTheUsersOwnDetails(t *testing.T) {
	coordinator := newCoordinator(t)
	coordinator.Do(coordinator.at, amend.SetContact{Phone: new("07700 900555")})
	d := coordinator.newForm()
	fillOffer(t, d)
	fill(t, d, "Whose room", "university")
	expect.Equal(t, field(t, d, "Phone").Control.(*xwidget.TextField).Text(), "")
	fill(t, d, "Title", "Larch House, room 12")
	uitest.Press(t, d, "Add room")
	facts := coordinator.saved(d.Routes[0].ID).Facts
	expect.Equal(t, facts.Supply, core.SupplyUniversity)
	expect.Equal(t, facts.Household.Adults, 0)
}

func TestTheNextHostStartsWithAnEmptyForm(t *testing.T) {
	d, _ := newCoordinator(t).open(ui.AddRoom())
	fill(t, d, "Host’s full name", "Nora Field")
	fill(t, d, "Email", "Nora Field <nora@example.org>")
	check(t, d, "Approve this host")
	fillOffer(t, d)
	uitest.Press(t, d, "Save and add another")
	expect.Len(t, d.Routes, 0)
	expect.Equal(t, field(t, d, "Host’s full name").Control.(*xwidget.TextField).Text(), "")
	expect.Equal(t, field(t, d, "Approve this host").Control.(*xwidget.CheckBox).Checked, false)
}
