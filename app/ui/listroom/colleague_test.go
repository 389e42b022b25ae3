package listroom_test

import (
	"context"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listroom"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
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

	fillHome(t, d)
	fillRoom(t, d)
	fill(t, d, "Weekly rent", "100")
	uitest.Press(t, d, "Continue")
	byItself(t, d) // a later command, which must name the right room
	uitest.Press(t, d, "Continue")
	fillSafety(t, d)
	uitest.Press(t, d, "Continue")
	uitest.Press(t, d, "Publish listing")

	expect.Len(t, d.Routes, 1, uitest.Said(d.Page()))
	room, err := lead.View().Room(d.Routes[0].ID)
	expect.NoError(t, err)
	home, err := lead.View().Home(room.Facts.Home)
	expect.NoError(t, err)
	expect.Equal(t, []marketplace.ID{room.Owner, home.Owner, room.Facts.Host}, []marketplace.ID{nora.ID, nora.ID, {}})
	expect.Equal(t, room.Instant.On, true)
}
