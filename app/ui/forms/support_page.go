package forms

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/pack"
)

const supportPageLabel = "Save support page"

// WithSupportPageButton puts the button that saves the support page before a page's other actions.
func WithSupportPageButton(desk ui.Desk, data pack.SupportSource, others ...fyne.CanvasObject) []fyne.CanvasObject {
	button := xwidget.NewButton(xwidget.Secondary, supportPageLabel, func() {
		ref, now := desk.Reference(), desk.Now()
		ui.LoadOrFail(desk, new(ui.Latest), func(ctx context.Context) (*pack.SupportPage, error) {
			return pack.ReadSupportPage(ctx, data, ref, now)
		}, func(page *pack.SupportPage) { showSupportPage(desk, page) })
	})
	return append([]fyne.CanvasObject{button}, others...)
}

func showSupportPage(desk ui.Desk, stored *pack.SupportPage) {
	content := xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Body, "This web page is for any international colleague at "+stored.Trust+
		". They can ask for a mentor, coach or buddy, and find the services in your Directory. It names no volunteer, host or guest."))
	input := xwidget.NewTextField("")
	input.SetText(stored.Mailbox)
	field := xwidget.NewField("Your team’s mailbox", "For requests. Guests and hosts will also write to it.", input)
	if stored.Mailbox == "" {
		content.Add(field)
	}
	if advice := stored.Advice(); advice != "" {
		content.Add(xwidget.NewBanner(xwidget.BannerWarning, "", advice))
	}
	submit := func() bool {
		page := *stored
		var err error
		if page.Mailbox, err = members.CheckEmail(input.Text()); err == nil {
			err = page.Check()
		}
		switch {
		case err != nil:
			field.SetError(core.Sentence(err))
		case page.Mailbox != stored.Mailbox:
			desk.Act(pack.SetWords{Org: desk.Me().Org, Topic: "mailbox", Text: page.Mailbox}, "", func(command.Receipt) { saveSupportPage(desk, &page) })
		default:
			saveSupportPage(desk, &page)
		}
		return err == nil
	}
	desk.Dialog(supportPageLabel, content, ui.Verb{Text: "Cancel", Kind: xwidget.Secondary}, ui.Verb{Text: "Save web page", Kind: xwidget.Primary, Do: submit})
}

func saveSupportPage(desk ui.Desk, page *pack.SupportPage) {
	file := ui.FileToSave{
		Title: "Save the support page", Name: "support-page.html", What: "The support page",
		Advice: "Put it on your intranet or attach it to an email.",
	}
	if page.Mailbox != "" {
		file.Advice += " When requests arrive, save the emails and drag them onto the Requests page."
	}
	file.Save(desk, func(ctx context.Context, path string) error {
		return savefile.Write(ctx, path, file.What, page.WriteHTML)
	})
}
