package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

func TestASafetyIncidentComesBeforeTonightsArrivals(t *testing.T) {
	l := newLead(t)
	l.rows.Landings = []today.Landing{l.withoutBed("Ada", at(0, 20), command.CauseNone)}
	l.rows.Safety.Incidents = []safety.IncidentDue{
		{Incident: safety.Incident{ID: core.ID{8}, Kind: safety.KindMoney, Title: "Money incident about Olive"}},
		{First: true, Quiet: at(-8, 9), Incident: safety.Incident{
			ID: core.ID{9}, Kind: safety.KindSafety, Title: "Safety incident about Hana", Text: "What she told us.",
			Owner: core.ID{7}, OwnerName: "Cora",
		}},
	}
	first := l.agenda(today.Query{Summary: true}).First
	expect.Equal(t, titles(first), []string{
		"Safety incident about Hana has had no note since 7 January 2027", "Ada arrives today at 20:00 and has no bed",
	})
	expect.Equal(t, first[0].Detail, "Cora owns it. Add a note or close it.")
}

func (*lead) GuestName(_, _ core.ID) string { return "Ada" }

func (*lead) RoomTitle(core.ID) string { return "Attic" }

func (*lead) BookingRow(id core.ID) bookings.BookingRow {
	return bookings.BookingRow{Booking: id}
}

func TestAGuestWhoHasArrivedIsMovedToTheConfirmedRoom(t *testing.T) {
	l := newLead(t)
	ada := l.lands("Ada", at(-5, 12))
	old, next := &core.Booking{ID: core.ID{8}}, core.ID{9}
	old.ArrivedOn, old.Facts.GuestOrg = at(-5, 12).Date(), "RXX"
	l.rows.Safety.Displaced = []safety.Displaced{{Org: "RXX", Guests: []core.ID{ada.Arrival}, Booking: old, Room: &core.Room{}}}
	l.rows.Rehousing = map[core.ID]today.Rehousing{old.ID: {Confirmed: next}}
	expect.Equal(t, l.agenda(today.Query{Summary: true}).First[0].Ways(), []command.Way{
		{Label: "Record move", Do: bookings.MoveBooking{Booking: old.ID, To: next}, Open: true},
	})
}

func TestASafetyMoveComesBeforeNewContacts(t *testing.T) {
	l := newLead(t)
	ada := l.lands("Ada", at(-5, 12))
	stay := &core.Booking{ID: core.ID{8}, ArrivedOn: at(-5, 12).Date()}
	stay.Facts.GuestOrg = "RXX"
	tonight := core.Range{From: friday, To: friday + 1}
	l.rows.Safety.Displaced = []safety.Displaced{{Org: "RXX", Guests: []core.ID{ada.Arrival}, Booking: stay, Room: &core.Room{}, Nights: tonight}}
	l.rows.Rehousing = map[core.ID]today.Rehousing{stay.ID: {Confirmed: core.ID{9}}}
	for _, name := range []string{"Bea", "Cy", "Dev", "Eve"} {
		l.rows.Safety.Vacancies = append(l.rows.Safety.Vacancies, arrivals.NameTeam{Arrival: l.lands(name, at(30, 12)).Arrival})
	}
	expect.Equal(t, today.AgendaOf(nameless{l}, &l.rows, today.Query{Summary: true}).First[0].Kind, "move_guest")
}

type nameless struct{ *lead }

func (nameless) ArrivalName(core.ID) string { return "A guest" }

func TestAnIncidentSaysWhyItNeedsTheReader(t *testing.T) {
	var x *safety.IncidentDue
	start := func(h *home) {
		h.Safety.Incidents = []safety.IncidentDue{{Incident: safety.Incident{Owner: h.ruth.Person, Text: "He shouted."}}}
		x = &h.Safety.Incidents[0]
	}
	checkHome(t, start, homeCases{
		{"passed on", func(*home) { x.Passed = true }, "has been passed to you … never shouted"},
		{"quiet", func(*home) { x.Quiet = at(-8, 9) }, "no note since 7 January … You own it."},
		{"with a stop", func(*home) { x.Stopped = someID }, "Placements have been stopped"},
		{"about to be deleted", func(*home) { x.Deleted, x.KeptUntil = true, friday+5 }, "deleted after 20 January"},
	})
}

