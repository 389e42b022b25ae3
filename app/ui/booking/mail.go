package booking

import (
	"net/url"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// mail shows the ready text for a host who rarely opens Settle, to open in the mail program or to copy. It holds nothing
// personal of the guest: mail is not sealed.
func (s *screen) mail() {
	letter := s.b.MailToHost(s.desk.Me(), s.desk.Reference(), marketplace.InstantOf(s.desk.Now()))
	to, err := url.Parse(marketplace.MailtoRequest(letter))
	if err != nil {
		s.desk.Fail(err)
		return
	}
	text := letter.Text()
	s.desk.Dialog("Text for the host", xwidget.VBox(look.Space16, paragraph("It names nobody: mail is not sealed. Open it in your mail program, or copy it into a message or a letter."),
		xwidget.NewInsetText(text)),
		ui.Verb{Text: "Copy the text", Kind: xwidget.Secondary, Do: func() bool {
			fyne.CurrentApp().Clipboard().SetContent(text)
			s.desk.Toast("The text is copied.", nil)
			return true
		}},
		ui.Verb{Text: "Open in the mail program", Kind: xwidget.Primary, Do: func() bool {
			if err := fyne.CurrentApp().OpenURL(to); err != nil {
				s.desk.Fail(marketplace.Errorf(marketplace.Unavailable, "The mail program could not be opened. Copy the text instead."))
				return false
			}
			return true
		}})
}
