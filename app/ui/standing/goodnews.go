package standing

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/accesslog"
)

// Email is an email that a lead can send after an offer, an approval or a payment. It is never a task.
type Email struct {
	To    core.ID
	Name  string
	Draft func(context.Context, thanks.Source, core.ID) (thanks.Email, error)
}

// Show drafts the only email, or saves several in a folder.
func Show(desk ui.Desk, data thanks.Source, all ...Email) {
	if len(all) == 0 {
		desk.Toast("There is nobody to email.", nil)
		return
	}
	if len(all) == 1 {
		Thank(desk, func(ctx context.Context) (thanks.Email, error) { return all[0].Draft(ctx, data, all[0].To) })()
		return
	}
	var notes []string
	ui.Emails(desk, "thanks", func(ctx context.Context, folder string, _ func(int, int)) error {
		var ready []notice.Draft
		for _, e := range all {
			email, err := e.Draft(ctx, data, e.To)
			if err != nil {
				notes = append(notes, e.Name+" is left out. "+core.Sentence(err))
				continue
			}
			ready = append(ready, email.Draft)
			for _, warning := range email.Warnings {
				notes = append(notes, e.Name+": "+warning)
			}
		}
		if err := desk.RecordExport(ctx, accesslog.Of(accesslog.DraftEmails, len(ready))); err != nil {
			return err
		}
		return savefile.Save(ctx, folder, ready)
	}, func(saved ui.Outbox) {
		if len(notes) == 0 {
			ui.Saved(desk, saved.Advice(), saved.Folder)
			return
		}
		content := xwidget.VBox(look.Space16, xwidget.NewBanner(xwidget.BannerWarning, "", strings.Join(notes, "\n\n")), saved.Banner(desk, ""))
		desk.Dialog("Before you send the emails", content, ui.Verb{Text: "Close", Kind: xwidget.Secondary})
	})
}

// OfRent returns a button if any of a month's hosts have been paid.
func OfRent(desk ui.Desk, data thanks.Source, hosts payment.Balances) []fyne.CanvasObject {
	var all []Email
	for _, host := range hosts {
		for _, paid := range slices.Backward(host.Payments) {
			if paid.Pence > 0 && !paid.On.IsZero() && !host.ID.IsZero() {
				all = append(all, Email{host.ID, host.Name, func(ctx context.Context, src thanks.Source, id core.ID) (thanks.Email, error) {
					return thanks.Paid(ctx, src, id, paid.On)
				}})
				break
			}
		}
	}
	if all == nil {
		return nil
	}
	return []fyne.CanvasObject{xwidget.NewButton(xwidget.Secondary, "Email paid hosts", func() { Show(desk, data, all...) })}
}
