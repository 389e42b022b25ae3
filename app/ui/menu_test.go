package ui_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

// menu lists the items that are shown, with brackets around the selected one.
func (b *bench) menu() string {
	var labels []string
	for _, item := range uitest.All[*xwidget.NavItem](b.w.Content()) {
		switch {
		case item.Hidden, item.Label == "Search", item.Label == "Help":
		case item.Selected:
			labels = append(labels, "["+item.Label+"]")
		default:
			labels = append(labels, item.Label)
		}
	}
	return strings.Join(labels, ", ")
}

func TestEachRoleHasItsOwnMenu(t *testing.T) {
	const leads = "[Home], Arrivals, Requests, Bookings, Rooms, Volunteers, People, Safety, Directory, Rent owed, Reports"
	first := colleaguesBench(t)
	for roles, want := range map[core.Roles]string{
		core.RoleVolunteer:                 "[Home], Directory",
		core.RoleHost:                      "[Home], Directory",
		core.RoleHost | core.RoleVolunteer: "[Home], Directory",
		core.RoleRegistrar:                 "[Home], People, Directory",
		core.RoleGuardian:                  "[Home], Directory",
		core.RoleLead:                      leads,
		core.RoleCoordinator:               leads,
		everything:                         leads,
	} {
		expect.Equal(t, first.reopenAs(roles).menu(), want+", Speak up, Settings", roles)
	}
}

func TestTheMenuOpensAtThePage(t *testing.T) {
	first := colleaguesBench(t)
	for _, c := range []struct {
		roles       core.Roles
		route, want string
	}{
		{core.RoleHost, "my-rooms", "[Home], Directory"},
		{core.RoleHost, "booking", "[Home], Directory"},
		{core.RoleHost | core.RoleRegistrar, "booking", "Home, My rooms, [Bookings], People"},
		{core.RoleHost, "settings", "Settings, [This computer], Sharing"},
		{core.RoleHost, "nights", "Home, Directory, Speak up, Settings"},
		{core.RoleLead, "bookings?view=list", "[Bookings], Rooms, Volunteers"},
		{core.RoleLead, "who-pays", "[Rent owed], Reports, Speak up"},
		{core.RoleLead, "bookings?view=forecast", "Reports, Nights, Progress, [Beds needed]"},
		{core.RoleLead, "who-pays?show=default", "Pack text, [Scheme details]"},
		{core.RoleLead, "people?view=stops", "People, [Safety], Directory"},
		{core.RoleRegistrar, "people?view=workplaces", "People, [Organisations]"},
		{core.RoleLead, "cohort", "[Arrivals]"},
		{core.RoleVolunteer, "welcome?view=asked", "[Home]"},
		{core.RoleLead, "import?what=arrivals", "[Arrivals]"},
		{core.RoleLead, "import?what=people", "[People]"},
	} {
		b := first.reopenAs(c.roles)
		route, err := ui.ParseRoute(c.route)
		expect.NoError(t, err)
		b.Go(route)
		expect.Contains(t, b.menu(), c.want)
	}
}

func TestMyVolunteeringIsListedOnlyAfterAnOffer(t *testing.T) {
	b := newBench(t, core.RoleVolunteer|core.RoleRegistrar, ui.InlineWork())
	expect.Lacks(t, b.menu(), "My volunteering")
	b.ctrl(fyne.KeyK)
	expect.Contains(t, b.titles(), "My volunteering")
	b.scheme.Offer(b.user.Person, core.OfferBuddy)
	b.store.changed(core.Change{Kinds: []core.AggregateKind{core.AggregateOffer}})
	expect.Contains(t, b.menu(), "My volunteering")
}

func TestTheLongestMenuFitsALaptop(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	b.Go(ui.To(ui.PageSettings))
	menu := uitest.All[*xwidget.Scroll](b.w.Content())[0]
	scrollsAt := func(height float32) bool {
		b.w.Resize(fyne.NewSize(1366, height))
		test.Scroll(b.w.keys.Canvas, fyne.NewPos(60, 200), 0, -height)
		return menu.Offset() > 0
	}
	expect.Equal(t, scrollsAt(768), false)
	expect.Equal(t, scrollsAt(500), true)
}
