package ui_test

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func (b *bench) searchFor(text string) {
	b.ctrl(fyne.KeyK)
	b.typeIn(text)
	b.press(fyne.KeyReturn)
}

func TestEveryJobStartsOnAPageThatItsRoleCanOpen(t *testing.T) {
	all := []core.Roles{everything, core.RoleHost | core.RoleLead}
	for role := core.RoleHost; role <= core.RoleGuardian; role <<= 1 {
		all = append(all, role)
	}
	first := colleaguesBench(t)
	for _, roles := range all {
		b := first.reopenAs(roles)
		b.ctrl(fyne.KeyK)
		palette := b.top().(*xwidget.CommandPalette)
		for _, job := range ui.JobsFor(roles) {
			if !slices.ContainsFunc(palette.Suggest(job.Title), func(c xwidget.Command) bool { return c.Title == job.Title }) {
				t.Errorf("%s cannot find %q", roles, job.Title)
			}
		}
	}
}

func TestAJobSaysWhereToStartAndGoesThere(t *testing.T) {
	b := newBench(t, core.RoleLead, ui.InlineWork())
	b.searchFor("extend")
	b.at(ui.To(ui.PageHome))
	uitest.Wants(t, b.top(), "“Change”", "Go to Bookings")
	b.press(fyne.KeyReturn)
	b.at(ui.To(ui.PageBookings))

	b.searchFor("not syncing") // its page needs no explanation
	b.at(ui.To(ui.PageSharing))
	expect.Equal(t, b.top(), nil)
}

func TestSearchFindsTheHelpOfAnotherPage(t *testing.T) {
	b := newBench(t, core.RoleLead, ui.InlineWork())
	b.ctrl(fyne.KeyK)
	found := b.top().(*xwidget.CommandPalette).Suggest("all about sharing")
	i := slices.IndexFunc(found, func(c xwidget.Command) bool { return c.Hint == "Help: Sharing" })
	if i < 0 {
		t.Fatalf("found %v", found)
	}
	found[i].Run()
	uitest.Wants(t, b.top(), "All about sharing.", "Go to Sharing")
}

func TestSearchOffersHelpIfNothingMatches(t *testing.T) {
	b := newBench(t, core.RoleHost, ui.InlineWork())
	b.searchFor("board paper")
	uitest.Wants(t, b.top(), "Keyboard shortcuts")
}
