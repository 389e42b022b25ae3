package arrivallist_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

var threeViews = []string{"Current", "Needs something", "Everyone"}

func menu(desk *uitest.Desk) *xwidget.Select { return uitest.All[*xwidget.Select](desk.Page())[0] }

func labels(s *xwidget.Select) (all []string) {
	for _, o := range s.Options {
		all = append(all, o.Label)
	}
	return all
}

func choose(t *testing.T, s *xwidget.Select, label string) {
	t.Helper()
	s.Selected = slices.Index(labels(s), label)
	expect.NotEqual(t, s.Selected, -1, label, "among", labels(s))
	s.OnChanged(s.Options[s.Selected])
}

func TestTheMenuHasTheViewsAndTheMonthsThatHaveSomeone(t *testing.T) {
	empty := newWorld(t)
	expect.Equal(t, labels(menu(empty.open(empty.office, ""))), threeViews)
	w := newScheme(t)
	w.Do(w.office, w.arrival("Fay", "RA2", -400))
	w.Do(w.office, arrivals.CloseArrival{Arrival: w.Do(w.office, w.arrival("Gil", "RA2", 50)).Subjects[0], Reason: core.ReasonPlansChanged})
	for choices, months := range map[string][]string{
		"":                     {"November 2026", "December 2026", "March 2027", "August 2026", "October 2025"},
		"show=gaps&org=RTP":    {"December 2026"},
		"show=gaps&closed=yes": {"November 2026", "December 2026", "January 2027", "March 2027", "August 2026", "October 2025"},
	} {
		expect.Equal(t, labels(menu(w.open(w.office, choices))), slices.Concat(threeViews, months), choices)
	}
	expect.Equal(t, labels(menu(w.open(w.lead, ""))), slices.Concat(threeViews, []string{"December 2026"}), "a lead only has their trust's")
}

func TestEachChoiceListsItsPeopleAndOutlastsBack(t *testing.T) {
	w := newScheme(t)
	desk := w.open(w.office, "who=nobed")
	for _, c := range [][2]string{
		{"Everyone", "Cai Bea Ada Dev"},
		{"Needs something", "Ada Bea"},
		{"August 2026", "Dev"},
		{"March 2027", "Cai"},
		{"Current", "Ada Bea Cai"},
	} {
		choose(t, menu(desk), c[0])
		for _, d := range []*uitest.Desk{desk, w.open(w.office, desk.Noted[len(desk.Noted)-1].With)} {
			expect.Equal(t, listed(d), c[1], c[0])
			expect.Equal(t, labels(menu(d))[menu(d).Selected], c[0])
			expect.Len(t, menu(d).Options, 7, "Home's list leaves the menu")
		}
	}
}

func TestAMonthGoesByUKTime(t *testing.T) {
	w := newWorld(t)
	c := w.arrival("Ada", "RA2", 0)
	c.Facts.At = core.InstantOf(time.Date(2027, 6, 1, 0, 30, 0, 0, core.London))
	w.Do(w.office, c)
	desk := w.open(w.office, "")
	choose(t, menu(desk), "June 2027")
	expect.Equal(t, listed(desk), "Ada")
}

func TestEveryRouteSaysWhoItListsAndSavesItsReleasedColumns(t *testing.T) {
	due := []string{
		"Name", "Landing date", "Time", "Airport", "Flight", "Bed", "Pickup", "Buddy", "Pastoral", "Pack", "Notes",
		"Lead", "Manager", "First working day", "Trust", "Job",
	}
	all := []string{
		"Name", "Landing date", "Time", "Airport", "Staff group", "Trust", "Workplace", "Nights", "Bed", "Pickup", "Travel",
		"Lead", "Manager", "First working day", "Buddy", "Job",
	}
	w := newScheme(t)
	for choices, want := range map[string]struct {
		label   string
		columns []string
	}{
		"":                                {"Current", due},
		"show=gaps":                       {"Current", due},
		"days=nonsense":                   {"Current", due},
		"landed=2026-09..2026-07":         {"Current", due},
		"show=gaps&days=now&org=mine":     {"Needs something", due},
		"days=7":                          {"Next 7 days, plus problems", due},
		"days=56":                         {"Next 56 days, plus problems", due},
		"show=gaps&days=9999":             {"Next 366 days, plus problems", due},
		"show=gaps&month=2026-12-01":      {"December 2026", due},
		"show=gaps&month=2026-08-01":      {"August 2026", due},
		"show=gaps&month=2027-06-01":      {"June 2027", nil},
		"show=all":                        {"Everyone expected", all},
		"org=RA2":                         {"Everyone expected", all},
		"show=all&past=yes":               {"Everyone", all},
		"landed=2026-08..2026-08":         {"August 2026", all},
		"landed=2026-07..2026-09":         {"July 2026 to September 2026", all},
		"within7=yes":                     {"Arriving within 7 days", all},
		"who=week":                        {"Arriving within 7 days", all},
		"who=arriving&org=RA2":            {"Arriving within 5 weeks", all},
		"who=nobed":                       {"No bed now or within 5 weeks", all},
		"who=staying":                     {"Staying now", nil},
		"show=gaps&days=now&nobed=yes":    {"Needs something", due},
		"show=all&past=yes&closed=yes":    {"Everyone", all},
		"show=all&month=2027-03-01&past=": {"March 2027", due},
	} {
		desk := w.open(w.office, choices)
		offered := labels(menu(desk))
		expect.Equal(t, offered[menu(desk).Selected], want.label, choices)
		expect.Len(t, slices.Compact(slices.Sorted(slices.Values(offered))), len(offered), "nothing is offered twice:", choices)
		if want.columns == nil { // nobody is listed
			continue
		}
		rows := savedRows(t, desk)
		expect.Contains(t, rows[1][0], want.label)
		expect.Equal(t, rows[len(rows)-1-grid(desk).Len()], slices.Concat(want.columns, []string{"Tonight", "Until", "Rent", "Rent is for"}), choices)
	}
}

func TestAnImportOfSeveralMonthsOpensWithEveryoneSelected(t *testing.T) {
	w := newWorld(t)
	var people []core.ID
	var landings []core.Date
	for _, days := range []int{3, 200, 400} {
		c := w.arrival("Ada", "RA2", days)
		people, landings = append(people, w.Do(w.office, c).Subjects[0]), append(landings, c.Facts.At.Date())
	}
	uitest.Wants(t, w.open(w.office, ui.GapsOf(people, landings).With).Page(), "Current", "Find beds (3)")
}
