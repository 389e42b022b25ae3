package firstrun

import (
	"cmp"
	"errors"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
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
	pass := xwidget.NewPasswordField()
	field := xwidget.NewField("Passphrase", "Enter the passphrase that was set for this computer", pass)
	if own, ok := errors.AsType[*marketplace.Error](err); ok && own.Field != "" {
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
	acts := xwidget.Row(look.Space16, xwidget.NewButton(xwidget.Primary, "Unlock", unlock))
	if task != "" { // unlocking will do more than open Settle
		acts = xwidget.Row(look.Space16, xwidget.NewButton(xwidget.Primary, "Unlock and continue", unlock),
			xwidget.NewButton(xwidget.Secondary, "Cancel", p.start))
	}
	p.put(look.ReadableWidth,
		xwidget.NewText(xwidget.Title, cmp.Or(task, "Settle is locked")),
		xwidget.NewText(xwidget.Muted, "Settle is locked with a passphrase on this computer. Enter the passphrase to continue."),
		xwidget.NewCard(xwidget.VBox(look.Space24, field, acts)),
		xwidget.NewText(xwidget.Body, "If you have forgotten the passphrase, ask your Settle registrar (who manages access) "+
			"for a new invitation. Or, if you have the recovery file, use it to restore your most recent backup. "+
			"This computer will then rejoin the system with a new security key."),
		xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Restore a backup", p.restore)))
	p.window.Canvas().Focus(pass.FocusTarget())
}
