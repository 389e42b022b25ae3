package today_test

import (
	"testing"

	"settle.example/settle/internal/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/today"
)

func TestAnEmailedRequestIsOnlyUrgentForThePersonWhoWasAsked(t *testing.T) {
	c := newColleagues(t)
	now := c.Instant()
	a := notice.Agreement{ID: m.ID{1}, Person: c.host, Help: m.OfferBuddy, Stage: notice.Asked, Since: now, AnswerBy: now + 3600}
	a.Node.Active, a.Contact.EmailIn.Seq = true, 1
	rows := taskrows.Rows{
		Pairings:  []taskrows.Pairing{{ID: a.ID, Volunteer: c.host, Kind: a.Help, State: m.PairingAsked, Deadline: a.AnswerBy}},
		CallSheet: notice.CallSheet(notice.Of([]notice.Agreement{a}, now)),
	}
	for who, urgent := range map[string]int{"host": 1, "host's lead": 0} {
		agenda := today.AgendaOf(desk{view: c.all[who].View()}, &rows, today.Query{Summary: true})
		expect.Equal(t, agenda.Urgent, urgent, who)
		expect.Len(t, agenda.Lines, 1-urgent, who)
	}
}
