package standing

import (
	"context"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/notice/thanks"
)

// Thank returns the action of a button that drafts an email of thanks and shows it.
func Thank(desk ui.Desk, draft func(context.Context) (thanks.Email, error)) func() {
	var latest ui.Latest
	return func() {
		ui.DeskworkLoad(desk, &latest, draft, func(e thanks.Email) {
			content := xwidget.VBox(look.Space16)
			for _, warning := range e.Warnings {
				content.Add(xwidget.NewBanner(xwidget.BannerWarning, "", warning))
			}
			content.Add(xwidget.NewText(xwidget.Body, "You can edit this in your email program before you send it."))
			showEmail(desk, "Email "+e.Who, content, e.Link(), e.Body)
		})
	}
}
