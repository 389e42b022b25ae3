package standing

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/volunteers"
)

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
