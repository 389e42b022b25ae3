package home_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

func TestEveryMemberCanStartAnOfferFromHome(t *testing.T) {
	s := smallscheme.New(t)
	member := s.Join("Siân Rees", "RA2", core.RoleHost)
	for roles, chooses := range map[core.Roles]bool{
		0: false, core.RoleHost: false, core.RoleVolunteer: false, core.RoleCoordinator: true, core.RoleRegistrar: true, core.RoleGuardian: true,
	} {
		s.Do(s.Founder, members.ChangeRoles{Person: member.Person, Org: "RA2", Roles: roles})
		w := open(s, member)
		for _, label := range []string{"Offer a room", "Offer help"} {
			if chooses {
				w.press("Offer a room or help")
				uitest.Answer(t, w.Desk, label)
			} else {
				w.press(label)
			}
		}
		expect.Equal(t, w.Routes, []ui.Route{ui.OfferOwnRoom(), ui.To(ui.PageOffer)}, roles)
	}
}

func TestALeadAddsARoomOrOffersHelpFromHome(t *testing.T) {
	w := open(withLead(t))
	expect.Equal(t, w.leadsTo("Add a room"), ui.AddRoom())
	expect.Equal(t, w.leadsTo("Offer help"), ui.To(ui.PageOffer))
}

func TestTheGreenButtonIsTheNextStepOfSettingUp(t *testing.T) {
	s := smallscheme.New(t)
	w := open(s, s.Join("Tom Price", "RA2", core.RoleLead))
	steps := []string{"Import tracker", "Enter scheme details", "Add a host and room", "Add an arrival"}
	for i, want := range append(steps, "Find a room") {
		var green []string
		for _, b := range uitest.All[*xwidget.Button](w.Page()) {
			if b.Kind == xwidget.Primary {
				green = append(green, b.Text)
			}
		}
		expect.Equal(t, green, []string{want})
		if i < len(steps) {
			w.press("Skip")
		}
	}
}
