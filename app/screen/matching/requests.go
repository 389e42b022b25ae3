package matching

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func helpWords(n match.Need) string {
	if n.At.IsZero() {
		return n.Kind.Label()
	}
	return n.Kind.Label() + " on " + n.Kind.When(n.At)
}

func isRunning(s match.Search) bool {
	return s.State == bookings.CallAsking || s.State == bookings.CallRanOut
}

// searchRow shows how far a search has got, and what the lead can do about it.
func (p *page) searchRow(s match.Search, title fyne.CanvasObject, byPhone map[core.ID]bool) fyne.CanvasObject {
	var buttons []fyne.CanvasObject
	for _, a := range s.Open {
		switch {
		case s.AcceptedTwice():
			buttons = append(buttons, button("Cancel "+a.Name+"’s help", func() { standing.ReleaseVolunteer(p.desk, s, a) }))
		case isRunning(s) && byPhone[a.Pairing] && !a.Consented:
			buttons = append(buttons, button("Phone "+a.Name, func() { p.phone(a.Pairing, "This request is no longer waiting for an answer.") }))
		case isRunning(s) && a.MayAnswer && !a.Consented:
			buttons = append(buttons, button("Record that "+a.Name+" accepted", func() { p.accept(s, a) }),
				button("Record that "+a.Name+" declined", func() { p.decline(a) }))
		}
	}
	if isRunning(s) {
		buttons = append(buttons, quietButton("Stop looking", func() { p.stop(s) }))
	}
	tone, label := standing.Tag(standing.OfSearch(s))
	row := xwidget.VBox(look.Space4, xwidget.Row(look.Space8, xwidget.Grow(title), xwidget.NewTag(tone, label)), xwidget.NewText(xwidget.Body, s.Words))
	if len(buttons) > 0 {
		row.Add(xwidget.Flow(look.Space8, buttons...))
	}
	return row
}

// accept records an answer given by phone. That call is also the moment to ask a driver for their number.
func (p *page) accept(s match.Search, a match.Answer) {
	toast := "You have recorded that " + a.Name + " accepted."
	if s.Kind != core.OfferPickup {
		p.desk.Act(volunteers.AcceptPairing{Pairing: a.Pairing}, toast, nil)
		return
	}
	phone := xwidget.NewTextField("")
	ui.ActForm{
		Title: a.Name + " will meet " + s.Name, Body: helpWords(s.Need) + ".", Verb: "Record as accepted", Toast: toast,
		Fields: []*xwidget.Field{xwidget.NewField("Driver’s phone number (optional)", "This number will appear in the arrival pack. "+
			"Leave it empty to use the number in their contact details.", phone)},
		Command: func() command.Command { return volunteers.AcceptPairing{Pairing: a.Pairing, Phone: phone.Text()} },
	}.Show(p.desk)
}

func (p *page) decline(a match.Answer) {
	p.desk.Act(volunteers.AnswerPairing{Pairing: a.Pairing}, "You have recorded that "+a.Name+" declined.", nil)
}

func (p *page) stop(s match.Search) {
	p.desk.Ask(ui.Question{
		Title: "Stop looking for a volunteer for " + s.Name + "?", Body: "Unanswered requests will be withdrawn and nobody else will be asked.",
		Verb: "Stop looking", Keep: "Keep looking", Destructive: true,
	}, func() {
		p.desk.Act(match.StopSearch{Arrival: s.Arrival, Kind: s.Kind}, "No more volunteers will be asked.", nil)
	})
}
