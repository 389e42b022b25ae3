package callsheet

import (
	"strings"

	"settle.example/settle/app/internal/parts"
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
func requestFacts(n *notice.Notice) []parts.Fact {
	rows := n.Stay.Rows(payment.ToHost)
	rows.Trust.Note = "" // when finance gets it can wait until they have accepted
	if rows.Trust.Value != "" && n.GuestOrg != n.Org {
		rows.Trust.Note = "Paid by " + n.Stay.Trust + "."
	}
	room := strings.TrimSpace(n.Reference + " " + marketplace.RoomName(n.RoomTitle, n.Name))
	facts := stayFacts(room, rows.Rent, rows.Nights)
	for _, row := range rows.Payers() {
		facts = append(facts, factOf(row))
	}
	return facts
}

func stayFacts(room string, rent payment.Row, nights marketplace.Range) []parts.Fact {
	return []parts.Fact{
		{Label: "Room", Value: room},
		factOf(rent),
		{Label: "Arrives", Value: nights.From.Long()},
		{Label: "Leaves", Value: nights.To.Long()},
	}
}

func factOf(row payment.Row) parts.Fact {
	if row.Detail != "" && row.Note != "" {
		row.Detail += ". "
	}
	return parts.Fact{Label: row.Label, Value: row.Value, Detail: row.Detail + row.Note}
}

// toPassOn returns what else to say on the phone.
func (it *item) toPassOn() string {
	if !it.needsCall() {
		return ""
	}
	n := *it.notice
	if isPlainRequest(&n) { // its facts say who pays
		n.Agreement = new(*n.Agreement)
		n.Pays = ""
	}
	return n.ToPassOn()
}
