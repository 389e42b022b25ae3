package home

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/smallscheme"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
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
	task := m.Task{Kind: m.TaskPlaceArrival, Title: "A long title", Detail: "Long words", Short: m.Short{Title: "Brief", Detail: "Few"}}
	task.MendedBy([]m.Way{{Label: "First way"}, {Label: "Second way"}})
	for on, want := range map[*storetest.Computer]string{
		s.Founder:                              "Brief Few First way More",
		s.Join("Hana Host", "RA2", m.RoleHost): "A long title Long words First way Second way",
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
		if _, inDialog := plannedKinds[kind]; inDialog {
			continue
		}
		desk.Routes = nil
		uitest.Button(rows.task(m.Task{Kind: kind, Title: "A task"}), today.KindOf(kind).Button).Tapped(nil)
		expect.NotEqual(t, desk.Routes[0].Page, "", kind)
	}
	for _, step := range today.FirstSteps() {
		expect.NotEqual(t, today.KindOf(step).Button, "", step)
		expect.NotEqual(t, stepRoutes[step].Page, "", step)
	}
}

func TestSafetyTasksOpenTheirTabs(t *testing.T) {
	for kind, want := range map[m.TaskKind]string{
		"renew_approval": "people?show=expiring&view=approvals", "approve": "people?show=waiting&view=approvals", "review_stop": "people?view=stops",
	} {
		expect.Equal(t, taskRoute(m.Task{Kind: kind, About: m.ID{7}}).String(), want)
	}
}
