package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// letAcceptanceExpire moves to the second day of a stay that the host accepted, and that nobody confirmed.
func letAcceptanceExpire(p *storetest.Plan) {
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking})
	p.SetDay(0)
	requestLate(p)
	p.Do(p.Host, bookings.AcceptBooking{Booking: p.Booking})
	p.SetDay(2)
	p.Equal(p.Stay(p.Lead).State, core.StateExpired)
}

func TestHerOwnExpiredBookingIsNotAnotherGuests(t *testing.T) {
	t.Parallel()
	p := storetest.NewPlan(t)
	letAcceptanceExpire(p)
	p.Do(p.Host, rooms.HandKeeper{Room: p.Room, To: p.Founder.Device()})
	stay := currentStayOf(p)
	stay.LivesThere = true
	p.Do(p.Founder, stay)
	wantOneStay(p, p.Host, core.StateArrived, p.Dates)
}

func TestPastNightsOfHerOwnBookingLeadToItsArrival(t *testing.T) {
	t.Parallel()
	p := storetest.NewPlan(t)
	p.SetDay(2)
	slept := core.Range{From: p.Dates.From, To: p.Dates.From + 2}
	_, err := p.Lead.Do(t.Context(), bookings.NoteStay{Room: p.Room, Arrivals: []core.ID{p.Guest}, Nights: slept})
	expect.Contains(t, core.Sentence(err), "Record their arrival on that booking")
	p.Do(p.Lead, command.WayIn(err).Do)
	p.Equal(p.Stay(p.Lead).ArrivedOn, p.Dates.From)
}
