package standing

import (
	"net/url"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
)

// NoticeTag shows whether somebody has been told.
func NoticeTag(n *notice.Notice, now marketplace.Instant) fyne.CanvasObject {
	tone := look.Neutral
	if n.Call != "" {
		tone = look.Warning
	} else if n.State == notice.Mailed || n.State == notice.Telephoned {
		tone = look.Info
	}
	return xwidget.NewTag(tone, n.Status(now))
}

// CallButtons returns what a lead can do about a call that is needed, short of recording an answer.
func CallButtons(desk ui.Desk, n *notice.Notice, told func(marketplace.Receipt)) []fyne.CanvasObject {
	if n.Call == "" {
		return nil
	}
	now := marketplace.InstantOf(desk.Now())
	mark := xwidget.NewButton(xwidget.Quiet, "Mark as contacted", func() { desk.Act(n.Told(now), "You have recorded that you contacted "+n.Who()+".", told) })
	write := xwidget.NewButton(xwidget.Quiet, "Write email", func() {
		link, text := n.Mailto(now)
		WriteEmail(desk, "Email "+n.Who(), link, text)
	})
	missed := xwidget.NewButton(xwidget.Quiet, "No answer", func() { desk.Act(n.NoAnswer(), "You have recorded that nobody answered.", nil) })
	undo := xwidget.NewButton(xwidget.Quiet, "Undo no answer", func() {
		desk.Act(n.UndoNoAnswer(), "The unanswered call has been removed.", nil)
	})
	mark.Compact, write.Compact, missed.Compact, undo.Compact = true, true, true, true
	all := []fyne.CanvasObject{mark, missed}
	if len(n.Told(now)) == 0 {
		all = all[1:]
	}
	if n.Tries.Count > 0 {
		all = append(all, undo)
	}
	if !n.Contact.MailOff && len(n.Told(now)) > 0 {
		all = append(all, write)
	}
	return all
}

// WriteEmail shows a prepared message, to copy or to open in the user's own email program.
func WriteEmail(desk ui.Desk, title, link, text string) {
	caution := xwidget.NewText(xwidget.Body, "Other people may be able to read this email, so do not add the guest’s name "+
		"or details.")
	desk.Dialog(title, xwidget.VBox(look.Space16, caution, xwidget.NewInsetText(text)),
		ui.Verb{Text: "Copy text", Kind: xwidget.Secondary, Do: func() bool {
			fyne.CurrentApp().Clipboard().SetContent(text)
			desk.Toast("The text has been copied.", nil)
			return true
		}},
		ui.Verb{Text: "Open in your email program", Kind: xwidget.Primary, Do: func() bool {
			to, err := url.Parse(link)
			if err != nil || fyne.CurrentApp().OpenURL(to) != nil {
				desk.Fail(marketplace.Errorf(marketplace.Unavailable, "Your email program could not be opened. Copy the text instead."))
				return false
			}
			return true
		}})
}
