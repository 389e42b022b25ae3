package app

import (
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

func TestTheRecoveryFileStaysOutOfSyncedAndHomeFolders(t *testing.T) {
	d, source := alone(t)
	shortcut := filepath.Join(t.TempDir(), "OneDrive - NHS", "Recruitment - General")
	expect.NoError(t, os.MkdirAll(shortcut, 0o700))
	ui.ShowRecoveryFile(d, "Recovery file", filepath.Join(source.Dir(), sqlite.RecoveryName), func() {})
	moveTo := func(folder string) {
		uitest.Button(d.Dialogs[0].Content, "Move to a USB stick").Tapped(nil)
		chooser := d.Window().Canvas().Overlays().Top()
		search := uitest.All[*xwidget.TextField](chooser)[0]
		search.SetText(folder)
		search.OnSubmitted(folder)
		uitest.Button(chooser, "Use this folder").Tapped(nil)
	}

	moveTo(shortcut)
	files, _ := os.ReadDir(shortcut)
	expect.Len(t, files, 0)
	expect.Equal(t, d.Dialogs[0].Closed, false)
	uitest.Wants(t, d.Dialogs[0].Content, "anyone in the team", "Print the file instead", "Open file to print")
	expect.Contains(t, firstStepsOf(t, source), string(today.StepRecovery))

	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	moveTo(home)
	uitest.Wants(t, d.Dialogs[0].Content, "would be lost with it", "Print the file instead")

	moveTo(t.TempDir())
	expect.Equal(t, d.Dialogs[0].Closed, true)
	expect.Lacks(t, firstStepsOf(t, source), string(today.StepRecovery))
}
