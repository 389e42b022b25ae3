package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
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
