package app

import (
	"os"
	"path/filepath"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/firstrun"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
)

const ownPassphrase = "four words that last"

func (d *testDesktop) chooseFolder(button, folder string) {
	d.t.Helper()
	d.press(button)
	search := uitest.All[*xwidget.TextField](d.window.Canvas().Overlays().Top())[0]
	search.SetText(folder)
	search.OnSubmitted(folder)
	d.until("the folder is listed", func() bool { return !d.work.Busy() })
	d.press("Use this folder")
}

// firstPage returns where the window would start now.
func (d *testDesktop) firstPage() ui.Route {
	start, err := d.begin(d.t.Context())
	expect.NoError(d.t, err)
	d.o.Route = ""
	return d.firstRoute(start)
}

func TestSettingUpEndsWithABackupAndTheRecoveryFileSafe(t *testing.T) {
	d, oneDrive, stick := newDesktop(t), t.TempDir(), t.TempDir()
	t.Setenv("OneDriveCommercial", oneDrive)
	first := d.emptyFolder()
	first.Unlock(ownPassphrase)
	expect.NoError(t, first.Found(t.Context(), firstrun.Founding{System: "Surrey", Person: "Cora Vale", Org: "RA2"}))
	store, err := sqlite.Open(t.Context(), d.dir, first.options())
	expect.NoError(t, err)
	expect.NoError(t, store.SetSetting(t.Context(), ui.SettingApart, "yes")) // no port is opened here
	expect.NoError(t, store.Close())
	first.Open()
	d.untilItSays("No backup opens on another computer without this file")
	d.untilItSays(oneDrive)
	d.press("Use the suggested folder")
	d.untilItSays("Settle saves a backup in")
	d.chooseFolder("Move to a USB stick", stick)
	d.untilItSays("has been moved")
	d.press("Continue")
	d.untilItSays("Who guests can call")

	backups, err := filepath.Glob(filepath.Join(oneDrive, computer.BackupSubfolder, "*"))
	expect.NoError(t, err)
	restored, done, err := sqlite.Restore(t.Context(), backups[0], t.TempDir(), sqlite.Restoring{Recovery: filepath.Join(stick, sqlite.RecoveryName)})
	expect.NoError(t, err)
	expect.Equal(t, done.MayWrite, true)
	expect.NoError(t, restored.Close())
}

func TestTheWindowAsksAtEachStartAndOnlyLocksWhenTold(t *testing.T) {
	d := newDesktop(t)
	expect.Equal(t, d.firstPage(), ui.To(ui.PageHome), "nothing protects the key")
	expect.NoError(t, d.store.SetPassphrase(t.Context(), ownPassphrase))
	d.open(ui.To(ui.PageHome), fyne.NewSize(1280, 800))
	d.press("Do this later")
	d.untilItSays("Move the recovery file off this computer")
	expect.Equal(t, d.store.Recovery().Exposed, true)
	expect.Equal(t, d.firstPage(), ui.Safekeeping())

	d.shell.Go(ui.Safekeeping())
	d.press("Keep it locked here for now")
	d.untilItSays("or its passphrase or saved password")
	expect.Equal(t, d.store.Recovery().Locked, true)
	expect.Equal(t, d.firstPage(), ui.To(ui.PageHome))
}

func TestPrintingGivesTheUsualFileAndDeletesItOnlyWhenTold(t *testing.T) {
	d := newDesktop(t)
	expect.NoError(t, d.store.SetPassphrase(t.Context(), ownPassphrase))
	expect.NoError(t, d.store.LockRecovery())
	before := openToPrint
	t.Cleanup(func() { openToPrint = before })
	openToPrint = func(file string) error {
		_, err := identity.ReadRecovery(file, "")
		return err
	}
	d.open(ui.To(ui.PageHome), fyne.NewSize(1280, 800)) // a script locked it, so she has not been asked
	d.press("Open file to print")
	d.untilItSays("Print the file from the program")
	d.press("Do this later")
	d.until("it is locked again", func() bool { return !d.work.Busy() && d.store.Recovery().Locked })

	d.shell.Go(ui.Safekeeping())
	d.press("Open file to print")
	d.press("I have printed it")
	d.press("Delete the file")
	d.untilItSays("Keep the printout in a safe")
	expect.Equal(t, d.store.Recovery(), computer.RecoveryFile{})
}

func TestTheRecoveryFileStaysOutOfSyncedAndHomeFolders(t *testing.T) {
	d, home := newDesktop(t), t.TempDir()
	shortcut := filepath.Join(t.TempDir(), "OneDrive - NHS", "Recruitment - General")
	expect.NoError(t, os.MkdirAll(shortcut, 0o700))
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	d.open(ui.Safekeeping(), fyne.NewSize(1280, 800))
	for folder, refusal := range map[string]string{shortcut: "anyone in the team", home: "so the recovery file would be lost with it"} {
		d.chooseFolder("Move to a USB stick", folder)
		d.untilItSays(refusal)
		expect.NotEqual(t, d.store.Recovery().Path, "")
	}
}

func TestARegistrarReplacesALostRecoveryFileFromSettings(t *testing.T) {
	d, stick := newDesktop(t), t.TempDir()
	expect.NoError(t, os.Remove(d.store.Recovery().Path))
	d.open(ui.To(ui.PageSettings), fyne.NewSize(1280, 800))
	d.press("If the recovery file is lost")
	d.press("Make a new recovery file")
	d.chooseFolder("Choose a USB stick", stick)
	d.untilItSays("Its number is")

	file, err := identity.ReadRecovery(filepath.Join(stick, sqlite.RecoveryName), "")
	expect.NoError(t, err)
	expect.Equal(t, file.IsReplacement(), true)
}
