package home_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/home"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestEveryMemberCanStartAnOfferFromHome(t *testing.T) {
	for roles, chooses := range map[marketplace.Roles]bool{
		0: false, marketplace.RoleHost: false, marketplace.RoleVolunteer: false,
		marketplace.RoleLead: true, marketplace.RoleCoordinator: true, marketplace.RoleRegistrar: true, marketplace.RoleGuardian: true,
	} {
		for verb, to := range []ui.Route{ui.OfferOwnRoom(), ui.To(ui.PageOffer)} {
			desk := uitest.New(t)
			desk.Person.Roles = roles
			desk.Put(home.New(desk, &data{}, ui.To(ui.PageHome)))
			if chooses {
				uitest.Press(t, desk, "Offer a room or help")
				desk.Dialogs[0].Verbs[verb].Do()
			} else {
				uitest.Press(t, desk, []string{"Offer a room", "Offer help"}[verb])
			}
			expect.Equal(t, desk.Routes, []ui.Route{to}, roles)
		}
	}
}
