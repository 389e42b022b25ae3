package home_test

import (
	"strings"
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
		marketplace.RoleCoordinator: true, marketplace.RoleRegistrar: true, marketplace.RoleGuardian: true,
	} {
		for verb, to := range []ui.Route{ui.OfferOwnRoom(), ui.To(ui.PageOffer)} {
			desk := uitest.New(t)
			desk.Person.Roles = roles
			desk.Put(home.New(desk, &data{Store: empty.Store}, ui.To(ui.PageHome)))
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

func TestALeadAddsARoomOrOffersHelpFromHome(t *testing.T) {
	desk := uitest.New(t)
	desk.Person.Roles = marketplace.RoleLead
	desk.Put(home.New(desk, &data{Store: empty.Store}, ui.To(ui.PageHome)))
	uitest.Press(t, desk, "Add a room")
	uitest.Press(t, desk, "Offer help")
	expect.Equal(t, desk.Routes, []ui.Route{ui.AddRoom(), ui.To(ui.PageOffer)})
}

func TestOnlyALeadsTaskIsShortAndHasOneButton(t *testing.T) {
	task := marketplace.Task{Kind: marketplace.TaskPlaceArrival, Title: "A long title", Detail: "Long words", Short: marketplace.Short{Title: "Brief", Detail: "Few"}}
	task.MendedBy([]marketplace.Way{{Label: "First way"}, {Label: "Second way"}})
	for roles, want := range map[marketplace.Roles][]string{
		marketplace.RoleLead: {"Brief", "Few", "First way", "More"},
		marketplace.RoleHost: {"A long title", "Long words", "First way", "Second way"},
	} {
		desk := uitest.New(t)
		desk.Person.Roles = roles
		desk.Put(home.New(desk, &agenda{data: data{Store: empty.Store}, summary: today.Summary{First: []marketplace.Task{task}}}, ui.To(ui.PageHome)))
		expect.Contains(t, uitest.Painted(desk.Page()), strings.Join(want, " "), roles)
		uitest.Wants(t, desk.Page(), "Second way")
	}
}

func TestTheGreenButtonIsTheNextStepOfSettingUp(t *testing.T) {
	desk := uitest.New(t)
	desk.Person.Roles = marketplace.RoleLead
	steps := []marketplace.Task{{Kind: today.StepScheme}, {Kind: today.StepArrivals}}
	desk.Put(home.New(desk, &agenda{data: data{Store: empty.Store}, summary: today.Summary{FirstSteps: steps}}, ui.To(ui.PageHome)))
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
	desk.Put(home.New(desk, &agenda{data: data{Store: empty.Store}, summary: summary}, ui.To(ui.PageHome)))
	uitest.Wants(t, desk.Page(), urgent.Detail, later.Detail, later.Also)
}
