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
	"settle.example/settle/marketplace"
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
	for roles, want := range map[marketplace.Roles]string{
		marketplace.RoleVolunteer:                        "[Home], Directory",
		marketplace.RoleHost:                             "[Home], Directory",
		marketplace.RoleHost | marketplace.RoleVolunteer: "[Home], Directory",
		marketplace.RoleRegistrar:                        "[Home], People, Directory",
		marketplace.RoleGuardian:                         "[Home], Directory",
		marketplace.RoleLead:                             leads,
		marketplace.RoleCoordinator:                      leads,
		everything:                                       leads,
	} {
		expect.Equal(t, first.reopenAs(roles).menu(), want+", Speak up, Settings", roles)
	}
}

func TestTheMenuOpensAtThePage(t *testing.T) {
	first := colleaguesBench(t)
	for _, c := range []struct {
		roles       marketplace.Roles
		route, want string
	}{
		{marketplace.RoleHost, "my-rooms", "[Home], Directory"},
		{marketplace.RoleHost, "booking", "[Home], Directory"},
		{marketplace.RoleHost | marketplace.RoleRegistrar, "booking", "Home, My rooms, [Bookings], People"},
		{marketplace.RoleHost, "settings", "Settings, [This computer], Sharing"},
		{marketplace.RoleHost, "nights", "Home, Directory, Speak up, Settings"},
		{marketplace.RoleLead, "bookings?view=list", "[Bookings], Rooms, Volunteers"},
		{marketplace.RoleLead, "who-pays", "[Rent owed], Reports, Speak up"},
		{marketplace.RoleLead, "bookings?view=forecast", "Reports, Nights, Progress, [Beds needed]"},
		{marketplace.RoleLead, "who-pays?show=default", "Pack text, [Scheme details]"},
		{marketplace.RoleLead, "people?view=stops", "People, [Safety], Directory"},
		{marketplace.RoleRegistrar, "people?view=workplaces", "People, [Organisations]"},
		{marketplace.RoleLead, "cohort", "[Arrivals]"},
		{marketplace.RoleVolunteer, "welcome?view=asked", "[Home]"},
		{marketplace.RoleLead, "import?what=arrivals", "[Arrivals]"},
		{marketplace.RoleLead, "import?what=people", "[People]"},
	} {
		b := first.reopenAs(c.roles)
		route, err := ui.ParseRoute(c.route)
		expect.NoError(t, err)
		b.Go(route)
		expect.Contains(t, b.menu(), c.want)
	}
}

func TestMyVolunteeringIsListedOnlyAfterAnOffer(t *testing.T) {
	b := newBench(t, marketplace.RoleVolunteer|marketplace.RoleRegistrar, ui.InlineWork())
	expect.Lacks(t, b.menu(), "My volunteering")
	b.ctrl(fyne.KeyK)
	expect.Contains(t, b.titles(), "My volunteering")
	b.scheme.Offer(b.user.Person, marketplace.OfferBuddy)
	b.store.changed(marketplace.Change{Kinds: []marketplace.AggregateKind{marketplace.AggregateOffer}})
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
