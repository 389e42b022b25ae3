package arrivals_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestHowARoomEndsForAHotel(t *testing.T) {
	day := core.NewDate(2027, 3, 10)
	nights := func(from, to core.Date) core.Range { return core.Range{From: day + from, To: day + to} }
	staying := &core.Booking{State: core.StateArrived, Dates: nights(-5, 20), ArrivedOn: day - 5}
	coming := &core.Booking{State: core.StateConfirmed, Dates: nights(5, 20)}
	for name, c := range map[string]struct {
		room  arrivals.LeavingRoom
		hotel core.Range
		want  arrivals.RoomEnding
	}{
		"from tonight":            {arrivals.LeavingRoom{Booking: staying}, nights(0, 20), arrivals.RoomLeft},
		"since yesterday":         {arrivals.LeavingRoom{Booking: staying}, nights(-1, 20), arrivals.RoomLeft},
		"from next week":          {arrivals.LeavingRoom{Booking: staying}, nights(7, 20), arrivals.RoomShortened},
		"after the stay":          {arrivals.LeavingRoom{Booking: staying}, nights(20, 25), arrivals.RoomContinues},
		"before she moved in":     {arrivals.LeavingRoom{Booking: staying}, nights(-8, -5), arrivals.RoomContinues},
		"from a stopped room":     {arrivals.LeavingRoom{Booking: staying, Stopped: true}, nights(0, 20), arrivals.RoomContinues},
		"instead of the room":     {arrivals.LeavingRoom{Booking: coming}, nights(5, 20), arrivals.RoomCancelled},
		"on the way to the room":  {arrivals.LeavingRoom{Booking: coming}, nights(5, 8), arrivals.RoomContinues},
		"she may have moved in":   {arrivals.LeavingRoom{Booking: &core.Booking{State: core.StateConfirmed, Dates: nights(-5, 20)}}, nights(-5, 20), arrivals.RoomContinues},
		"while typing the nights": {arrivals.LeavingRoom{Booking: staying}, core.Range{}, arrivals.RoomContinues},
	} {
		expect.Equal(t, c.room.Ending(c.hotel, day), c.want, name)
	}
}

// moveToHotel returns the command for a guest who is staying with Hana.
func moveToHotel(k *storetest.KeptAway, reason core.Reason, edit func(*arrivals.Arrange)) command.Command {
	today, stay := core.DateOf(k.Clock.Time), storetest.Must(k.Lead.BookingDetail(k.T.Context(), k.WithHana))
	hotel := arrivals.Arrange{Arrival: k.Guest, Gap: core.GapBed, Nights: core.Range{From: today, To: today + 9}, Place: millHotel}
	edit(&hotel)
	return arrivals.LeavingRoom{Booking: &stay.Fold, Reason: reason}.For(hotel, today)
}

func TestAMoveToAHotelIsSavedWholeOrNotAtAll(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.BookWithHana()
	k.MoveIn()
	stay := func() bookings.BookingDetail { return storetest.Must(k.Hana.BookingDetail(t.Context(), k.WithHana)) }
	k.WantRefused(k.Lead, moveToHotel(k, core.ReasonTooFar, func(c *arrivals.Arrange) { c.Place.Night = 7950_00 }), "Enter a price")
	k.Share()
	expect.Equal(t, stay().State, core.StateArrived)

	k.Do(k.Lead, moveToHotel(k, core.ReasonSafety, func(*arrivals.Arrange) {}))
	expect.Len(t, otherStays(k), 1)
	expect.Equal(t, stay().State, core.StateEndedEarly)
	expect.Equal(t, stay().Fold.Reason, core.ReasonOther, "the host does not see a safety concern")
	expect.Len(t, storetest.Must(safety.ReadAll(t.Context(), k.Lead, safety.Incidents)), 1)
	k.WantNone("her old host", k.Pages(k.Hana), "Mill Hotel")
}

func TestASafetyConcernIsKeptIfTheHostRecordedTheDepartureFirst(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.BookWithHana()
	k.MoveIn()
	move := moveToHotel(k, core.ReasonSafety, func(*arrivals.Arrange) {})
	k.Do(k.Hana, bookings.MarkLeft{Booking: k.WithHana, On: core.DateOf(k.Clock.Time)})
	k.Do(k.Lead, move)
	expect.Len(t, storetest.Must(safety.ReadAll(t.Context(), k.Lead, safety.Incidents)), 1)
}
