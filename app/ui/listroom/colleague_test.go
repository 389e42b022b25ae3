package listroom_test

import (
	"context"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listroom"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

type withMembers struct {
	*fake
	members []marketplace.MemberRow
}

func (f withMembers) Members(context.Context) ([]marketplace.MemberRow, error) { return f.members, nil }

func (withMembers) Contacts(context.Context) (map[marketplace.ID]marketplace.ContactDetails, error) {
	return nil, nil
}

func TestALeadListsARoomForAColleague(t *testing.T) {
	w := markettest.NewWorld(t)
	added := w.Founder.Do(marketplace.InvitePerson{Name: "Nora Field", Org: "RA2", Roles: marketplace.RoleHost})
	nora := marketplace.Person{ID: marketplace.PersonOf(added.Refs[0]), Org: "RA2", Roles: marketplace.RoleHost}
	lead, d := w.Join("Tom Price", "RA2", marketplace.RoleLead), uitest.New(t)
	d.Person.Roles, d.Time, d.Do = marketplace.RoleLead, w.Now(), lead.Try
	data := withMembers{market(), []marketplace.MemberRow{{Person: nora, Name: "Nora Field"}}}
	d.Put(listroom.New(d, data, ui.To(ui.PageListRoom).Set("for", nora.ID.String())))

	fillOffer(t, d)
	unfold(d)
	byItself(t, d) // a later command, which must name the right room
	fillSafety(t, d)
	uitest.Press(t, d, "Add room")

	expect.Len(t, d.Routes, 1, uitest.Said(d.Page()))
	room, err := lead.View().Room(d.Routes[0].ID)
	expect.NoError(t, err)
	home, err := lead.View().Home(room.Facts.Home)
	expect.NoError(t, err)
	expect.Equal(t, []marketplace.ID{room.Owner, home.Owner, room.Facts.Host}, []marketplace.ID{nora.ID, nora.ID, {}})
	expect.Equal(t, room.Instant.On, true)
	expect.Equal(t, room.Facts.Guards, marketplace.AllGuards)
}

func coordinator(t *testing.T) (*uitest.Desk, *live) {
	d, w := uitest.New(t), markettest.NewWorld(t)
	w.Founder.Do(requireApproval())
	d.Time, d.Do, d.Person.Person = w.Now(), w.Founder.Try, w.Founder.Person
	return d, &live{fake: market(), Device: w.Founder, w: w}
}

func TestACoordinatorAddsAHostAndRoomInOneForm(t *testing.T) {
	d, data := coordinator(t)
	add := func(name, email string) {
		d.Put(listroom.New(d, data, ui.To(ui.PageListRoom).Set("whose", "new")))
		fill(t, d, "Host’s full name", name)
		fill(t, d, "Phone", "07700 900101")
		fill(t, d, "Email", email)
		check(t, d, "Approve this host")
		fillOffer(t, d)
		uitest.Press(t, d, "Add host and room")
	}
	add("Nora Field", "nora@example.org")
	expect.Len(t, d.Routes, 1, uitest.Said(d.Page()))
	room := data.w.Room(d.Routes[0].ID)
	expect.Equal(t, room.State, marketplace.RoomLive)
	expect.Equal(t, room.Facts.Lacks(), marketplace.RoomLacks{SafetyDates: true})
	approval, err := safety.ApprovalOf(data.View(), room.Owner)
	expect.NoError(t, err)
	expect.Equal(t, approval.State, safety.Approved)

	add("Nora Field", "")
	uitest.Wants(t, d.Page(), "Nora Field is already in Settle")
	add("Ben Cole", "nora@example.org")
	uitest.Wants(t, d.Page(), "belongs to Nora Field")
	add("nora field", "Nora@example.org")
	expect.Equal(t, data.w.Room(d.Routes[1].ID).Owner, room.Owner)
}

func TestAnOrganisationsRoomTakesNoneOfTheUsersOwnDetails(t *testing.T) {
	d, data := coordinator(t)
	data.Do(marketplace.SetContact{Phone: new("07700 900555")})
	d.Put(listroom.New(d, data, ui.To(ui.PageListRoom)))
	fillOffer(t, d)
	fill(t, d, "Whose room", "university")
	expect.Equal(t, field(t, d, "Phone").Control.(*xwidget.TextField).Text(), "")
	fill(t, d, "Title", "Larch House, room 12")
	uitest.Press(t, d, "Add room")
	facts := data.w.Room(d.Routes[0].ID).Facts
	expect.Equal(t, facts.Supply, marketplace.SupplyUniversity)
	expect.Equal(t, facts.Household.Adults, 0)
}

func TestTheNextHostStartsWithAnEmptyForm(t *testing.T) {
	d, data := coordinator(t)
	d.Put(listroom.New(d, data, ui.To(ui.PageListRoom).Set("whose", "new")))
	fill(t, d, "Host’s full name", "Nora Field")
	fill(t, d, "Email", "Nora Field <nora@example.org>")
	check(t, d, "Approve this host")
	fillOffer(t, d)
	uitest.Press(t, d, "Save and add another")
	expect.Len(t, d.Routes, 0)
	expect.Equal(t, field(t, d, "Host’s full name").Control.(*xwidget.TextField).Text(), "")
	expect.Equal(t, field(t, d, "Approve this host").Control.(*xwidget.CheckBox).Checked, false)
}
