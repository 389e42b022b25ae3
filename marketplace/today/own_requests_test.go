package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/today"
)

func TestALeadsOwnRequestsAreNotCountedWithOtherPeoples(t *testing.T) {
	c := newColleagues(t)
	lead, now := c.all["host's lead"], c.Instant()
	by := now + 10*24*3600
	var rows today.Rows
	var asked []notice.Agreement
	for i, person := range []core.ID{c.host, c.all["another host"].Person, lead.Person} {
		stay, help, host := core.ID{1, byte(i)}, core.ID{2, byte(i)}, core.ID{}
		if person == lead.Person {
			host = person
		}
		rows.Bookings = append(rows.Bookings, today.Booking{ID: stay, Host: host, HostOrg: "RA2", State: core.StateRequested, Deadline: by})
		rows.Pairings = append(rows.Pairings, today.Pairing{ID: help, Volunteer: person, Kind: core.OfferBuddy, State: core.PairingAsked, Deadline: by})
		asked = append(asked,
			notice.Agreement{ID: stay, Room: stay, Person: person, Stage: notice.Asked, Since: now, AnswerBy: by},
			notice.Agreement{ID: help, Help: core.OfferBuddy, Person: person, Stage: notice.Asked, Since: now, AnswerBy: by})
	}
	rows.CallSheet = notice.CallSheet(notice.Of(asked, now))
	for i := range rows.CallSheet {
		rows.CallSheet[i].Call = "" // a call to make would cover the request
	}
	var own []core.ID
	others := map[core.TaskKind][2]int{}
	for _, l := range today.AgendaOf(desk{view: lead.View()}, &rows, today.Query{Summary: true}).Lines {
		switch {
		case l.Kind != command.TaskAnswerRequest && l.Kind != command.TaskAnswerPairing:
		case l.Only != nil:
			own = append(own, l.Only.About)
		default:
			others[l.Kind] = [2]int{l.Count, l.People}
		}
	}
	expect.Equal(t, own, []core.ID{{2, 2}, {1, 2}})
	expect.Equal(t, others, map[core.TaskKind][2]int{command.TaskAnswerRequest: {2, 2}, command.TaskAnswerPairing: {2, 2}})
}
