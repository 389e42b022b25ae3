package home_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/home"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/roster"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/today"
)

type scheme struct {
	agenda
	home roster.Home
}

func (d *scheme) Home(context.Context, today.Query) (roster.Home, error) { return d.home, nil }

// openScheme gives each trust more people without a bed than the one before.
func openScheme(t *testing.T, trusts int, summary today.Summary) *uitest.Desk {
	desk, d := uitest.New(t), &scheme{agenda: agenda{data: data{Store: empty.Store}}}
	desk.Person.Roles, d.home.Summary = m.RoleCoordinator, summary
	for i := range trusts {
		trust := roster.Trust{Org: fmt.Sprint("T", i), Name: fmt.Sprintf("Vale %c NHS Trust", 'A'+i), NoPayer: true}
		trust.AddNoBed(m.DateOf(desk.Time) + 9)
		for range i {
			trust.AddNoBed(m.DateOf(desk.Time))
		}
		d.home.ByTrust = append(d.home.ByTrust, trust)
	}
	roster.SortTrusts(d.home.ByTrust)
	desk.Window().Resize(fyne.NewSize(1366, 768))
	desk.Put(home.New(desk, d, ui.To(ui.PageHome)))
	return desk
}

func TestTheTableStartsWithTheWorstTrusts(t *testing.T) {
	desk := openScheme(t, 12, today.Summary{})
	follow := func(text string) {
		uitest.Find(desk.Page(), func(l *xwidget.Link) bool { return l.Text == text }).OnTapped()
	}
	uitest.Wants(t, desk.Page(), "All 12 trusts", "Vale L", "11 tonight", "Vale H", "No payer recorded")
	uitest.Lacks(t, desk.Page(), "Vale G")
	follow("Show all 12 trusts")
	follow("1")
	expect.Equal(t, desk.Routes[0].String(), "arrivals?org=T0&who=nobed")

	alone := openScheme(t, 1, today.Summary{}).Page()
	uitest.Wants(t, alone, "· Vale A", "No bed")
	uitest.Lacks(t, alone, "Waiting for help")
}

func TestTheTableNeverHidesWhatIsUrgent(t *testing.T) {
	summary := today.Summary{
		First: slices.Repeat([]m.Task{{Kind: m.TaskPlaceArrival, Title: "Ada has no bed"}}, 4),
		Lines: []today.Line{
			{Button: "View", Title: "Backups have failed"},
			{Button: "View", Title: "Calls to make", Routine: true},
			{Button: "View", Title: "Rent to send", Routine: true},
		},
	}
	for trusts, tasksFirst := range map[int]bool{4: false, 12: true} {
		page := openScheme(t, trusts, summary).Page()
		said := uitest.Said(page)
		expect.Equal(t, strings.Index(said, "Ada has no bed") < strings.Index(said, "Waiting for help"), tasksFirst, trusts)
		uitest.Wants(t, page, "Backups have failed")
		uitest.Lacks(t, page, "Calls to make")
		uitest.Unfold(page)
		uitest.Wants(t, page, "Calls to make")
	}
}

func TestTheLeadOfTheOnlyTrustGetsALeadsPage(t *testing.T) {
	desk, d := uitest.New(t), &scheme{agenda: agenda{data: data{Store: empty.Store}}}
	desk.Person.Roles, d.home.ByTrust = m.RoleLead|m.RoleCoordinator, []roster.Trust{{Org: "T0", Name: "Vale NHS Trust"}}
	d.home.Lines = []today.Line{
		{Kind: "back_up_work", Only: &m.Task{Kind: "back_up_work", Title: "Back up your work"}, Later: true},
		{Kind: m.TaskMarkLeft, Only: &m.Task{Kind: m.TaskMarkLeft, Title: "Has Ada left?"}},
	}
	desk.Put(home.New(desk, d, ui.To(ui.PageHome)))
	uitest.Wants(t, desk.Page(), "This week", "Arriving within 7 days")
	before, _, _ := strings.Cut(uitest.Said(desk.Page()), "Back up your work")
	expect.Contains(t, before, "Has Ada left?")
}
