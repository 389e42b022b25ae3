package standing

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/volunteers"
)

// NoticeTag shows whether somebody has been told.
func NoticeTag(n *notice.Notice, now core.Instant) fyne.CanvasObject {
	tone := look.Neutral
	if n.NeedsCall() {
		tone = look.Warning
	} else if n.State == notice.Mailed || n.State == notice.Telephoned {
		tone = look.Info
	}
	return xwidget.NewTag(tone, n.Status(now))
}

// CallButtons returns what a lead can do about a call that is needed, short of recording an answer.
func CallButtons(desk ui.Desk, n *notice.Notice, told func(command.Receipt)) []fyne.CanvasObject {
	if n.Call == "" {
		return nil
	}
	now := core.InstantOf(desk.Now())
	mark := xwidget.NewButton(xwidget.Quiet, "Mark as contacted", func() { desk.Act(n.Told(now), "You have recorded that you contacted "+n.Who()+".", told) })
	write := xwidget.NewButton(xwidget.Quiet, "Write email", func() { EmailNotice(desk, n, told) })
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
	if call := DatesCall(desk, n); call != nil {
		all = append([]fyne.CanvasObject{ui.CompactButton(xwidget.Secondary, ui.AgreeDates, call)}, all...)
	}
	return all
}

// DatesCall returns what opens the call about a landing that no longer fits. It is nil for other notices.
func DatesCall(desk ui.Desk, n *notice.Notice) func() {
	if n == nil || !n.NeedsNewDates() || !desk.Me().Speaks(n.GuestOrg) {
		return nil
	}
	return func() { ui.CallAboutDates(desk, n.ID, func() { desk.Go(ui.ChangeDates(n.ID, core.Range{})) }) }
}

// EmailNotice shows a notice as an email, and stays open so that the user can mark it as sent.
func EmailNotice(desk ui.Desk, n *notice.Notice, sent func(command.Receipt)) {
	now := core.InstantOf(desk.Now())
	d := n.Draft(now)
	link, _ := n.Mailto(now)
	send := xwidget.Flow(look.Space8,
		xwidget.NewButton(xwidget.Secondary, "Open in your email program", func() { ui.OpenEmail(desk, link, d.Body) }),
		xwidget.NewButton(xwidget.Quiet, "Copy subject", func() { ui.CopyText(desk, d.Subject, "The subject has been copied.") }),
		xwidget.NewButton(xwidget.Quiet, "Copy text", func() { ui.CopyText(desk, d.Body, "The text has been copied.") }))
	desk.Dialog("Email "+d.Who, xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Body, d.Caution()), send, xwidget.NewInsetText(d.Body)),
		ui.Verb{Text: "Not now", Kind: xwidget.Secondary},
		ui.Verb{Text: "Mark as sent", Kind: xwidget.Primary, Do: func() bool {
			desk.Act(d.Sent, "You have recorded that you emailed "+d.Who+".", sent)
			return true
		}})
}

// WriteEmail shows a prepared message, to copy or to open in the user's own email program.
func WriteEmail(desk ui.Desk, title, link, text string) {
	caution := xwidget.NewText(xwidget.Body, "Other people may be able to read this email. "+
		"If it has details about the guest and you use NHSmail, add [secure] to the subject.")
	ui.ShowEmail(desk, title, caution, link, text)
}

// RecordAccepted records a host's or volunteer's yes. It first asks for a driver's number, because the pack needs it.
func RecordAccepted(desk ui.Desk, n *notice.Notice, done func(command.Receipt)) {
	if !n.AsksDriver() {
		desk.Act(n.Answer(true), "", done)
		return
	}
	phone := xwidget.NewTextField("")
	phone.SetText(n.Phone)
	ui.ActForm{
		Title: "Record that " + n.Who() + " has accepted?", Body: n.Summary(), Verb: "Record as accepted", Done: done,
		Fields: []*xwidget.Field{xwidget.NewField("Driver’s phone number (optional)",
			"Check that the driver is happy for their number to be printed in the arrival pack.", phone)},
		Command: func() command.Command {
			return volunteers.AcceptPairing{Pairing: n.ID, Phone: phone.Text(), NoPhone: phone.Text() == ""}
		},
	}.Show(desk)
}

// RecordDeclined asks before it records a no, which cannot be undone.
func RecordDeclined(desk ui.Desk, n *notice.Notice, done func(command.Receipt)) {
	desk.Ask(ui.Question{
		Title: "Record that " + n.Who() + " has declined?", Body: n.Summary() + " You cannot undo this.",
		Verb: "Record as declined", Keep: "Go back", Destructive: true,
	}, func() { desk.Act(n.Answer(false), "", done) })
}
