package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
)

// twinRoom is a confirmed booking for 2 people, 35 days from now.
type twinRoom struct {
	*markettest.World
	lead, host           *markettest.Device
	room, stay, ada, bea core.ID
	dates                core.Range
}

func newTwinRoom(t *testing.T, needs core.Needs) *twinRoom {
	t.Helper()
	w := markettest.NewWorld(t)
	s := &twinRoom{World: w, lead: w.Join("Tom", "RA2", core.RoleLead), host: w.Join("Siân", "RXX", core.RoleHost)}
	s.room = s.host.Room(func(c *rooms.ListRoom) { c.Facts.Guests, c.Facts.Features = 2, core.StepFree })
	s.ada, s.dates = s.lead.Arrival(), w.Stay(35, 28)
	s.bea = s.lead.Arrival(func(c *arrivals.RecordArrival) { c.Personal.Given, c.Facts.Needs = "Bea", needs })
	s.stay = s.lead.Do(bookings.RequestBooking{Room: s.room, Arrivals: []core.ID{s.ada, s.bea}, Dates: s.dates}).Began[0]
	s.host.Do(bookings.AcceptBooking{Booking: s.stay})
	s.lead.Do(bookings.ConfirmBooking{Booking: s.stay})
	return s
}

func (s *twinRoom) bedGaps(arrival core.ID) (all []command.Gap) {
	for _, g := range s.Gaps(arrival) {
		if !g.OfPickup() {
			all = append(all, g)
		}
	}
	return all
}

func TestClosingOneGuestNeverOffersToCancelForBoth(t *testing.T) {
	s := newTwinRoom(t, 0)
	s.lead.Do(arrivals.CloseArrival{Arrival: s.ada, Reason: core.ReasonArrivalCancelled})
	ways := arrivals.GapWays(s.lead.View(), &s.bedGaps(s.ada)[0], s.ada)
	expect.Len(t, ways, 1)
	s.lead.Do(ways[0].Do)
	expect.Equal(t, s.Booking(s.stay).Guests(), []core.ID{s.bea})
	expect.Len(t, s.bedGaps(s.ada), 0)
	expect.Len(t, s.bedGaps(s.bea), 0)

	s.lead.Do(arrivals.CloseArrival{Arrival: s.bea, Reason: core.ReasonArrivalCancelled})
	s.lead.Do(arrivals.GapWays(s.lead.View(), &s.bedGaps(s.bea)[0], s.bea)[0].Do)
	expect.Equal(t, s.Booking(s.stay).State, core.StateCancelled)
}

func TestOneGuestMovesOutAndTheRoomCountsAsBefore(t *testing.T) {
	s := newTwinRoom(t, 0)
	_, err := s.host.Try(bookings.RemoveGuest{Booking: s.stay, Arrival: s.ada})
	expect.Equal(t, core.CodeOf(err), core.NotAllowed, "a host cannot choose between the guests")

	s.AdvanceTo(s.dates.From + 10)
	s.host.Do(bookings.MarkArrived{Booking: s.stay, On: s.dates.From})
	total := nights.TotalRent(s.Booking(s.stay))
	s.host.Do(bookings.RemoveGuest{Booking: s.stay, Arrival: s.ada, On: s.dates.From + 7})
	b := s.Booking(s.stay)
	expect.Equal(t, b.Held, s.dates)
	expect.Equal(t, nights.TotalRent(b), total)
	expect.Len(t, bookings.AdultChecks(b, s.Today()), 1)
	expect.Len(t, s.bedGaps(s.bea), 0)
	expect.Equal(t, s.bedGaps(s.ada)[0].Nights, core.Range{From: s.dates.From + 7, To: s.dates.To})

	s.lead.Do(bookings.RemoveGuest{Booking: s.stay, Arrival: s.ada, On: s.dates.From + 7, OwnHome: true})
	expect.Len(t, s.bedGaps(s.ada), 0)
	stay := markettest.StaysOf(s.System(), s.Room(s.room), s.Today())[0]
	expect.Equal(t, stay.Paid.Nights(), 10)
	expect.Equal(t, stay.People, 2)

	s.lead.Do(bookings.RemoveGuest{Booking: s.stay, Arrival: s.ada})
	expect.Equal(t, markettest.StaysOf(s.System(), s.Room(s.room), s.Today())[0].Persons, []core.ID{s.bea})
	s.CheckRefold(1, 3)
}

func TestTwoLeadsCannotEmptyASharedBooking(t *testing.T) {
	s := newTwinRoom(t, 0)
	other := s.Join("Ola", "RA2", core.RoleLead)
	other.Offline()
	s.lead.Do(bookings.RemoveGuest{Booking: s.stay, Arrival: s.ada})
	s.Later()
	other.Do(bookings.RemoveGuest{Booking: s.stay, Arrival: s.bea})
	other.Online()
	expect.Equal(t, s.Booking(s.stay).Guests(), []core.ID{s.bea})
	s.CheckRefold(1, 3)
}
