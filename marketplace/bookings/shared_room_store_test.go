package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestASharerWhoIsTakenOffARequestNeedsABedAgain(t *testing.T) {
	t.Parallel()
	k := storetest.NewKeptAway(t, core.RoleHost)
	facts := storetest.Must(k.NewHost.RoomDetail(t.Context(), k.NewRoom)).Facts
	facts.Guests = 2
	k.Do(k.NewHost, rooms.ChangeRoom{Room: k.NewRoom, Facts: facts})
	sharer := k.SecondRecord("Bola")
	k.Do(k.Lead, bookings.CallHosts{Arrivals: []core.ID{k.Guest, sharer}, Nights: k.Dates, Rooms: []core.ID{k.NewRoom}})
	expect.Len(t, storetest.Must(k.Lead.Market(t.Context())).People, 0)
	request := storetest.Must(k.Lead.Bookings(t.Context(), bookings.BookingFilter{}))[0].Booking
	k.Do(k.Lead, bookings.RemoveGuest{Booking: request, Arrival: sharer})
	waiting := storetest.Must(k.Lead.Market(t.Context())).People
	expect.Len(t, waiting, 1)
	expect.Equal(t, waiting[0].Arrival, sharer)
}
