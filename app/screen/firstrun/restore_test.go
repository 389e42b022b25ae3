package firstrun_test

import (
	"errors"
	"testing"

	"settle.example/settle/app/screen/firstrun"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

func TestARestoreThatNeedsThePassphraseAsksAndGoesOn(t *testing.T) {
	b := &backend{err: core.Errorf(core.Locked, "This Settle is locked with a passphrase.")}
	w := start(t, b)
	press(t, w, "Restore a backup")
	uitest.Find(w.Content(), func(f *xwidget.Field) bool { return f.Label == "Backup file" }).Control.(*xwidget.TextField).SetText("/b")
	press(t, w, "Restore")
	uitest.Find(w.Content(), func(f *xwidget.Field) bool { return f.Label == "Passphrase" }).Control.(*xwidget.TextField).SetText("four words that last")
	uitest.Wants(t, w.Content(), "Restoring the backup")
	press(t, w, "Unlock and continue")
	press(t, w, "Open Settle") // it was restored after all
	if len(b.tried) != 1 || b.opened != 1 {
		t.Fatalf("tried %q, opened %d", b.tried, b.opened)
	}
}

func TestARestoreWithTheRecoveryFileAsksWhoseBackupItIs(t *testing.T) {
	w := start(t, &backend{})
	press(t, w, "Restore a backup")
	for _, label := range []string{"Backup file", "Recovery file"} {
		uitest.Find(w.Content(), func(f *xwidget.Field) bool { return f.Label == label }).Control.(*xwidget.TextField).SetText("/file")
	}
	press(t, w, "Restore")
	uitest.Wants(t, w.Content(), "Is this your backup?", "Lee Other")
	press(t, w, "Choose another backup")
	press(t, w, "Restore")
	press(t, w, "Yes, restore it")
	uitest.Wants(t, w.Content(), "Your data has been restored")
}

func TestARestoreThatFailsKeepsItsForm(t *testing.T) {
	b := &backend{err: core.Errorf(core.Invalid, "Check line 3 for a typing mistake.")}
	w := start(t, b)
	backup := func() *xwidget.TextField {
		return uitest.Find(w.Content(), func(f *xwidget.Field) bool { return f.Label == "Backup file" }).Control.(*xwidget.TextField)
	}
	press(t, w, "Restore a backup")
	backup().SetText("/b")
	press(t, w, "Restore")
	uitest.Wants(t, w.Content(), "Check line 3")
	if typed := backup().Text(); typed != "/b" {
		t.Fatalf("the backup file is now %q", typed)
	}
	press(t, w, "Back")
	if b.opened != 1 {
		t.Fatal("Back did not open the folder again")
	}
}

func TestTroubleSaysWhatAndWhereTheDataIs(t *testing.T) {
	b := &backend{}
	w := start(t, b)
	work := ui.InlineWork()
	t.Cleanup(work.Close)
	w.SetContent(firstrun.Trouble(w, work, errors.New("sql: broken"), b))
	uitest.Keep(t, w, "trouble")
	press(t, w, "Try again")
	if b.opened != 1 {
		t.Fatal("Try again did nothing")
	}
}
