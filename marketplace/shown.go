package marketplace

// Shown finds only what the user may see, in the same snapshot as a query's [View].
type Shown interface {
	// ShownBookings returns a booking, or those of a guest or host, by first night, with their folds and steps.
	ShownBookings(of ID) ([]BookingDetail, error)
	// ShownPairings returns those of a guest or volunteer.
	ShownPairings(of ID) ([]PairingRow, error)
	ShownRooms(host ID) ([]RoomRow, error)
	// ShownEntries returns those in effect of an arrival, room or offer, oldest first. It refuses a hidden arrival.
	ShownEntries(record ID) ([]*Entry, error)
	// ShownTerms returns what an organisation has stated about who pays, oldest first.
	ShownTerms(org string) ([]*Entry, error)
}
