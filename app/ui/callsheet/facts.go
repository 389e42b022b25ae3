package callsheet

import (
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/parts"
	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
)

// isPlainRequest reports whether the notice asks for a room, and has no news that needs a sentence.
func isPlainRequest(n *notice.Notice) bool {
	hasNews := n.Clashed || !n.Moved.IsZero() || !n.LeadChanged.IsZero() || !n.LeadNumberAt.IsZero()
	return n.Key.Kind == marketplace.TaskAnswerRequest && n.Stage == notice.Asked && n.Stay != nil && !hasNews
}

// requestFacts returns what a host agrees to, for a lead to read out.
func requestFacts(n *notice.Notice, now marketplace.Instant) []parts.Fact {
	rows := n.Stay.Rows(payment.ToHost)
	rows.Trust.Note = "" // when finance gets it can wait until they have accepted
	if rows.Trust.Value != "" && n.GuestOrg != n.Org {
		rows.Trust.Note = "Paid by " + n.Stay.Trust + "."
	}
	room := strings.TrimSpace(n.Reference + " " + marketplace.RoomName(n.RoomTitle, n.Name))
	facts := []parts.Fact{{Label: "Guest", Value: n.Jobs()}, {Label: "Needs", Value: strings.Join(n.Needs.Labels(), ", ")}}
	facts = append(facts, stayFacts(room, rows.Rent, rows.Nights, n.Landing())...)
	for _, row := range rows.Payers() {
		facts = append(facts, factOf(row))
	}
	if n.Due > now {
		facts = append(facts, parts.Fact{Label: "Answer by", Value: n.Due.String()})
	}
	return facts
}

func stayFacts(room string, rent payment.Row, nights marketplace.Range, landing string) []parts.Fact {
	return []parts.Fact{
		{Label: "Room", Value: room},
		{Label: "Arrives", Value: nights.From.Long(), Detail: landing},
		{Label: "Leaves", Value: nights.To.Long() + ", after " + plural.Of(nights.Nights(), "night")},
		factOf(rent),
	}
}

func factOf(row payment.Row) parts.Fact {
	return parts.Fact{Label: row.Label, Value: strings.TrimSpace(row.Value + " " + row.Detail), Detail: row.Note}
}

// factRows rules a line between facts, so that a lead who reads them out can keep their place.
func factRows(facts []parts.Fact) fyne.CanvasObject {
	const labelWidth = 80
	rows := xwidget.VBox(look.Space4)
	for _, f := range facts {
		if f.Value == "" {
			continue
		}
		value := xwidget.VBox(0, xwidget.NewText(xwidget.Body, f.Value))
		if f.Detail != "" {
			value.Add(xwidget.NewText(xwidget.Caption, f.Detail))
		}
		label := xwidget.Sized(labelWidth, xwidget.NewText(xwidget.Muted, f.Label))
		rows.Objects = append(rows.Objects, xwidget.NewRule(), xwidget.TopRow(look.Space8, label, xwidget.Grow(value)))
	}
	return rows
}

// toPassOn returns what else to say on the phone.
func (t topic) toPassOn() string {
	if !t[0].needsCall() {
		return ""
	}
	n := *t.notice()
	if isPlainRequest(&n) { // its facts say who pays, and when the guest lands
		n.Agreement = new(*n.Agreement)
		n.Pays, n.Lands = "", 0
	}
	return n.ToPassOn()
}
