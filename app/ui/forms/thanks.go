package forms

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

// Thank returns the action of a button that drafts an email of thanks and shows it.
func Thank(desk ui.Desk, draft func(context.Context) (thanks.Email, error)) func() {
	var latest ui.Latest
	return func() {
		ui.LoadOrFail(desk, &latest, draft, func(e thanks.Email) {
			content := xwidget.VBox(look.Space16)
			for _, warning := range e.Warnings {
				content.Add(xwidget.NewBanner(xwidget.BannerWarning, "", warning))
			}
			content.Add(xwidget.NewText(xwidget.Body, "You can edit this in your email program before you send it."))
			ui.ShowEmail(desk, "Email "+e.Who, content, e.Link(), e.Body)
		})
	}
}

// ThanksEmail is an email that a lead can send after an offer, an approval or a payment. It is never a task.
type ThanksEmail struct {
	To    core.ID
	Name  string
	Draft func(context.Context, thanks.Source, core.ID) (thanks.Email, error)
}

// DraftThanks drafts the only email, or saves several in a folder.
func DraftThanks(desk ui.Desk, data thanks.Source, all ...ThanksEmail) {
	if len(all) == 0 {
		desk.Toast("There is nobody to email.", nil)
		return
	}
	if len(all) == 1 {
		Thank(desk, func(ctx context.Context) (thanks.Email, error) { return all[0].Draft(ctx, data, all[0].To) })()
		return
	}
	var notes []string
	ui.SaveEmails(desk, "thanks", func(ctx context.Context, folder string, _ func(int, int)) error {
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
		return savefile.WriteDrafts(ctx, folder, ready)
	}, func(saved ui.Outbox) {
		if len(notes) == 0 {
			ui.Saved(desk, saved.Advice(), saved.Folder)
			return
		}
		content := xwidget.VBox(look.Space16, xwidget.NewBanner(xwidget.BannerWarning, "", strings.Join(notes, "\n\n")), saved.Banner(desk, ""))
		desk.Dialog("Before you send the emails", content, ui.Verb{Text: "Close", Kind: xwidget.Secondary})
	})
}

// ThankPaidHostsButtons returns a button if any of a month's hosts have been paid.
func ThankPaidHostsButtons(desk ui.Desk, data thanks.Source, hosts payment.Balances) []fyne.CanvasObject {
	var all []ThanksEmail
	for _, host := range hosts {
		for _, paid := range slices.Backward(host.Payments) {
			if paid.Pence > 0 && !paid.On.IsZero() && !host.ID.IsZero() {
				all = append(all, ThanksEmail{host.ID, host.Name, func(ctx context.Context, src thanks.Source, id core.ID) (thanks.Email, error) {
					return thanks.Paid(ctx, src, id, paid.On)
				}})
				break
			}
		}
	}
	if all == nil {
		return nil
	}
	return []fyne.CanvasObject{xwidget.NewButton(xwidget.Secondary, "Email paid hosts", func() { DraftThanks(desk, data, all...) })}
}
