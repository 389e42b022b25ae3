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
