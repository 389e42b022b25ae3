package ui

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop/launch"
	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/email"
	"settle.example/settle/marketplace/core"
)

// ShowEmail shows a draft, to copy or to open in the email program. link is its mailto link.
func ShowEmail(desk Desk, title string, above fyne.CanvasObject, link, text string) {
	desk.Dialog(title, xwidget.VBox(look.Space16, above, xwidget.NewInsetText(text)),
		Verb{Text: "Copy text", Kind: xwidget.Secondary, Do: func() bool {
			CopyText(desk, text, "The text has been copied.")
			return true
		}},
		Verb{Text: "Open in your email program", Kind: xwidget.Primary, Do: func() bool { return OpenEmail(desk, link, text) }})
}

// CopyText puts text on the clipboard, and says so.
func CopyText(desk Desk, text, toast string) {
	fyne.CurrentApp().Clipboard().SetContent(text)
	desk.Toast(toast, nil)
}

// OpenEmail opens a mailto link. It copies the text if the link is too long to hold it.
func OpenEmail(desk Desk, link, text string) (opened bool) {
	if launch.Link(link) != nil {
		desk.Fail(core.Errorf(core.Unavailable, "Your email program could not be opened. Copy the text instead."))
		return false
	}
	if email.NeedsPasting(link) {
		CopyText(desk, text, "The text is too long for a link, so it has been copied. Paste it into the email.")
	}
	return true
}
