package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/today"
)

func TestManyEmailedRequestsAreOnlyUrgentForThePersonWhoWasAsked(t *testing.T) {
	c := newColleagues(t)
	now := c.Instant()
	var rows today.Rows
	var asked []notice.Agreement
	urgentFor := func(who string) int {
		return today.AgendaOf(desk{view: c.all[who].View()}, &rows, today.Query{Summary: true}).Urgent
	}
	for i, forLead := range []int{1, 2, 3, 4, 0} {
		a := notice.Agreement{ID: core.ID{byte(i + 1)}, Person: c.host, Help: core.OfferBuddy, Stage: notice.Asked, Since: now, AnswerBy: now + 3600}
		a.Node.Active, a.Contact.EmailIn.Seq = true, 1
		asked = append(asked, a)
		rows.Pairings = append(rows.Pairings, today.Pairing{ID: a.ID, Volunteer: c.host, Kind: a.Help, State: core.PairingAsked, Deadline: a.AnswerBy})
		rows.CallSheet = notice.CallSheet(notice.Of(asked, now))
		expect.Equal(t, urgentFor("host"), i+1)
		expect.Equal(t, urgentFor("host's lead"), forLead)
	}
}
