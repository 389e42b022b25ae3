package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/today"
)

func TestALeadsOwnRequestsAreNotCountedWithOtherPeoples(t *testing.T) {
	c := newColleagues(t)
	lead, now := c.all["host's lead"], c.Instant()
	by := now + 10*24*3600
	var rows taskrows.Rows
	var asked []notice.Agreement
	for i, person := range []m.ID{c.host, c.all["another host"].Person, lead.Person} {
		stay, help, host := m.ID{1, byte(i)}, m.ID{2, byte(i)}, m.ID{}
		if person == lead.Person {
			host = person
		}
		rows.Bookings = append(rows.Bookings, taskrows.Booking{ID: stay, Host: host, HostOrg: "RA2", State: m.StateRequested, Deadline: by})
		rows.Pairings = append(rows.Pairings, taskrows.Pairing{ID: help, Volunteer: person, Kind: m.OfferBuddy, State: m.PairingAsked, Deadline: by})
		asked = append(asked,
			notice.Agreement{ID: stay, Room: stay, Person: person, Stage: notice.Asked, Since: now, AnswerBy: by},
			notice.Agreement{ID: help, Help: m.OfferBuddy, Person: person, Stage: notice.Asked, Since: now, AnswerBy: by})
	}
	rows.CallSheet = notice.CallSheet(notice.Of(asked, now))
	for i := range rows.CallSheet {
		rows.CallSheet[i].Call = "" // a call to make would cover the request
	}
	var own []m.ID
	others := map[m.TaskKind][2]int{}
	for _, l := range today.AgendaOf(desk{view: lead.View()}, &rows, today.Query{Summary: true}).Lines {
		switch {
		case l.Kind != m.TaskAnswerRequest && l.Kind != m.TaskAnswerPairing:
		case l.Only != nil:
			own = append(own, l.Only.About)
		default:
			others[l.Kind] = [2]int{l.Count, l.People}
		}
	}
	expect.Equal(t, own, []m.ID{{2, 2}, {1, 2}})
	expect.Equal(t, others, map[m.TaskKind][2]int{m.TaskAnswerRequest: {2, 2}, m.TaskAnswerPairing: {2, 2}})
}
