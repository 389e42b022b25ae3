package storetest

import (
	"testing"
	"time"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// AddArrival records somebody of an organisation who arrives in five weeks.
func AddArrival(t testing.TB, s *sqlite.Store, c *Clock, org string) core.ID {
	t.Helper()
	return Do(t, s, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: org, Group: "nurse", At: core.InstantOf(c.Time.AddDate(0, 0, 35)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"},
	}).Began[0]
}

// AddRoom lists a room that may be asked for.
func AddRoom(t testing.TB, s *sqlite.Store, c *Clock, cell int32) core.ID {
	t.Helper()
	return AddRoomAt(t, s, c, cell, "1 Mill Lane, Guildford")
}

// AddRoomAt is like [AddRoom] for a given address.
func AddRoomAt(t testing.TB, s *sqlite.Store, c *Clock, cell int32, address string) core.ID {
	t.Helper()
	today := core.DateOf(c.Time)
	return Do(t, s, rooms.ListRoom{
		Facts: core.RoomFacts{
			Home: Do(t, s, rooms.AddHome{LodgerLimit: 2, Address: address}).Began[0], Outcode: "GU2",
			Cell: core.Cell{Lat: 5124 + cell, Lon: -60}, Area: "Guildford", Bed: core.BedDouble, Bathroom: core.BathroomShared,
			Shared: core.SharedYes, Guests: 1, Guards: core.Furnished,
		},
		Words: rooms.RoomWords{Title: "Quiet double room"}, Week: 11000, Live: true,
		Safety: rooms.RoomSafety{VouchedBy: "Ann", NoGas: true, SmokeAlarm: today, COAlarm: today, Electrical: today},
	}).Began[0]
}

// Listing is a room of the founder's own that is ready to go live, near the Royal Surrey County Hospital.
func Listing(edit ...func(*rooms.ListRoom)) rooms.ListRoom {
	tested := core.NewDate(2026, 10, 1)
	c := rooms.ListRoom{
		Facts: core.RoomFacts{
			Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -61}, Area: "Guildford", Bed: core.BedDouble,
			Bathroom: core.BathroomPrivate, Shared: core.SharedYes, Features: core.Wifi | core.Desk | core.Lock,
			Guards: core.Furnished,
		},
		Words:   rooms.RoomWords{Title: "Quiet room near the hospital", Description: "On the second floor.", HouseRules: "No shoes indoors."},
		Contact: rooms.RoomContact{Phone: "01632 960123", DoorNotes: "The blue door.", Email: "host@example.org"},
		Safety:  rooms.RoomSafety{VouchedBy: "Ward manager", NoGas: true, SmokeAlarm: tested, COAlarm: tested, Electrical: core.NewDate(2025, 3, 1)},
		Week:    11000, Live: true,
	}
	for _, f := range edit {
		f(&c)
	}
	return c
}

// Nurse is an arrival of the founder's organisation, at six in the morning.
func Nurse(on core.Date, given, family string, edit ...func(*arrivals.RecordArrival)) arrivals.RecordArrival {
	y, m, d := on.Time().Date()
	c := arrivals.RecordArrival{
		Facts: core.ArrivalFacts{
			Group: "nurse", Route: core.RouteInternational, Airport: "LHR", Nights: 28,
			At: core.InstantOf(time.Date(y, m, d, 6, 5, 0, 0, core.London)),
		},
		Personal: core.Personal{Given: given, Family: family, Flight: "BA 076", Email: "nurse@example.org", Reference: "A001"},
	}
	for _, f := range edit {
		f(&c)
	}
	return c
}

// NightlyRent is a rent in pence that a model need not round.
const NightlyRent = 1000

// SetPhone returns the command that changes the user's own number.
func SetPhone(phone string) command.Command { return amend.SetContact{Phone: &phone} }
