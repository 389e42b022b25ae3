package query

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// Shown finds only what the user may see, in the same snapshot as a query's [command.View].
type Shown interface {
	// ShownBookings returns a booking, or those of a guest or host, by first night, with their folds and steps.
	ShownBookings(of core.ID) ([]bookings.BookingDetail, error)
	// ShownPairings returns those of a guest or volunteer.
	ShownPairings(of core.ID) ([]volunteers.PairingRow, error)
	ShownRooms(host core.ID) ([]rooms.RoomRow, error)
	// ShownEntries returns those in effect of an arrival, room or offer, oldest first. It refuses a hidden arrival.
	ShownEntries(record core.ID) ([]*core.Entry, error)
	// ShownTerms returns what an organisation has stated about who pays, oldest first.
	ShownTerms(org string) ([]*core.Entry, error)
}
