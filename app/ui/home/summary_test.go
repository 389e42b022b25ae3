package home_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/asplanned"
	"settle.example/settle/app/internal/plannedform"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/home"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/roster"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/today"
)

// agenda answers like the store, with 45 people who need a bed.
type agenda struct {
	data
	summary today.Summary
	trusts  []today.Trust
}

func (d *agenda) Agenda(_ context.Context, q today.Query) (today.Agenda, error) {
	a := today.Agenda{Summary: d.summary, Trusts: d.trusts, Today: marketplace.Today{TotalTasks: 45}}
	for i := q.Offset; i < min(q.Offset+q.Limit, a.TotalTasks); i++ {
		a.Tasks = append(a.Tasks, marketplace.Task{Kind: q.Kind, Title: fmt.Sprintf("Guest %d needs a bed", i+1)})
	}
	return a, nil
}

func (d *agenda) Home(ctx context.Context, q today.Query) (roster.Home, error) {
	return homeOf(d.Agenda(ctx, q))
}

func TestALineLeadsToTheLastTaskOfItsKind(t *testing.T) {
	desk := uitest.New(t)
	d := &agenda{data: data{Store: empty.Store}, summary: today.Summary{Lines: []today.Line{{Kind: marketplace.TaskPlaceArrival, Title: "45 people need a bed", Button: "Find beds"}}}}
	desk.Put(home.New(desk, d, ui.To(ui.PageHome)))
	for i, button := range []string{"Find beds", "Next page", "Next page"} {
		uitest.Press(t, desk, button)
		desk.Put(home.New(desk, d, desk.Routes[i]))
	}
	uitest.Wants(t, desk.Page(), "Guest 41 needs", "Guest 45 needs", "Previous page")
	uitest.Lacks(t, desk.Page(), "Guest 40 needs", "Next page")
}

func TestEveryKindHasAButtonThatLeadsSomewhere(t *testing.T) {
	desk := uitest.New(t)
	inDialog := map[marketplace.TaskKind]asplanned.Kind{marketplace.TaskMarkArrived: asplanned.Arrival, marketplace.TaskMarkLeft: asplanned.Departure}
	for _, kind := range append(today.Kinds(), today.FirstSteps()[1:]...) {
		summary := today.Summary{First: []marketplace.Task{{Kind: kind, Title: "A task"}}}
		if slices.Contains(today.FirstSteps(), kind) {
			summary = today.Summary{FirstSteps: summary.First}
		}
		desk.Put(home.New(desk, &agenda{data: data{Store: empty.Store}, summary: summary}, ui.To(ui.PageHome)))
		if planned, ok := inDialog[kind]; ok {
			uitest.Wants(t, desk.Page(), plannedform.Label(planned))
			continue
		}
		desk.Routes = nil
		uitest.Press(t, desk, today.KindOf(kind).Button)
		if desk.Routes[0].Page == "" {
			t.Errorf("%s has no page", kind)
		}
	}
}

func TestFirstStepsReplaceTheZerosUntilDoneOrSkipped(t *testing.T) {
	desk := uitest.New(t)
	d := &agenda{data: data{Store: empty.Store}, summary: today.Summary{FirstSteps: []marketplace.Task{
		{Kind: today.StepCap, Title: "Check the rent cap"}, {Kind: today.StepRooms, Title: "Add your rooms"},
	}}}
	desk.Put(home.New(desk, d, ui.To(ui.PageHome)))
	expect.Equal(t, len(uitest.All[*xwidget.StatTile](desk.Page())), 0)
	uitest.Press(t, desk, "View rent cap")
	desk.Put(home.New(desk, d, ui.To(ui.PageHome)))
	uitest.Lacks(t, desk.Page(), "Check the rent cap")
	uitest.Press(t, desk, "Skip")
	uitest.Wants(t, desk.Page(), "You have no tasks today")
}

func TestArrivalsThatDoNotFitAreCounted(t *testing.T) {
	desk := uitest.New(t)
	desk.Put(home.New(desk, &agenda{data: data{Store: empty.Store}, summary: today.Summary{Arriving: 9, ArrivingShown: 4}}, ui.To(ui.PageHome)))
	uitest.Wants(t, desk.Page(), "9 people are arriving today or tonight")
}

func TestAHostDoesNotSeeALeadsFigures(t *testing.T) {
	desk := uitest.New(t)
	desk.Person.Roles = marketplace.RoleHost
	desk.Put(home.New(desk, &agenda{data: data{Store: empty.Store}}, ui.To(ui.PageHome)))
	expect.Equal(t, len(uitest.All[*xwidget.StatTile](desk.Page())), 1)
}

