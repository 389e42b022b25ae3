package markettest

import (
	"time"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// Home adds a home of the device's person, for two lodgers.
func (d *Device) Home(edit ...func(*rooms.AddHome)) core.ID {
	d.world.tb.Helper()
	c := rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford GU1 3XX"}
	for _, f := range edit {
		f(&c)
	}
	return d.Do(c).Began[0]
}

// Arrival records an arrival of the device's organisation: a nurse who lands at Heathrow five weeks from now in the
// morning and wants a room for 28 nights.
func (d *Device) Arrival(edit ...func(*arrivals.RecordArrival)) core.ID {
	d.world.tb.Helper()
	y, m, day := d.world.Today().Time().AddDate(0, 0, 35).Date()
	landing := time.Date(y, m, day, 6, 5, 0, 0, core.London)
	c := arrivals.RecordArrival{
		Facts: core.ArrivalFacts{
			Group: "nurse", Route: core.RouteInternational, At: core.InstantOf(landing), Airport: "LHR", Nights: 28,
		},
		Personal: core.Personal{Given: "Adaeze", Family: "Nwosu", Flight: "BA 076", Email: "adaeze@example.org"},
	}
	for _, f := range edit {
		f(&c)
	}
	return d.Do(c).Began[0]
}

// Offer makes an offer of the device's person: a pickup at Heathrow, one at a time.
func (d *Device) Offer(edit ...func(*volunteers.MakeOffer)) core.ID {
	d.world.tb.Helper()
	c := volunteers.MakeOffer{Facts: core.OfferFacts{
		Kind: core.OfferPickup, Languages: []string{"en"}, Airports: []string{"LHR"}, Capacity: 1,
	}}
	for _, f := range edit {
		f(&c)
	}
	return d.Do(c).Began[0]
}

// Ask asks for an arrival of the device's organisation and returns the pairing.
func (d *Device) Ask(offer, arrival core.ID) core.ID {
	d.world.tb.Helper()
	return d.Do(volunteers.AskVolunteer{Offer: offer, Arrival: arrival}).Began[0]
}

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
