package app

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/backup"
	"settle.example/settle/app/desktop"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
)

type fakeTray struct {
	absent   bool
	shown    int
	count    int
	notified chan int
}

func (f *fakeTray) Available() bool    { return !f.absent }
func (f *fakeTray) Show(_, _ func())   { f.shown++ }
func (f *fakeTray) SetCount(tasks int) { f.count = tasks }
func (f *fakeTray) Close()             {}

func (f *fakeTray) Notify(tasks int) error {
	f.notified <- tasks
	return nil
}

// closing is a window that only notes that it was closed.
type closing struct {
	fyne.Window
	closed bool
}

func (c *closing) Close() { c.closed = true }

func TestClosingHidesOnlyWhereTheIconCanBringSettleBack(t *testing.T) {
	d := newDesktop(t)
	d.open(ui.To(ui.PageHome), fyne.NewSize(1280, 800))
	window := d.window
	for _, c := range []struct{ on, absent, hides bool }{{false, false, false}, {true, true, false}, {true, false, true}} {
		w := &closing{Window: window}
		d.window, d.background = w, background{icon: &fakeTray{absent: c.absent}}
		d.setBackground(c.on, !c.absent)
		d.closeWindow()
		d.until("the window is idle", func() bool { return !d.work.Busy() })
		expect.Equal(t, d.background.hidden, c.hides, c)
		expect.Equal(t, w.closed, !c.hides, c)
	}
	d.receive(desktop.OpenedFile{})
	expect.Equal(t, d.background.hidden, false, "a second start shows the window")

	d.background = background{icon: &fakeTray{absent: true}, hidden: true}
	d.setBackground(true, false)
	expect.Equal(t, d.background.hidden, false, "--background without a tray")
}

func TestRaceANewTaskBringsOneNotification(t *testing.T) {
	d := newDesktop(t)
	icon := &fakeTray{notified: make(chan int, 10)}
	d.background = background{icon: icon, inFront: true}
	d.open(ui.To(ui.PageSpeakUp), fyne.NewSize(1280, 800))
	d.setBackground(true, true)
	d.setBackground(true, true)
	expect.Equal(t, icon.shown, 1)
	d.closeWindow()
	d.until("the window is idle", func() bool { return !d.work.Busy() })
	expect.Lacks(t, d.says(), "guardian")

	before := icon.count
	d.expect("Nwosu", 5)
	d.until("the task is counted", func() bool { return icon.count > before && !d.work.Busy() })
	for hour := range 3 {
		d.remind(time.Date(2027, 1, 5, hour, 0, 0, 0, time.UTC))
		d.until("the window is idle", func() bool { return !d.work.Busy() })
	}
	expect.Equal(t, len(icon.notified), 1)
	expect.Equal(t, <-icon.notified, icon.count)
}

// On Windows, Fyne passes a notification's text to PowerShell, which would run any $(…) in it.
func TestNothingUsesFynesNotifications(t *testing.T) {
	files := []string{"../main.go"}
	expect.NoError(t, filepath.WalkDir(".", func(path string, _ fs.DirEntry, err error) error {
		if strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go") {
			files = append(files, path)
		}
		return err
	}))
	expect.AtLeast(t, len(files), 100)
	for _, path := range files {
		source, err := os.ReadFile(path)
		expect.NoError(t, err)
		for _, name := range []string{"SendNotification", "ScheduleNotification"} {
			if strings.Contains(string(source), name) {
				t.Errorf("%s uses %s: use desktop.Tray", path, name)
			}
		}
	}
}

func TestClosingSaysThatTheBackupFailed(t *testing.T) {
	d, drive := newDesktop(t), t.TempDir()
	expect.NoError(t, backup.UseFolder(t.Context(), d.store, drive, d.now()))
	expect.NoError(t, os.RemoveAll(drive))
	d.open(ui.To(ui.PageHome), fyne.NewSize(1280, 800))
	closed := false
	d.quit(func() { closed = true })
	d.until("the window is idle", func() bool { return !d.work.Busy() })
	expect.Equal(t, closed, false)
	uitest.Wants(t, d.window.Canvas().Overlays().Top(), "cannot save a backup", "Close anyway")
}

func TestHidingTheWindowMakesABackup(t *testing.T) {
	d := newDesktop(t)
	d.background = background{icon: &fakeTray{}}
	d.open(ui.To(ui.PageHome), fyne.NewSize(1280, 800))
	d.setBackground(true, true)
	expect.NoError(t, backup.UseFolder(t.Context(), d.store, t.TempDir(), d.now()))
	d.expect("Nwosu", 5)
	d.closeWindow()
	d.until("the window is idle", func() bool { return !d.work.Busy() })
	plan, err := backup.Plan(t.Context(), d.store)
	expect.NoError(t, err)
	digest, err := d.store.Digest(t.Context())
	expect.NoError(t, err)
	expect.Equal(t, plan.Digest, digest)
}
