package firstrun

import (
	"cmp"
	"errors"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// Lock asks for the folder's passphrase. It sets the window's content itself, because only a shown field can take the
// focus. err says whether the passphrase was missing or wrong.
func Lock(window fyne.Window, work *ui.Work, err error, b Backend) {
	p := &page{window: window, work: work, backend: b, column: xwidget.Stack()}
	p.start, p.again = func() { p.locked(err, "", b.Open) }, b.Open
	window.SetContent(p.frame())
	p.start()
}

// locked asks for the passphrase and goes on. task is the heading of the work that is waiting, if any.
func (p *page) locked(err error, task string, goOn func()) {
	own, ok := errors.AsType[*core.Error](err)
	if ok && own.Field == core.FieldNewPassphrase {
		p.newPassphrase(task != "", goOn)
		return
	}
	pass := xwidget.NewPasswordField()
	field := xwidget.NewField("Passphrase", "Enter the passphrase that was set for this computer", pass)
	if ok && own.Field != "" {
		field.SetError(own.Message)
	}
	unlock := func() {
		field.SetError(needed(pass.Text(), "Enter the passphrase"))
		if pass.Text() != "" {
			p.backend.Unlock(pass.Text())
			goOn()
		}
	}
	pass.OnSubmitted = func(string) { unlock() }
	pass.Refresh()
	acts := xwidget.ButtonRow(xwidget.NewButton(xwidget.Primary, "Unlock", unlock))
	if task != "" { // unlocking will do more than open Settle
		acts = xwidget.ButtonRow(xwidget.NewButton(xwidget.Primary, "Unlock and continue", unlock),
			xwidget.NewButton(xwidget.Secondary, "Cancel", p.start))
	}
	p.put(look.ReadableWidth,
		xwidget.NewTitle(cmp.Or(task, "Settle is locked")),
		xwidget.NewText(xwidget.Muted, "Settle is locked with a passphrase on this computer. Enter the passphrase to continue."),
		xwidget.NewCard(xwidget.VBox(look.Space24, field, acts)),
		xwidget.NewText(xwidget.Body, "If you have forgotten the passphrase, ask your Settle registrar (who manages access) "+
			"for a new invitation. Or, if you have the recovery file, use it to restore your most recent backup. "+
			"This computer will then rejoin the system with a new security key."),
		xwidget.Row(look.Space16, p.withStartAgain(true, xwidget.NewButton(xwidget.Secondary, "Restore a backup", p.restore))...))
	p.window.Canvas().Focus(pass.FocusTarget())
}

// newPassphrase asks for a passphrase where the password store does not last, and goes on.
func (p *page) newPassphrase(mayCancel bool, goOn func()) {
	const shortest, longest = 12, 200
	pass, again := xwidget.NewPasswordField(), xwidget.NewPasswordField()
	passField := xwidget.NewField("New passphrase", "Use at least 12 characters. For example, choose 4 words that you can remember", pass)
	againField := xwidget.NewField("Confirm passphrase", "", again)
	summary := xwidget.NewErrorSummary(passField, againField)
	submit := func() {
		passField.SetError("")
		againField.SetError("")
		if length := utf8.RuneCountInString(pass.Text()); length < shortest || length > longest {
			passField.SetError("Enter a passphrase of 12 to 200 characters")
		} else if pass.Text() != again.Text() {
			againField.SetError("Enter the same passphrase in both boxes")
		}
		if summary.Update() {
			p.backend.Unlock(pass.Text())
			goOn()
		}
	}
	again.OnSubmitted = func(string) { submit() }
	again.Refresh()
	acts := xwidget.ButtonRow(xwidget.NewButton(xwidget.Primary, "Set passphrase", submit))
	if mayCancel {
		acts.Add(xwidget.NewButton(xwidget.Secondary, "Cancel", p.start))
	}
	p.put(look.ReadableWidth,
		xwidget.NewTitle("Choose a passphrase"),
		xwidget.NewText(xwidget.Muted, "Windows does not keep saved passwords on this computer after you log off. "+
			"Settle will ask for your passphrase each time it starts."),
		summary,
		xwidget.NewCard(xwidget.VBox(look.Space24, passField, againField, acts)),
		xwidget.NewText(xwidget.Body, "Nobody can reset your passphrase. If you forget it, you will need a new invitation."))
	p.window.Canvas().Focus(pass.FocusTarget())
}
