package home_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/home"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/today"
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

func TestTheGreenButtonIsTheNextStepOfSettingUp(t *testing.T) {
	desk := uitest.New(t)
	desk.Person.Roles = marketplace.RoleLead
	steps := []marketplace.Task{{Kind: today.StepScheme}, {Kind: today.StepArrivals}}
	desk.Put(home.New(desk, &agenda{summary: today.Summary{FirstSteps: steps}}, ui.To(ui.PageHome)))
	for i, want := range []string{"Enter scheme details", "Add an arrival", "Find a room"} {
		var green []string
		for _, b := range uitest.All[*xwidget.Button](desk.Page()) {
			if b.Kind == xwidget.Primary {
				green = append(green, b.Text)
			}
		}
		expect.Equal(t, green, []string{want})
		if i < len(steps) {
			uitest.Press(t, desk, "Skip")
		}
	}
}

func TestATaskForLaterKeepsItsDetail(t *testing.T) {
	desk := uitest.New(t)
	urgent := marketplace.Task{Kind: marketplace.TaskAnswerChange, Detail: "Urgent detail."}
	later := marketplace.Task{Kind: urgent.Kind, Detail: "Later detail.", Also: "A warning.", Due: marketplace.InstantOf(desk.Now())}
	summary := today.Summary{First: []marketplace.Task{urgent}, Lines: []today.Line{{Kind: later.Kind, Only: &later}}}
	desk.Put(home.New(desk, &agenda{summary: summary}, ui.To(ui.PageHome)))
	uitest.Wants(t, desk.Page(), urgent.Detail, later.Detail, later.Also)
}