func TestAGuestWhoseHostIsStopped(t *testing.T) {
	var x *safety.Displaced
	plan := func(h *home, p today.Rehousing) {
		p.Guests = x.Guests
		h.Rehousing = map[core.ID]today.Rehousing{someID: p}
	}
	start := func(h *home) {
		b := &core.Booking{ID: someID, State: core.StateConfirmed, Facts: core.BookingFacts{GuestOrg: "RXX"}}
		h.Safety.Displaced = []safety.Displaced{{Org: "RXX", Guests: []core.ID{h.ada}, Room: &core.Room{}, Booking: b, Nights: fortnight}}
		x = &h.Safety.Displaced[0]
		plan(h, today.Rehousing{})
	}
	checkHome(t, start, homeCases{
		{"booked", asIs, "They are booked into … Ask a coordinator before … [Find another room]"},
		{"staying", func(*home) { x.Booking.ArrivedOn = friday }, "Speak to the guest in private today"},
		{"her lead cannot see it", func(h *home) { h.reader, x.Unseen = h.maya, true }, "phone the lead"},
		{"now at another trust", func(*home) { x.Org = "RTP" }, nothing},
		{"a room is free", func(h *home) {
			plan(h, today.Rehousing{Rooms: []bookings.RoomHit{{Room: h.sam.Room(), Title: "Loft"}}})
		}, "[Request “Loft”]"},
		{"another was requested", func(h *home) { plan(h, today.Rehousing{Asked: otherID}) }, "has been requested"},
		{"another has accepted", func(h *home) {
			plan(h, today.Rehousing{Asked: otherID})
			h.row.State = core.StateAccepted
		}, "[Confirm new booking]"},
		{"ready to move", func(h *home) {
			plan(h, today.Rehousing{Confirmed: otherID})
			x.Booking.ArrivedOn = friday
		}, "Record the move once they have left"},
		{"a lead may not have the stop", func(h *home) {
			plan(h, today.Rehousing{Confirmed: otherID})
			x.Warning = "Sam may not have the stop."
		}, "is moving … Sam may not have the stop."},
		{"housed elsewhere", func(h *home) {
			h.Unhoused, x.Booking.ArrivedOn = map[core.ID][]core.Range{h.ada: nil}, friday
		}, "do not need another room … [Record departure]"},
		{"sharers who could be traced", func(h *home) {
			x.Guests, h.arrival.Traceable = []core.ID{h.ada, otherID}, true
			plan(h, today.Rehousing{})
		}, "Ada and Bea need another … [Mark as arranged for Bea]"},
		{"a volunteer instead", func(*home) { x.Booking, x.Offer, x.Pairing = nil, &core.Offer{}, &core.Pairing{} }, "Ada needs another volunteer"},
	})
}

func TestStopsAndApprovalsToLookAt(t *testing.T) {
	checkHome(t, asIs, homeCases{
		{"no stop to review", asIs, nothing},
		{"a new stop", func(h *home) { h.Safety.Stops = []safety.Stop{{Name: "Sam"}} }, "Placements with Sam are stopped"},
		{"a namesake", func(h *home) { h.Safety.Stops = []safety.Stop{{Name: "Sam", Namesake: true}} }, "the same name"},
		{"a stopped contact", func(h *home) {
			h.Safety.Vacancies = []arrivals.NameTeam{{Arrival: h.ada}}
		}, "will not see changes"},
		{"a stopped contact who may see changes", func(h *home) {
			h.Safety.Vacancies = []arrivals.NameTeam{{Arrival: h.ada}}
			h.Safety.Unheard = map[core.ID]string{h.ada: "Sam may not have the stop."}
		}, "Sam may not have the stop. … never will not see changes"},
		{"stops not received", func(h *home) { h.Safety.Awaited = true }, safety.StopsAwaited},
		{"a colleague's new computer", func(h *home) { h.Safety.Unconfirmed = []core.ID{h.maya.Person} }, "Phone Maya"},
		{"one's own new computer", func(h *home) { h.Safety.Unconfirmed = []core.ID{h.ruth.Person} }, "in your name is yours"},
		{"an expired approval", func(h *home) {
			h.Safety.Renewals = []safety.Approval{{State: safety.Expired}}
		}, "approval expired"},
		{"people to approve", func(h *home) { h.Safety.Unchecked = 2 }, "2 hosts and volunteers are waiting"},
	})
}
