package firstrun_test

import (
	"testing"

	"settle.example/settle/app/screen/firstrun"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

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