func TestNoTasksDoesNotMeanNoConcerns(t *testing.T) {
	desk := uitest.New(t)
	desk.Person.Roles = marketplace.RoleGuardian
	desk.Put(home.New(desk, &agenda{data: data{Store: empty.Store}}, ui.To(ui.PageHome)))
	uitest.Wants(t, desk.Page(), "Concerns that colleagues raise never appear on the Home page")
	uitest.Press(t, desk, "Check for concerns")
	expect.Equal(t, desk.Routes, []ui.Route{ui.To(ui.PageSpeakUp).Set("show", "concerns")})
}

func TestACoordinatorWhoIsAGuardianHasReminders(t *testing.T) {
	desk := uitest.New(t)
	desk.Person.Roles = marketplace.RoleGuardian | marketplace.RoleCoordinator
	desk.Put(home.New(desk, &agenda{data: data{Store: empty.Store}}, ui.To(ui.PageHome)))
	uitest.Wants(t, desk.Page(), "Reminders", "Check for concerns")
}

func TestAVolunteerIsLedToTheirOwnPage(t *testing.T) {
	for _, kind := range []marketplace.TaskKind{marketplace.TaskAnswerPairing, marketplace.TaskFinishPairing} {
		desk := uitest.New(t)
		desk.Person.Roles = marketplace.RoleVolunteer
		d := &agenda{data: data{Store: empty.Store}, summary: today.Summary{Lines: []today.Line{{Kind: kind, Title: "2 requests", Button: "View requests"}}}}
		desk.Put(home.New(desk, d, ui.To(ui.PageHome)))
		uitest.Lacks(t, desk.Page(), "Staying now")
		uitest.Press(t, desk, "View requests")
		expect.Equal(t, desk.Routes, []ui.Route{ui.To(ui.PageWelcome).Set("view", "mine")})
	}
}

func TestAReadOnlyComputerSaysSo(t *testing.T) {
	desk := uitest.New(t)
	desk.Put(home.New(desk, &agenda{data: data{Store: empty.Store}}, ui.To(ui.PageHome)))
	uitest.Lacks(t, desk.Page(), "You cannot make changes")
	desk.Person = marketplace.Me{}
	desk.Put(home.New(desk, &agenda{data: data{Store: empty.Store}}, ui.To(ui.PageHome)))
	uitest.Wants(t, desk.Page(), "You cannot make changes")
}

func TestAnIncidentIsAboveEverythingElse(t *testing.T) {
	desk := uitest.New(t)
	summary := today.Summary{Arriving: 3, First: []marketplace.Task{
		{Kind: "see_incident", About: marketplace.ID{7}, Title: "Safety incident about Hana Host needs an owner"},
		{Kind: marketplace.TaskPlaceArrival, Title: "Grace needs a bed"},
	}}
	desk.Put(home.New(desk, &agenda{data: data{Store: empty.Store}, summary: summary}, ui.To(ui.PageHome)))
	_, after, _ := strings.Cut(uitest.Painted(desk.Page()), "Safety incident")
	if !strings.Contains(after, today.ArrivingHeadline(3)) || !strings.Contains(after, "Grace") || strings.Contains(after, "Safety incident") {
		t.Errorf("after the incident comes %q", after)
	}
	uitest.Press(t, desk, "View incident")
	expect.Equal(t, desk.Routes, []ui.Route{ui.ToID(ui.PageIncident, marketplace.ID{7})})
}

func TestSafetyTasksOpenTheirTabs(t *testing.T) {
	for kind, want := range map[marketplace.TaskKind]string{
		"renew_approval": "people?show=expiring&view=approvals", "approve": "people?show=waiting&view=approvals",
		"review_stop": "people?view=stops",
	} {
		desk := uitest.New(t)
		summary := today.Summary{First: []marketplace.Task{{Kind: kind, About: marketplace.ID{7}, Title: "A task"}}}
		desk.Put(home.New(desk, &agenda{data: data{Store: empty.Store}, summary: summary}, ui.To(ui.PageHome)))
		uitest.Press(t, desk, today.KindOf(kind).Button)
		expect.Equal(t, desk.Routes[0].String(), want)
	}
}

func TestTheLineOfMissingBedsGoesBetweenSafetyAndOtherTasks(t *testing.T) {
	desk, want := uitest.New(t), []string{"Move Ada", "2 people need a bed", "Cy arrives today"}
	desk.Put(home.New(desk, &agenda{data: data{Store: empty.Store}, summary: today.Summary{
		First: []marketplace.Task{{Kind: "move_guest", Title: want[0]}, {Kind: "arrives_today", Title: want[2]}}, BelowBeds: 1,
		Lines: []today.Line{{Kind: marketplace.TaskPlaceArrival, Title: want[1], Button: "Find beds", NoBed: true, Urgent: true}},
	}}, ui.To(ui.PageHome)))
	var got []string
	uitest.Walk(desk.Page(), func(o fyne.CanvasObject) {
		if text, ok := o.(*xwidget.Text); ok && slices.Contains(want, text.Content) {
			got = append(got, text.Content)
		}
	})
	expect.Equal(t, got, want)
}

