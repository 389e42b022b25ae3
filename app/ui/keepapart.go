package ui

import (
	"context"
	"os"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/launch"
	"settle.example/settle/app/internal/location"
	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/synced"
	"settle.example/settle/marketplace"
)

// ShowRecoveryFile asks the user to print or move the recovery file. done runs once it has moved, or they select Close.
func ShowRecoveryFile(desk Desk, title, file string, done func()) {
	var dismiss func()
	finish := func() bool {
		if shell, ok := desk.(*Shell); ok {
			shell.count() // the store cannot announce that a file has gone
		}
		done()
		return true
	}
	problem := xwidget.NewErrorSummary()
	buttons := recoveryButtons(desk.Window(), desk.Work(), settingsOf(desk), file, func(moved string, err error) {
		if err != nil { // the dialog stays, so that they can print the file instead
			problem.Update(marketplace.Sentence(err))
			return
		}
		dismiss()
		desk.Toast("The recovery file has been moved to "+moved+". Store it somewhere safe, away from this computer.", nil)
		finish()
	})
	advice := xwidget.NewText(xwidget.Body, "You will need the recovery file to restore a backup if this computer is lost. "+
		"Anyone who has both the file and a backup can read all your data, so keep them separately.\n\n"+
		"Move the file to a USB stick, or print it and then delete it. The file is saved as "+file+".")
	dismiss = desk.Dialog(title, xwidget.VBox(look.Space16, problem, advice, buttons), Verb{Text: "Close", Kind: xwidget.Secondary, Do: finish})
}

// noSettings stands in where there is no store, and so no shared folder.
type noSettings struct{}

func (noSettings) Setting(context.Context, string) (string, error) { return "", nil }

func settingsOf(desk Desk) location.Settings {
	if shell, ok := desk.(*Shell); ok {
		return shell.o.Store
	}
	return noSettings{}
}

// KeepApart returns buttons that print the recovery file or move it to a stick. The callback runs on the UI goroutine
// with the new path or an error.
//
// Deprecated: use [ShowRecoveryFile], which also keeps the file out of the shared folder.
func KeepApart(w fyne.Window, work *Work, file string, moved func(moved string, err error)) fyne.CanvasObject {
	return recoveryButtons(w, work, noSettings{}, file, moved)
}

func recoveryButtons(w fyne.Window, work *Work, s location.Settings, file string, moved func(string, error)) fyne.CanvasObject {
	return xwidget.Flow(look.Space16,
		xwidget.NewIconButton(xwidget.Secondary, look.IconPrint, "Open file to print", func() {
			if err := launch.File(file); err != nil {
				moved("", marketplace.Errorf(marketplace.Unavailable, "This computer does not have a program that can open "+
					"the file. To print it another way, use the file saved as %s.", file))
			}
		}),
		xwidget.NewIconButton(xwidget.Secondary, look.IconDownload, "Move to a USB stick", func() {
			ChooseFolder(w, work, "Choose the USB stick, or a folder on it", func(folder string) {
				work.Start(func(ctx context.Context) {
					to, err := moveRecovery(ctx, s, file, folder)
					work.Deliver(func() { moved(to, err) })
				})
			})
		}))
}

// moveRecovery also refuses every synced folder, and the user's own. settlectl allows those, so that scripts keep working.
func moveRecovery(ctx context.Context, s location.Settings, file, folder string) (string, error) {
	risk := synced.RecoveryRisk(folder)
	if home, err := os.UserHomeDir(); risk == "" && err == nil && location.Within(folder, home) {
		risk = "This folder is on this computer, so the recovery file would be lost with it."
	}
	if risk != "" {
		return "", marketplace.Errorf(marketplace.Refused, "%s Print the file instead, or choose a USB stick.", risk)
	}
	return location.MoveRecovery(ctx, s, file, folder)
}
