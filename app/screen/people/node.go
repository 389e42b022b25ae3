package people

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
)

// nodeButton lets a registrar name an always-on computer as its trust's node, or stop using it. It may be nil.
func (m *memberList) nodeButton(c query.ComputerRow, then func(func()) func()) fyne.CanvasObject {
	desk := m.s.desk
	if !desk.Me().Roles.Has(core.RoleRegistrar) || !c.Named && (!c.AlwaysOn || c.Revoked) {
		return nil
	}
	q := ui.Question{
		Title: "Use this computer for calendars and emails?", Verb: "Use for calendars and emails", Keep: "Go back",
		Body: "The computer will manage room calendars and offers of help for its trust, so it must stay switched on. " +
			"It will also have access to the email addresses of that trust’s members. " +
			"Your IT team will need to set it up to send emails.",
	}
	if c.Named {
		q.Title, q.Verb = "Stop sending emails from this computer?", "Stop sending emails"
		q.Body = "Leads will need to phone hosts and volunteers instead. " +
			"The computer will continue to manage room calendars until you transfer them to another computer."
	}
	b := xwidget.NewButton(xwidget.Secondary, q.Verb, then(func() {
		desk.Ask(q, func() {
			desk.Act(members.NameNode{Device: c.Device, Stop: c.Named}, "Your choice has been saved.", nil)
		})
	}))
	b.Compact = true
	return xwidget.Row(0, b)
}
