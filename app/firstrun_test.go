package app

import (
	"path/filepath"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/firstrun"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

func (d *testDesktop) enterText(label, text string) {
	d.t.Helper()
	var field *xwidget.Field
	d.until("a field "+label, func() bool {
		on := d.window.Canvas().Overlays().Top()
		if on == nil {
			on = d.window.Content()
		}
		field = uitest.Find(on, func(f *xwidget.Field) bool { return f.Label == label })
		return field != nil
	})
	box := field.Control.(*xwidget.TextField)
	if box.SetText(text); box.OnChanged != nil {
		box.OnChanged(text)
	}
}

func TestRaceAnOfferGoesFromTheStartPageToApprovals(t *testing.T) {
	d := newDesktop(t)
	first := d.emptyFolder()
	first.Open()
	d.press("Offer a room or help")
	d.enterText("Your home postcode", "CF10")
	d.untilItSays("outside England")
	d.enterText("Your home postcode", "GU2 7XX")
	d.untilItSays("You could earn up to £")
	d.wantLabels("the estimate")
	d.press("Continue")
	const laptopHeight = 697 // 768, less the task bar and the title bar
	d.window.Resize(fyne.NewSize(1366, laptopHeight))
	for _, b := range uitest.All[*xwidget.Button](d.window.Content()) {
		if bottom := fyne.CurrentApp().Driver().AbsolutePositionForObject(b).Y + b.Size().Height; bottom > laptopHeight {
			t.Errorf("a button ends at %v, below a laptop's screen", bottom)
		}
	}
	d.press("Write the email")
	d.untilItSays("Enter your name.")
	d.wantLabels("the offer")
	d.enterText("Your full name", "Nora Field")
	d.enterText("Work email", "nora@example.org")
	d.enterText("Address", "4 Invented Road")
	for _, residents := range uitest.All[*xwidget.NumberField](d.window.Content()) {
		residents.SetValue(1)
	}
	trust := uitest.All[*xwidget.Lookup](d.window.Content())[0]
	trust.SetChosen(trust.Suggest("royal surrey")[0])
	d.press("Write the email")
	d.press("Copy email")
	expect.Contains(t, fyne.CurrentApp().Clipboard().Content(), "How can you help? A spare room\nPostcode: GU2 7XX")

	expect.NoError(t, first.Found(t.Context(), firstrun.Founding{System: "Surrey", Person: "Ada Price", Org: "RA2", Roles: core.RoleLead}))
	store, err := sqlite.Open(t.Context(), d.dir, first.options())
	expect.NoError(t, err)
	expect.NoError(t, store.SetSetting(t.Context(), ui.SettingApart, "yes")) // no port is opened here
	expect.NoError(t, store.Close())
	first.Open()
	d.press("Do this later")
	d.enterText("Your work phone number", "07700 900100")
	d.press("Save details")
	d.untilItSays("Get started")
	d.shell.Go(ui.To(ui.PagePeople).Set("view", "approvals"))
	d.press("Paste an offer")
	d.press("Import all")
	d.press("View approvals")
	d.untilItSays("Nora Field")
	uitest.All[*xwidget.Grid](d.window.Content())[0].OnActivated(0)
	d.until("her offer is shown", func() bool { return d.window.Canvas().Overlays().Top() != nil })
	uitest.Wants(t, d.window.Canvas().Overlays().Top(), "Room, GU2", "a week. Offered from today.", "nora@example.org", "Invite to Settle")
	contact, err := d.store.Contact(t.Context(), d.shell.Me().Person)
	expect.NoError(t, err)
	expect.Equal(t, contact.Phone, "07700 900100")
}

func TestRacePressingOpenTwiceOpensTheFolderOnce(t *testing.T) {
	d := newDesktop(t)
	first := d.emptyFolder()
	d.putDemo()
	first.Open()
	first.Open()
	d.untilItSays("Leave the demo")
	expect.Equal(t, d.second, false)
}

func TestSomeoneWhoIsLockedOutCanStartAgain(t *testing.T) {
	t.Setenv("SETTLE_KEYRING", "off")
	const passphrase = "four words that last"
	d := newDesktop(t)
	first := &firstRun{a: d.App}
	expect.NoError(t, d.store.SetPassphrase(t.Context(), passphrase))
	expect.NoError(t, d.outside.Close())
	expect.NoError(t, first.release())
	d.window.Resize(fyne.NewSize(1280, 800))

	first.Unlock("four words that lost")
	first.Open()
	d.untilItSays("That passphrase is not correct")
	expect.Equal(t, first.options().Passphrase, "", "the wrong guess would lock the next key")

	for _, button := range []string{"Use a new invitation", "Start again", "Continue"} {
		d.untilItSays(button)
		uitest.Find(d.window.Content(), func(b *xwidget.Button) bool { return b.Text == button }).Tapped(nil)
	}
	d.untilItSays("How would you like to start?")
	var err error
	d.store, err = sqlite.Open(t.Context(), filepath.Join(d.dir, "locked"), sqlite.Options{Passphrase: passphrase})
	expect.NoError(t, err, "nothing was deleted")
}
