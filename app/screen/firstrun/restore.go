package firstrun

import (
	"context"
	"errors"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

// restore shows the form that brings a backup back.
func (p *page) restore() {
	file, recovery, pass := xwidget.NewTextField("No file selected"), xwidget.NewTextField("No file selected"), xwidget.NewPasswordField()
	fileField := xwidget.NewField("Backup file", "Use the most recent backup from your own computer", file)
	recoveryField := xwidget.NewField("Recovery file", "You need this on a new computer, or if you have forgotten your passphrase. "+
		"Your Settle registrar (who manages access) has it. If it was printed, type its last 5 lines into a text file", recovery)
	registrar := xwidget.NewCheckBox("Make me a registrar, because no other registrar is left", nil)
	summary := xwidget.NewErrorSummary(fileField, recoveryField)
	var form fyne.CanvasObject
	back := p.start
	showAgain := func(err error) { // a mistyped key must not cost them the whole form
		back = p.again
		p.put(look.ReadableWidth, xwidget.NewBanner(xwidget.BannerError, "The backup was not restored", core.Sentence(err)), form)
		p.window.Canvas().Focus(recovery.FocusTarget())
	}
	submit := func() {
		fileField.SetError(needed(file.Text(), "Select the backup file"))
		recoveryField.SetError("")
		if registrar.Checked {
			recoveryField.SetError(needed(recovery.Text(), "Select the recovery file to become a registrar"))
		}
		if !summary.Update() {
			return
		}
		given := Restoring{File: file.Text(), Recovery: recovery.Text(), Passphrase: pass.Text(), AsRegistrar: registrar.Checked}
		if given.Recovery != "" { // it opens colleagues' backups too
			given.CheckOwner = askAboutOwner
		}
		p.runRestore(given, showAgain, func() { p.put(look.ReadableWidth, form) })
	}
	form = xwidget.NewForm(submit, xwidget.VBox(look.Space24,
		xwidget.NewTitle("Restore a backup"),
		xwidget.NewText(xwidget.Muted, "When you restore a backup, this computer will rejoin your system under the name of the backup’s owner. "+
			"Settle will keep a copy of any data that is already in its data folder."),
		summary,
		xwidget.NewCard(xwidget.VBox(look.Space24,
			xwidget.VBox(look.Space8, fileField, xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Select backup file", func() { p.pick(file) }))),
			xwidget.VBox(look.Space8, recoveryField,
				xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Select recovery file", func() { p.pick(recovery) }))),
			xwidget.NewField("Recovery file passphrase", "Leave this blank if you did not set one", pass),
			registrar)),
		xwidget.ButtonRow(xwidget.NewButton(xwidget.Primary, "Restore", submit), xwidget.NewButton(xwidget.Secondary, "Back", func() { back() }))))
	p.put(look.ReadableWidth, form)
	p.window.Canvas().Focus(file.FocusTarget())
}

// ownerQuestion stops a restore, so that the user can be asked whether the backup is theirs.
type ownerQuestion struct{ computer.BackupOwner }

func (ownerQuestion) Error() string { return "the backup's owner has not been confirmed" }

func askAboutOwner(owner computer.BackupOwner) error {
	refusal := core.Errorf(core.Refused, "%s", owner.Sentence())
	refusal.Err = ownerQuestion{owner}
	return refusal
}

func (p *page) runRestore(given Restoring, failed func(error), showForm func()) {
	askOrFail := func(err error) {
		question, isQuestion := errors.AsType[ownerQuestion](err)
		if !isQuestion {
			failed(err)
			return
		}
		given.CheckOwner = nil
		p.put(look.ReadableWidth,
			xwidget.NewTitle("Is this your backup?"),
			xwidget.NewInsetText(question.Sentence()),
			xwidget.ButtonRow(
				xwidget.NewButton(xwidget.Primary, "Yes, restore it", func() { p.runRestore(given, failed, showForm) }),
				xwidget.NewButton(xwidget.Secondary, "Choose another backup", showForm)))
	}
	restored := func(sentence string) { p.showNotice("Your data has been restored", sentence) }
	p.runOr(askOrFail, "Restoring the backup", restored, func(ctx context.Context, progress func(int, int)) (string, error) {
		return p.backend.Restore(ctx, given, progress)
	})
}

func (p *page) pick(into *xwidget.TextField) {
	ui.ChooseFile(p.window, p.work, "Select a file", nil, into.SetText)
}

// Trouble explains why the folder cannot be opened, and what to do.
func Trouble(window fyne.Window, work *ui.Work, err error, b Backend) fyne.CanvasObject {
	return NewTrouble(window, work, err, b).Content()
}

// NewTrouble is like [Trouble]. If the data file is damaged, the page can open an invitation.
func NewTrouble(window fyne.Window, work *ui.Work, err error, b Backend) *Start {
	p := &page{window: window, work: work, backend: b, column: xwidget.Stack()}
	p.start, p.again = func() { p.trouble(err) }, b.Open
	p.start()
	return &Start{p, p.frame()}
}

func (p *page) trouble(err error) {
	keyLost := p.backend.KeyLost(err)
	acts := p.withStartAgain(keyLost,
		xwidget.NewButton(xwidget.Primary, "Try again", p.backend.Open),
		xwidget.NewButton(xwidget.Secondary, "Restore a backup", p.restore))
	if p.joinable = !keyLost && errors.Is(err, core.ErrDamaged); p.joinable {
		p.window.SetOnDropped(p.dropped)
		acts = append(acts, xwidget.NewButton(xwidget.Secondary, newInvitationLabel, p.joinAgain))
	}
	parts := []fyne.CanvasObject{
		xwidget.NewTitle("Settle cannot open your data"),
		xwidget.NewBanner(xwidget.BannerError, "", core.Sentence(err)),
		xwidget.NewText(xwidget.Body, "Nothing has been changed. Your data folder is "+p.backend.Folder()+"."),
		xwidget.Flow(look.Space16, acts...),
	}
	if back := p.goBack(err); back != nil {
		parts = append(parts, back)
	}
	p.put(look.ReadableWidth, parts...)
}
