package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

func TestASafetyIncidentComesBeforeTonightsArrivals(t *testing.T) {
	l := newLead(t)
	l.rows.Landings = []taskrows.Landing{l.withoutBed("Ada", at(0, 20), marketplace.CauseNone)}
	l.rows.Safety.Incidents = []safety.IncidentDue{
		{Incident: safety.Incident{ID: marketplace.ID{8}, Kind: safety.KindMoney, Title: "Money incident about Olive"}},
		{First: true, Quiet: at(-8, 9), Incident: safety.Incident{
			ID: marketplace.ID{9}, Kind: safety.KindSafety, Title: "Safety incident about Hana", Text: "What she told us.",
			Owner: marketplace.ID{7}, OwnerName: "Cora",
		}},
	}
	first := l.agenda(today.Query{Summary: true}).First
	expect.Equal(t, titles(first), []string{
		"Safety incident about Hana has had no note since 7 January 2027", "Ada arrives today at 20:00 and has no bed",
	})
	expect.Equal(t, first[0].Detail, "Cora owns it. Add a note or close it.")
}

func (*lead) GuestName(_, _ marketplace.ID) string { return "Ada" }

func (*lead) RoomTitle(marketplace.ID) string { return "Attic" }

func (*lead) BookingRow(id marketplace.ID) marketplace.BookingRow {
	return marketplace.BookingRow{Booking: id}
}

func TestAGuestWhoHasArrivedIsMovedToTheConfirmedRoom(t *testing.T) {
	l := newLead(t)
	ada := l.lands("Ada", at(-5, 12))
	old, next := &marketplace.Booking{ID: marketplace.ID{8}}, marketplace.ID{9}
	old.ArrivedOn, old.Facts.GuestOrg = at(-5, 12).Date(), "RXX"
	l.rows.Safety.Displaced = []safety.Displaced{{Org: "RXX", Guests: []marketplace.ID{ada.Arrival}, Booking: old, Room: &marketplace.Room{}}}
	l.rows.Rehousing = map[marketplace.ID]taskrows.Rehousing{old.ID: {Confirmed: next}}
	expect.Equal(t, l.agenda(today.Query{Summary: true}).First[0].Ways(), []marketplace.Way{
		{Label: "Record move", Do: marketplace.MoveBooking{Booking: old.ID, To: next}, Open: true},
	})
}

func TestASafetyMoveComesBeforeNewContacts(t *testing.T) {
	l := newLead(t)
	ada := l.lands("Ada", at(-5, 12))
	stay := &marketplace.Booking{ID: marketplace.ID{8}, ArrivedOn: at(-5, 12).Date()}
	stay.Facts.GuestOrg = "RXX"
	tonight := marketplace.Range{From: friday, To: friday + 1}
	l.rows.Safety.Displaced = []safety.Displaced{{Org: "RXX", Guests: []marketplace.ID{ada.Arrival}, Booking: stay, Room: &marketplace.Room{}, Nights: tonight}}
	l.rows.Rehousing = map[marketplace.ID]taskrows.Rehousing{stay.ID: {Confirmed: marketplace.ID{9}}}
	for _, name := range []string{"Bea", "Cy", "Dev", "Eve"} {
		l.rows.Safety.Vacancies = append(l.rows.Safety.Vacancies, marketplace.NameTeam{Arrival: l.lands(name, at(30, 12)).Arrival})
	}
	expect.Equal(t, today.AgendaOf(nameless{l}, &l.rows, today.Query{Summary: true}).First[0].Kind, "move_guest")
}

type nameless struct{ *lead }

func (nameless) ArrivalName(marketplace.ID) string { return "A guest" }
