package ui_test

import (
	"strings"
	"testing"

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
	const leads = "[Home], Arrivals, Requests, Rooms, Volunteers, People, Directory, Reports"
	for roles, want := range map[marketplace.Roles]string{
		marketplace.RoleVolunteer:                        "[Home], My volunteering, Directory",
		marketplace.RoleHost:                             "[Home], My rooms, Directory",
		marketplace.RoleHost | marketplace.RoleVolunteer: "[Home], My rooms, My volunteering, Directory",
		marketplace.RoleRegistrar:                        "[Home], People, Directory",
		marketplace.RoleGuardian:                         "[Home], Directory",
		marketplace.RoleLead:                             leads,
		marketplace.RoleCoordinator:                      leads,
		everything:                                       leads,
	} {
		expect.Equal(t, newBench(t, roles, ui.InlineWork()).menu(), want+", Speak up, Settings", roles)
	}
}

func TestTheMenuOpensAtThePage(t *testing.T) {
	for _, c := range []struct {
		roles       marketplace.Roles
		route, want string
	}{
		{marketplace.RoleHost, "my-rooms", "Home, [My rooms], Bookings, Directory"},
		{marketplace.RoleHost, "booking", "Home, My rooms, [Bookings], Directory"},
		{marketplace.RoleHost, "settings", "Settings, [This computer], Sharing"},
		{marketplace.RoleHost, "nights", "Home, My rooms, Directory, Speak up, Settings"},
		{marketplace.RoleLead, "bookings?view=list", "Rooms, Find a room, My rooms, [Bookings], Volunteers"},
		{marketplace.RoleLead, "bookings?view=forecast", "Reports, Nights, Progress, [Beds needed], Rent owed"},
		{marketplace.RoleLead, "who-pays?show=default", "Pack text, [Scheme details]"},
		{marketplace.RoleLead, "people?view=stops", "People, [Incidents]"},
		{marketplace.RoleRegistrar, "people?view=workplaces", "People, [Organisations]"},
		{marketplace.RoleLead, "cohort", "[Arrivals]"},
		{marketplace.RoleLead, "cohort?show=answers", "[Requests], Rooms"},
		{marketplace.RoleLead, "match?view=searches", "[Requests]"},
		{marketplace.RoleLead, "welcome?view=asked", "[Requests]"},
		{marketplace.RoleVolunteer, "welcome?view=asked", "[My volunteering]"},
		{marketplace.RoleLead, "import?what=arrivals", "[Arrivals]"},
		{marketplace.RoleLead, "import?what=people", "[People]"},
	} {
		b := newBench(t, c.roles, ui.InlineWork())
		route, err := ui.ParseRoute(c.route)
		expect.NoError(t, err)
		b.Go(route)
		expect.Contains(t, b.menu(), c.want)
	}
}
