package forms

import (
	"cmp"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/safety"
)

// StoppedBookings returns the open bookings whose rooms the user knows to be stopped.
func StoppedBookings(v command.View) (map[core.ID]bool, error) {
	displaced, err := safety.DisplacedGuests(v)
	stopped := map[core.ID]bool{}
	for _, x := range displaced {
		if x.Booking != nil {
			stopped[x.Booking.ID] = true
		}
	}
	return stopped, err
}

// OwnApproval returns where the user stands as a host or volunteer.
func OwnApproval(v command.View) (safety.Approval, error) {
	approval, err := safety.ApprovalOf(v, core.ID{})
	if err == nil && approval.State != safety.Approved {
		approval.WhoToPhone, err = notice.WhoToPhone(v)
	}
	return approval, err
}

// ApprovalProgress tells hosts and volunteers whether they have been approved. A stop never changes it.
func ApprovalProgress(a safety.Approval) fyne.CanvasObject {
	if a.State == safety.Approved {
		return xwidget.Row(look.Space8, xwidget.NewGlyph(look.IconCheck, look.Success.Figure(), 20), xwidget.Grow(paragraph(a.OwnProgress())))
	}
	return xwidget.NewBanner(xwidget.BannerInfo, a.OwnProgress(), "Every host and volunteer is checked, to keep everyone safe. "+a.WhoToPhone)
}

// ClearanceWarning shows a clearance that has a warning.
func ClearanceWarning(c command.Clearance, actions ...fyne.CanvasObject) *xwidget.Banner {
	if c.Stopped {
		return xwidget.NewBanner(xwidget.BannerError, command.NotAvailable, "", actions...)
	}
	return xwidget.NewBanner(xwidget.BannerWarning, "", c.Warning(), actions...)
}

// SafetyReasonHint says what giving a safety concern as the reason does. about is the side that the concern is about.
func SafetyReasonHint(about core.Side) string {
	if about == core.SideHost {
		return "This opens a safety incident and stops placements with the host. The host will not see this reason."
	}
	return "This opens a safety incident, which only the coordinators and the guest’s recruitment leads can read. " +
		"The guest will not see this reason."
}

// IncidentRow shows someone their own report, or gives a lead the way to an incident.
func IncidentRow(desk ui.Desk, x safety.Incident) fyne.CanvasObject {
	tag := xwidget.NewTag(look.Neutral, "Closed")
	if x.Open {
		tag = xwidget.NewTag(look.Warning, "Open")
	}
	if x.ReporterOnly {
		report := xwidget.VBox(2, xwidget.NewText(xwidget.Strong, "Your report: "+x.Kind.Label()),
			reportStart(desk, x.Text), xwidget.NewText(xwidget.Caption, x.Reported.String()))
		if news := cmp.Or(x.Correction, x.Unread); news != "" {
			report.Add(paragraph(news))
		}
		return xwidget.TopRow(look.Space16, xwidget.Grow(report), tag)
	}
	title := xwidget.NewLink(x.Title, func() { desk.Go(ui.ToID(ui.PageIncident, x.ID)) })
	return xwidget.TopRow(look.Space16, xwidget.Grow(xwidget.VBox(2, title,
		xwidget.NewText(xwidget.Caption, "Reported by "+x.ReportedBy+" on "+x.Reported.Date().Long()))), tag)
}

// reportStart shortens a long report, so that it does not push the page's buttons out of view.
func reportStart(desk ui.Desk, text string) fyne.CanvasObject {
	const mostCharacters, mostLines = 200, 3
	start := []rune(strings.Join(strings.Fields(text), " "))
	if len(start) <= mostCharacters && strings.Count(text, "\n") < mostLines {
		return paragraph(text)
	}
	all := xwidget.NewLink("Read your full report", func() {
		desk.Dialog("Your report", paragraph(text), ui.Verb{Text: "Close", Kind: xwidget.Secondary})
	})
	if len(start) > mostCharacters {
		start = append(start[:mostCharacters], '…')
	}
	return xwidget.VBox(2, paragraph(string(start)), xwidget.Row(0, all))
}

// AnswersRow shows one set of answers. who gave them.
func AnswersRow(who string, a safety.GivenAnswers) fyne.CanvasObject {
	words := paragraph(a.Words())
	if a.Safe == core.WishNo && !a.Misfiled {
		words.Style, words.Color = xwidget.Strong, look.Danger.Figure()
	}
	return xwidget.VBox(2, xwidget.NewText(xwidget.Caption, who+", "+a.At.Date().Long()), words)
}

// CorrectableAnswers is [AnswersRow] for a lead, who can mark a guest's answers as a mistake.
func CorrectableAnswers(desk ui.Desk, who string, a safety.GivenAnswers) fyne.CanvasObject {
	if a.From != core.SideGuest || a.Misfiled {
		return AnswersRow(who, a)
	}
	question := ui.Question{
		Title: "Were these answers recorded by mistake?", Verb: "Mark as a mistake", Keep: "Go back", Destructive: true,
		Body: "The answers will no longer count. This does not close an incident or resume placements. " +
			"If the call was also a mistake, undo “First call” under “All steps”. Correct any wrong arrival on the booking. " +
			"If you recorded a right to rent check that nobody made, ask the host to make it now.",
	}
	misfile := func() {
		desk.Act(safety.MisfileAnswers{Booking: a.Booking, Guest: a.Guest, At: a.At}, "The answers have been marked as a mistake.", nil)
	}
	return parts.Line(AnswersRow(who, a), ui.CompactButton(xwidget.Quiet, question.Verb, func() { desk.Ask(question, misfile) }))
}
