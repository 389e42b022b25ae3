package settings

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
)

// KeyKept is how this computer's key is kept on disk.
type KeyKept int

// The kinds of key storage.
const (
	KeyInFile          KeyKept = iota // in a file that only this account may read
	KeyInKeyring                      // sealed with a secret in the system's keyring
	KeyUnderPassphrase                // locked with a passphrase that is typed
)

// keyWords says how the key is kept, and what that is worth.
var keyWords = map[KeyKept]string{
	KeyInFile: "The key is in a file that only your account can read, because this computer’s password store was not " +
		"available. Anyone who can copy that file can open your data. Set a passphrase for better protection.",
	KeyInKeyring: "The key is protected by your account's password store. " +
		"If your data folder is copied, the copy cannot be opened anywhere else.",
	KeyUnderPassphrase: "The key is locked with your passphrase, which Settle asks for when it starts.",
}

// key builds the card about this computer's key.
func (s *screen) key() fyne.CanvasObject {
	s.keyText, s.keyActs = xwidget.NewText(xwidget.Body, ""), xwidget.Flow(look.Space16)
	return xwidget.NewTitledCard("This computer's key", xwidget.VBox(look.Space16,
		xwidget.NewText(xwidget.Muted, "This key is a secret code that Settle uses to show which changes are yours. "+
			"The key also unlocks the encrypted details that you are allowed to see."), s.keyText, s.keyActs,
		xwidget.NewText(xwidget.Muted, "Settle usually creates a new key automatically when it needs one. "+
			"If you have corrected this computer's date and still cannot save, create one now."),
		xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Create a new key", s.renew))))
}

func (s *screen) showKey(now State) {
	kept := now.Key
	s.keyText.SetContent(keyWords[kept])
	s.keyActs.Objects = nil
	if kept == KeyUnderPassphrase {
		s.keyActs.Add(xwidget.NewButton(xwidget.Secondary, "Change passphrase", s.setPassphrase))
		if !now.KeepPassphrase {
			s.keyActs.Add(xwidget.NewButton(xwidget.Secondary, "Remove passphrase", s.removePassphrase))
		}
	} else {
		s.keyActs.Add(xwidget.NewButton(xwidget.Secondary, "Set a passphrase", s.setPassphrase))
	}
	s.keyActs.Refresh()
}

func (s *screen) setPassphrase() {
	pass, again := xwidget.NewPasswordField(), xwidget.NewPasswordField()
	passField := xwidget.NewField("New passphrase", "Use at least 12 characters. For example, choose 4 words that you can remember", pass)
	againField := xwidget.NewField("Confirm passphrase", "", again)
	ui.ActForm{
		Title: "Lock Settle with a passphrase", Verb: "Set passphrase", Cancel: "Cancel",
		Body:   "If you forget your passphrase, nobody can reset it. You will need your recovery file and a backup to get your data back.",
		Fields: []*xwidget.Field{passField.WithKey("passphrase"), againField},
		Run: func(done func(command.Receipt), failed func(error)) {
			switch {
			case pass.Text() == "":
				passField.SetError("Enter a passphrase")
				failed(nil)
			case pass.Text() != again.Text():
				againField.SetError("Enter the same passphrase in both boxes")
				failed(nil)
			default:
				s.protect(pass.Text(), "Settle will ask for the passphrase when it starts", func() { done(command.Receipt{}) }, failed)
			}
		},
	}.Show(s.desk)
}

func (s *screen) removePassphrase() {
	s.desk.Ask(ui.Question{
		Title: "Remove the passphrase?", Verb: "Remove passphrase", Keep: "Keep passphrase",
		Body: "Settle will start without asking for a passphrase. The key will be kept in your account's password store. " +
			"If there is no password store, it will be kept in a file that only your account can read.",
	}, func() {
		s.protect("", "Settle will start without asking for a passphrase", func() {}, s.desk.Fail)
	})
}

// protect locks the key in the background, which takes a moment by design.
func (s *screen) protect(passphrase, toast string, done func(), failed func(error)) {
	ui.Load(s.desk.Work(), &s.locking, func(ctx context.Context) (computer.RecoveryFile, error) {
		err := s.machine.SetPassphrase(ctx, passphrase)
		return s.machine.Recovery(), err
	}, func(recovery computer.RecoveryFile, err error) {
		if err != nil {
			failed(err)
			return
		}
		s.desk.Toast(toast, nil)
		s.load()
		done()
		if recovery.Path != "" && passphrase != "" { // either it undoes the passphrase, or it would be forgotten with it
			s.desk.Go(ui.Safekeeping())
		}
	})
}

func (s *screen) renew() {
	s.desk.Ask(ui.Question{
		Title: "Create a new key?", Verb: "Create new key", Keep: "Keep current key",
		Body: "The new key will be linked to the old one, so your membership will not change. " +
			"Check this computer's date first. Settle will try to save any work that has a later date again, with today's date.",
	}, func() {
		ui.RunLong(s.desk, "Creating a new key", func(ctx context.Context, _ func(int, int)) error { return s.machine.Renew(ctx) }, func() {
			s.desk.Toast("This computer now has a new key", nil)
			s.load()
		})
	})
}
