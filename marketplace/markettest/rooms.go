package markettest

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// Room lists a room of the device's person, live, in a new home of theirs in Guildford at £110.00 a week, and returns
// its id. An edit that sets Facts.Home, or an import key, keeps the home from being added.
func (d *Device) Room(edit ...func(*rooms.ListRoom)) core.ID {
	d.world.tb.Helper()
	today := d.world.Today()
	c := rooms.ListRoom{
		Facts: core.RoomFacts{
			Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford",
			Bed: core.BedDouble, Bathroom: core.BathroomShared, Shared: core.SharedYes,
			Features: core.Wifi | core.Desk | core.Lock, Included: core.IncludesBills, Guests: 1,
			Household: core.Household{Adults: 2, Languages: []string{"en", "cy"}}, Guards: core.Furnished,
		},
		Words:   rooms.RoomWords{Title: "Quiet double room near the hospital", Description: "At the back of the house.", HouseRules: "No smoking."},
		Contact: rooms.RoomContact{Phone: "01632 960100", Email: "host@example.org", DoorNotes: "The blue door"},
		Safety: rooms.RoomSafety{
			VouchedBy: "Ward manager", Gas: today - 60, SmokeAlarm: today - 5, COAlarm: today - 5, Electrical: today - 400,
		},
		Week: 11000,
		Live: true,
	}
	for _, f := range edit {
		f(&c)
	}
	if c.Facts.Home.IsZero() && c.Facts.Supply == core.SupplyHome && c.Facts.Import == [16]byte{} {
		c.Facts.Home = d.Home()
	}
	return d.Do(c).Began[0]
}

// Stay returns the dates of a stay that begins so many days from now.
func (w *World) Stay(inDays, nights int) core.Range {
	from := w.Today() + core.Date(inDays)
	return core.Range{From: from, To: from + core.Date(nights)}
}

// Request asks for a room and returns the booking.
func (d *Device) Request(room, arrival core.ID, dates core.Range) core.ID {
	d.world.tb.Helper()
	return d.Do(bookings.RequestBooking{Room: room, Arrivals: []core.ID{arrival}, Dates: dates}).Began[0]
}

// Booked asks for a room, lets the host accept and confirms, a minute between each, and returns the booking.
func (d *Device) Booked(host *Device, room, arrival core.ID, dates core.Range) core.ID {
	d.world.tb.Helper()
	booking := d.Request(room, arrival, dates)
	d.world.Later()
	host.Do(bookings.AcceptBooking{Booking: booking})
	d.world.Later()
	d.Do(bookings.ConfirmBooking{Booking: booking})
	d.world.Later()
	return booking
}
