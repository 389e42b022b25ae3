package app

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/demo"
	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

func (d *theDesktop) untilItSays(words string) {
	d.t.Helper()
	d.until(words, func() bool { return !d.work.Busy() && strings.Contains(d.says(), words) })
}

func TestLeavingTheDemoFreesTheDataFolderAndKeepsTheDemo(t *testing.T) {
	t.Setenv("SETTLE_KEYRING", "off")
	d, dir := newDesktop(t), t.TempDir()
	first := &firstRun{a: d.App}
	expect.NoError(t, first.release())
	d.dir = dir
	d.window.Resize(fyne.NewSize(1280, 800))

	// Earlier versions built the demo in the data folder.
	d.putDemo()
	notes := filepath.Join(dir, "notes.txt")
	expect.NoError(t, os.WriteFile(notes, nil, 0o600))
	first.Open()
	d.untilItSays("Leave the demo")
	device := d.store.Device()

	other, err := setup.Open(t.Context(), dir, first.options())
	expect.NoError(t, err)
	d.leaveDemo()
	d.untilItSays("Close it and try again")
	expect.NoError(t, other.Close())

	d.leaveDemo()
	d.untilItSays("Set up a new system")
	_, err = os.Stat(notes)
	expect.NoError(t, err, "other files stay")

	expect.NoError(t, first.DemoAs(t.Context(), core.RoleCoordinator, nil))
	first.Open()
	d.untilItSays("Leave the demo")
	expect.Equal(t, d.store.Device(), device)
	expect.Equal(t, sqlite.Exists(dir), false)

	d.leaveDemo()
	d.untilItSays("Set up a new system")
	expect.Equal(t, first.Folder(), dir)

	expect.Equal(t, first.HasDemo(), true)
	expect.NoError(t, first.DiscardDemo(t.Context()))
	expect.Equal(t, first.HasDemo(), false)
}

func TestStartingTheDemoAgainDeletesNoOtherSystem(t *testing.T) {
	d := newDesktop(t)
	first := &firstRun{a: d.App}
	expect.NoError(t, first.release())
	expect.NoError(t, d.outside.Close())
	_, err := moveAside(d.dir, demoFolder)
	expect.NoError(t, err)
	expect.Equal(t, core.CodeOf(first.DiscardDemo(t.Context())), core.Refused)
	expect.Equal(t, first.HasDemo(), true)
}

func TestEachRoleOfTheDemoOpensOnItsOwnHome(t *testing.T) {
	d := newDesktop(t)
	first := d.emptyFolder()
	folder := d.dir
	d.dir = filepath.Join(folder, demoFolder)
	d.putDemo()
	d.dir = folder
	for _, c := range []struct {
		role core.Roles
		job  string
	}{
		{core.RoleHost, "Decline"},
		{core.RoleVolunteer, "Decline"},
		{core.RoleLead, "Ancy Cherian arrives on"},
		{core.RoleCoordinator, "Take incident"},
		{core.RoleGuardian, "Check Speak up for concerns"},
	} {
		expect.NoError(t, first.DemoAs(t.Context(), c.role, nil))
		first.Open()
		d.untilItSays(c.job)
		expect.Equal(t, d.shell.Me().Roles, c.role)
		if c.role != core.RoleCoordinator {
			expect.Lacks(t, d.says(), "Safety incident")
		}
		for address, words := range ownRoutes[c.role] {
			route, err := ui.ParseRoute(address)
			expect.NoError(t, err)
			d.shell.Go(route)
			d.untilItSays(words)
		}
		d.leaveDemo()
		d.untilItSays("Set up a new system")
	}

	// Leaving a role that was opened with --data would take its folder out of the demo.
	d.dir = demo.Folder(first.demoDir(), core.RoleHost)
	first.Open()
	d.untilItSays("Decline")
	expect.Lacks(t, d.says(), "Leave the demo")
}

func TestOnlyTheDemoCanBeLeft(t *testing.T) {
	for _, practice := range []bool{false, true} {
		d := newDesktop(t)
		expect.NoError(t, d.store.Close())
		var err error
		d.store, err = setup.Found(t.Context(), t.TempDir(), d.reference, setup.Founding{
			System: "Surrey Heartlands demo", Person: "Megan Ellis", Org: "RA2", Roles: core.RoleLead, Rehearsal: practice,
		}, sqlite.Options{})
		expect.NoError(t, err)
		expect.NoError(t, d.store.SetSetting(t.Context(), ui.SettingApart, "yes"))
		d.open(ui.To(ui.PageHome), fyne.NewSize(1280, 800))
		expect.Contains(t, d.says(), "Help")
		expect.Lacks(t, d.says(), "Leave the demo")
	}
}

func TestMovingTheDemoAsideOverwritesNothing(t *testing.T) {
	d := newDesktop(t)
	device := d.store.Device()
	expect.NoError(t, d.store.Close())
	expect.NoError(t, d.outside.Close())
	taken := filepath.Join(d.dir, demoFolder)
	expect.NoError(t, os.Mkdir(taken, 0o700))
	expect.NoError(t, os.WriteFile(filepath.Join(taken, "settle.db"), []byte("another system"), 0o600))

	to, err := moveAside(d.dir, demoFolder)
	expect.NoError(t, err)
	expect.Equal(t, to, taken+"-2")
	files, err := os.ReadDir(taken)
	expect.NoError(t, err)
	expect.Len(t, files, 1)
	d.store, err = sqlite.Open(t.Context(), taken+"-2", sqlite.Options{})
	expect.NoError(t, err)
	expect.Equal(t, d.store.Device(), device)
}

// ownRoutes has words from each page of a host or volunteer. Only Home is in their menu.
var ownRoutes = map[core.Roles]map[string]string{
	core.RoleHost: {
		"home": "Report a problem", "home?tasks=all": "Back to Home", "my-rooms": "My rooms", "my-rooms?view=tax": "Earned so far",
		"bookings?view=list&state=any": "Lincy Chacko",
	},
	core.RoleVolunteer: {"home": "How we contact you", "welcome": "My volunteering", "welcome?view=mine": "1 request to answer"},
}
