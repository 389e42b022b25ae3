package booking_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/booking"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/office"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
)

func roomsFree(o *office.Office, nights m.Range) int {
	hits, err := o.Lead.FindRooms(o.T.Context(), m.RoomSearch{Dates: nights})
	expect.NoError(o.T, err)
	return len(hits)
}

func TestNightsThatAHostCannotOfferAreNeverFree(t *testing.T) {
	o := office.New(t, true)
	_, id := o.Book(o.Lead, "Maria", 10)
	nights := o.Booking(id).Dates
	o.Online = []*storetest.Computer{o.Lead}
	openChange(o, o.Lead, id)
	o.Choose("Cancel the booking")
	uitest.Wants(t, o.Dialog().Content, "will become available", "Please also")
	o.Choose("The host")
	o.Choose(m.ReasonDatesNoLongerFree.Label())
	uitest.Wants(t, o.Dialog().Content, "will be blocked")
	uitest.Lacks(t, o.Dialog().Content, "Please also")
	o.Press("Cancel booking")
	expect.Equal(t, o.Booking(id).State, m.StateCancelled)
	expect.Equal(t, roomsFree(o, nights), 0)

	o.Online = append(o.Online, o.Host)
	o.Share()
	expect.Equal(t, roomsFree(o, nights), 0)
	o.Do(o.Host, m.OpenDates{Room: o.Room, Ranges: []m.Range{nights}})
	expect.Equal(t, roomsFree(o, nights), 1)
}

func TestDecliningUnavailableDatesBlocksThemUnlessAnotherGuestWantsThem(t *testing.T) {
	o := office.New(t, true)
	_, first := o.Request(o.Lead, "Maria", 10)
	_, second := o.Request(o.Lead, "Blessing", 10)
	o.Do(o.Host, m.DeclineBooking{Booking: first, Reason: m.ReasonDatesNoLongerFree})
	expect.Len(t, o.Listing().Blocks, 0)

	o.Sit(o.Host).Put(booking.New(o.Desk, o.Host.Store, ui.ToID(ui.PageBooking, second).Set("do", "decline")))
	o.Choose(m.ReasonDatesNoLongerFree.Label())
	uitest.Wants(t, o.Dialog().Content, "will be blocked")
	o.Press("Decline")
	expect.Equal(t, roomsFree(o, o.Booking(second).Dates), 0)
}
