package app

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/cryptotest"
	"testing/fstest"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/demo"
	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

func (d *testDesktop) untilItSays(words string) {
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

// demoFiles is the demo, which takes several seconds to build. The first test that needs it does so.
var demoFiles fstest.MapFS

// putDemo copies the demo into the desktop's folder, and sets the time to the demo's.
func (d *testDesktop) putDemo() {
	d.t.Helper()
	d.o.Now = demoTime
	buildDemo(d.t)
	d.t.Cleanup(d.stopBackground) // before buildDemo's clean-up replaces the random source that its jobs read
	expect.NoError(d.t, os.CopyFS(d.dir, demoFiles))
}

var demoTime = time.Date(2026, time.November, 24, 9, 0, 0, 0, time.UTC)

func buildDemo(t *testing.T) {
	t.Helper()
	if demoFiles != nil {
		return
	}
	cryptotest.SetGlobalRandom(t, 0) // the same IDs each time, so that random input can be repeated
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	dir := t.TempDir()
	expect.NoError(t, demo.Build(t.Context(), dir, ref, demoTime, nil))
	built, files := os.DirFS(dir), fstest.MapFS{}
	expect.NoError(t, fs.WalkDir(built, ".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files[path] = &fstest.MapFile{}
			files[path].Data, err = fs.ReadFile(built, path)
		}
		return err
	}))
	demoFiles = files
}

func firstOf[Row any](t *testing.T) func([]Row, error) Row {
	return func(rows []Row, err error) Row {
		t.Helper()
		if err != nil || len(rows) == 0 {
			t.Fatalf("the demo has no %T (%v)", rows, err)
		}
		return rows[0]
	}
}
