package firstrun_test

import (
	"errors"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/storage"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/firstrun"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

// window is a test window on which files can be dropped, which Fyne's own is not.
type window struct {
	fyne.Window
	dropped func(fyne.Position, []fyne.URI)
}

func (w *window) SetOnDropped(f func(fyne.Position, []fyne.URI)) { w.dropped = f }

func (w *window) drop(paths ...string) {
	var files []fyne.URI
	for _, p := range paths {
		files = append(files, storage.NewFileURI(p))
	}
	w.dropped(fyne.Position{}, files)
}

func start(t *testing.T, b firstrun.Backend) *window {
	t.Helper()
	uitest.Theme(look.Light)
	ref, err := assets.Builtin()
	if err != nil {
		t.Fatal(err)
	}
	w := &window{Window: test.NewWindow(nil)}
	t.Cleanup(w.Close)
	work := ui.InlineWork()
	t.Cleanup(work.Close)
	w.SetPadded(false)
	w.Resize(fyne.NewSize(1280, 800))
	w.SetContent(firstrun.NewStart(w, work, ref, b).Content())
	w.Resize(fyne.NewSize(1280, 800))
	return w
}

func press(t *testing.T, w fyne.Window, text string) {
	t.Helper()
	if b := uitest.Find(w.Content(), func(b *xwidget.Button) bool { return b.Text == text }); b != nil {
		b.Tapped(nil)
		return
	}
	t.Fatalf("there is no button %q", text)
}

func openDemo(t *testing.T, w fyne.Window) {
	t.Helper()
	press(t, w, "Open the demo")
	press(t, w, "Open as a host")
}

func TestTheThreeWaysToBeginAreThere(t *testing.T) {
	b := &backend{}
	w := start(t, b)
	uitest.Keep(t, w, "firstrun")
	openDemo(t, w)
	expect.Equal(t, b.demos, []core.Roles{core.RoleHost})
	expect.Equal(t, b.opened, 1)
}

func TestAnEmptyFormSaysWhatIsMissingAndFoundsNothing(t *testing.T) {
	b := &backend{}
	w := start(t, b)
	press(t, w, "Set up a new system")
	uitest.Keep(t, w, "found")
	press(t, w, "Set up the system")
	uitest.Keep(t, w, "found-errors")
	if len(b.founded) != 0 {
		t.Fatal("an empty form founded a system")
	}
	name := uitest.Find(w.Content(), func(f *xwidget.Field) bool { return f.Label == "Your name" })
	if name.Error != "Enter your name" {
		t.Fatalf("of the missing name it says %q", name.Error)
	}
}

func TestAFullFormFounds(t *testing.T) {
	b := &backend{}
	w := start(t, b)
	press(t, w, "Set up a new system")
	fields := map[string]string{"What do you want to call the system?": "Surrey", "Your name": "Siân Rees"}
	for label, value := range fields {
		f := uitest.Find(w.Content(), func(f *xwidget.Field) bool { return f.Label == label })
		f.Control.(*xwidget.TextField).SetText(value)
	}
	org := uitest.All[*xwidget.Lookup](w.Content())[0]
	org.SetChosen(org.Suggest("royal surrey")[0])
	org.OnChosen(org.Chosen)
	press(t, w, "Set up the system")
	want := firstrun.Founding{System: "Surrey", Person: "Siân Rees", Org: "RA2", Board: "S9B9J", Roles: core.RoleLead}
	want.RequireApproval = true
	expect.Len(t, b.founded, 1)
	expect.Equal(t, b.founded[0], want)
	expect.Equal(t, b.opened, 1)
}

func TestAFailureIsASentenceAndLeadsBack(t *testing.T) {
	b := &backend{err: core.Errorf(core.Unavailable, "The disk is full. Free some room and try again.")}
	w := start(t, b)
	openDemo(t, w)
	uitest.Keep(t, w, "failed")
	if b.opened != 0 {
		t.Fatal("it was opened")
	}
	back, ok := w.Canvas().Focused().(*xwidget.Button)
	if !ok || back.Text != "Back to the start" {
		t.Fatalf("the keyboard is at %v", w.Canvas().Focused())
	}
	back.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	if b.opened != 1 {
		t.Error("the folder, which may hold a system by now, is not looked at again")
	}
}

func TestALockedFolderAsksForItsPassphrase(t *testing.T) {
	b := &backend{}
	w := start(t, b)
	work := ui.InlineWork()
	t.Cleanup(work.Close)
	firstrun.Lock(w, work, core.Errorf(core.Locked, "That passphrase does not open it.").On("passphrase"), b)
	uitest.Keep(t, w, "locked")
	field := uitest.Find(w.Content(), func(f *xwidget.Field) bool { return f.Label == "Passphrase" })
	if field.Error != "That passphrase does not open it." {
		t.Errorf("of the wrong one it says %q", field.Error)
	}
	press(t, w, "Unlock")
	if len(b.tried) != 0 || field.Error != "Enter the passphrase" {
		t.Fatalf("an empty one was tried: %q", b.tried)
	}
	pass := field.Control.(*xwidget.TextField)
	if w.Canvas().Focused() != pass.FocusTarget() {
		t.Error("it is not where the keyboard is")
	}
	pass.SetText("four words that last")
	expect.Contains(t, uitest.Painted(pass), "••••")
	expect.Lacks(t, uitest.Painted(pass), "four words")
	press(t, w, "Unlock")
	if len(b.tried) != 1 || b.tried[0] != "four words that last" || b.opened != 1 {
		t.Fatalf("tried %q, opened %d", b.tried, b.opened)
	}
	press(t, w, "Restore a backup")
	press(t, w, "Back")
	press(t, w, "Unlock")
}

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

func TestANewPassphraseIsTypedTwiceAndTheJobGoesOn(t *testing.T) {
	b := &backend{err: core.Errorf(core.Locked, "Set a passphrase.").On(core.FieldNewPassphrase)}
	w := start(t, b)
	openDemo(t, w)
	choose := func(first, second string) {
		for label, text := range map[string]string{"New passphrase": first, "Confirm passphrase": second} {
			uitest.Find(w.Content(), func(f *xwidget.Field) bool { return f.Label == label }).Control.(*xwidget.TextField).SetText(text)
		}
		press(t, w, "Set passphrase")
	}
	choose("too short", "too short")
	uitest.Wants(t, w.Content(), "12 to 200 characters")
	choose("four words that last", "four words that lost")
	uitest.Wants(t, w.Content(), "the same passphrase")
	expect.Len(t, b.tried, 0)

	choose("four words that last", "four words that last")
	expect.Len(t, b.tried, 1)
	expect.Equal(t, b.opened, 1)
}
