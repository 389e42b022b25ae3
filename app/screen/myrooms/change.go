package myrooms

import (
	"slices"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// addChange turns the task about a proposed change into a card. Its buttons lead to the booking's own dialogs.
func (s *hosting) addChange(p *cards.OwnPage, b stay) {
	now := s.desk.Now()
	open := slices.DeleteFunc(slices.Clone(b.fold.Changes), func(c core.BookingChange) bool {
		return c.StateAt(core.InstantOf(now)) != core.ChangeOpen
	})
	if len(open) != 1 || b.plan.Untold != nil || !p.HasTask(b.Booking, command.TaskAnswerChange) {
		return
	}
	change, page := &open[0], ui.ToID(ui.PageBooking, b.Booking)
	terms := b.pay.After(&b.fold, change, core.DateOf(now), payment.ToHost)
	deadline := xwidget.NewTag(look.Warning, "Answer by "+standing.By(now, change.Facts.Deadline))
	p.Cover(command.TaskAnswerChange, b.Booking)
	p.Requests = append(p.Requests, parts.Card(parts.Head(b.question(change.Facts), "", deadline), parts.Rows(parts.FactsOfTerms(terms.InBrief()...)...),
		xwidget.Flow(look.Space8, buttonTo(s.desk, p.AcceptKind(), "Accept", page.Set("do", "agree")),
			buttonTo(s.desk, xwidget.Secondary, "Decline", page.Set("do", "refuse")),
			buttonTo(s.desk, xwidget.Quiet, "Ask a question", page.Set("do", "ask")))))
}

func (b *stay) question(change core.ChangeProposed) string {
	who := standing.GuestName(b.BookingRow)
	switch more := int(change.Dates.To - b.Dates.To); {
	case change.Week != b.Week:
		return "Can the rent change for " + who + "?"
	case more > 0 && change.Dates.From == b.Dates.From:
		return "Can " + who + " stay " + plural.Of(more, "more night") + "?"
	}
	return "Can the dates change for " + who + "?"
}
