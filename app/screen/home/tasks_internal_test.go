package home

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

// rowsFor returns a screen that only words the tasks that it is given.
func rowsFor(s *smallscheme.Scheme, on *storetest.Computer) (*screen, *uitest.Desk) {
	s.T.Helper()
	desk := s.Desk(on)
	return &screen{desk: desk}, desk
}

func TestOnlyALeadsTaskIsShortAndHasOneButton(t *testing.T) {
	s := smallscheme.New(t)
	task := command.Task{Kind: command.TaskPlaceArrival, Title: "A long title", Detail: "Long words", Short: command.ShortWords{Title: "Brief", Detail: "Few"}}
	task.MendedBy([]command.Way{{Label: "First way"}, {Label: "Second way"}})
	for on, want := range map[*storetest.Computer]string{
		s.Founder: "Brief Few First way More",
		s.Join("Hana Host", "RA2", core.RoleHost): "A long title Long words First way Second way",
	} {
		rows, desk := rowsFor(s, on)
		desk.Window().SetContent(rows.task(task))
		desk.Window().Resize(fyne.NewSize(1280, 800))
		expect.Contains(t, uitest.Painted(desk.Page()), want)
		uitest.Wants(t, desk.Page(), "Second way")
	}
}

func TestEveryKindHasAButtonThatLeadsSomewhere(t *testing.T) {
	s := smallscheme.New(t)
	rows, desk := rowsFor(s, s.Founder)
	for _, kind := range today.Kinds() {
		if _, inDialog := plannedKinds[kind]; inDialog || kind == today.TaskBeforeSettle {
			continue
		}
		desk.Routes = nil
		uitest.Button(rows.task(command.Task{Kind: kind, Title: "A task"}), today.KindOf(kind).Button).Tapped(nil)
		expect.NotEqual(t, desk.Routes[0].Page, "", kind)
	}
	for _, step := range today.FirstSteps() {
		expect.NotEqual(t, today.KindOf(step).Button, "", step)
		expect.NotEqual(t, stepRoutes[step].Page, "", step)
	}
}

func TestTheTaskAboutGuestsFromBeforeSettleOpensItsForm(t *testing.T) {
	s := smallscheme.New(t)
	s.Do(s.Founder, arrivals.Arrange{Arrival: s.Guest("Ada", -20), Gap: core.GapBed})
	rows, desk := rowsFor(s, s.Founder)
	rows.data = struct {
		*sqlite.Store
		uitest.NoFolder
	}{Store: s.Founder.Store}
	uitest.Button(rows.task(command.Task{Kind: today.TaskBeforeSettle}), "Confirm what was done").Tapped(nil)
	uitest.Wants(t, desk.LastDialog().Content, "Ada Example arrived on 16 December 2026")
}

func TestSafetyTasksOpenTheirTabs(t *testing.T) {
	for kind, want := range map[core.TaskKind]string{
		"renew_approval": "people?show=expiring&view=approvals", "approve": "people?show=waiting&view=approvals", "review_stop": "people?view=stops",
	} {
		expect.Equal(t, taskRoute(command.Task{Kind: kind, About: core.ID{7}}).String(), want)
	}
}