func TestHelpCoversOnlyTheReadersJob(t *testing.T) {
	for roles, want := range map[marketplace.Roles][]string{
		marketplace.RoleGuardian:  {"Today", "Your other tasks", "Concerns", "Keyboard"},
		marketplace.RoleVolunteer: {"Today", "Your other tasks", "Coming up", "Keyboard"},
		marketplace.RoleHost:      {"Today", "Your other tasks", "Coming up", "Double bookings", "Late answers", "Keyboard"},
	} {
		desk := uitest.New(t)
		desk.Person.Roles = roles
		var headings []string
		for _, section := range home.New(desk, &agenda{data: data{Store: empty.Store}}, ui.To(ui.PageHome)).(ui.Helper).Help() {
			headings = append(headings, section.Heading)
		}
		expect.Equal(t, headings, want)
	}
}

func TestATrustsLineOpensWhatItCounts(t *testing.T) {
	desk := uitest.New(t)
	desk.Put(home.New(desk, &agenda{
		data:    data{Store: empty.Store},
		summary: today.Summary{Lines: []today.Line{{Kind: marketplace.TaskPlaceArrival, Button: "Find beds"}}},
		trusts:  []today.Trust{{Org: "RXX", Tasks: 2, Steps: true}},
	}, ui.To(ui.PageHome)))
	uitest.Lacks(t, desk.Page(), "View tasks")
	uitest.Unfold(desk.Page())
	for i, x := range [][3]string{{"Find beds", "own", "yes"}, {"View tasks", "trust", "RXX"}, {"View arrivals", "show", "gaps"}} {
		uitest.Press(t, desk, x[0])
		expect.Equal(t, desk.Routes[i].Get(x[1]), x[2])
	}
}

func TestAnOfferedRoomIsAboveTheFirstSteps(t *testing.T) {
	desk := uitest.New(t)
	desk.Put(home.New(desk, &agenda{data: data{Store: empty.Store}, summary: today.Summary{
		Lines:      []today.Line{{Kind: "see_offered_room", Title: "2 rooms have been offered", Button: "View approvals"}},
		FirstSteps: []marketplace.Task{{Kind: today.StepCap}},
	}}, ui.To(ui.PageHome)))
	above, _, hasSteps := strings.Cut(uitest.Said(desk.Page()), "Get started")
	expect.Equal(t, hasSteps, true)
	expect.Contains(t, above, "2 rooms have been offered")
}

func TestGuestsWhoseArrivalIsNotRecordedAreAboveTheFirstSteps(t *testing.T) {
	desk := uitest.New(t)
	d := &scheme{agenda: agenda{data: data{Store: empty.Store}}, home: roster.Home{UnrecordedGuests: 3}}
	d.home.Summary = today.Summary{
		Lines:      []today.Line{{Kind: marketplace.TaskJourneySteps, Title: today.UnheardHeadline(3), Button: "View list", Unheard: true}},
		FirstSteps: []marketplace.Task{{Kind: today.StepCap}},
	}
	desk.Put(home.New(desk, d, ui.To(ui.PageHome)))
	above, _, hasSteps := strings.Cut(uitest.Said(desk.Page()), "Get started")
	expect.Equal(t, hasSteps, true)
	expect.Contains(t, above, "Nobody has heard from 3 guests")
}

func TestRemindersGoWhenDismissed(t *testing.T) {
	for kind, button := range map[marketplace.TaskKind]string{today.TaskNewerRents: "Dismiss", "review_law": "Hide for this tax year"} {
		desk := uitest.New(t)
		line := today.Line{Kind: kind, Only: &marketplace.Task{Kind: kind}}
		desk.Put(home.New(desk, &agenda{data: data{Store: empty.Store}, summary: today.Summary{Lines: []today.Line{line}}}, ui.To(ui.PageHome)))
		uitest.Press(t, desk, button)
		uitest.Wants(t, desk.Page(), "You have no tasks today")
	}
}

func TestAGuardianIsNeverToldThatThereIsNothingToDo(t *testing.T) {
	desk := uitest.New(t)
	desk.Person.Roles = marketplace.RoleGuardian
	desk.Put(home.New(desk, &agenda{data: data{Store: empty.Store}}, ui.To(ui.PageHome)))
	uitest.Wants(t, desk.Page(), "Check Speak up for concerns")
	expect.Lacks(t, uitest.Said(desk.Page()), "no tasks")
}
