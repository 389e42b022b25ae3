package safetyrows

import "settle.example/settle/marketplace"

// Privacy is what the copies of stopped people mean for their guests.
type Privacy struct {
	Exposed []Exposed
	Beds    []LateBed
}

// Unbooked returns the nights of the beds that have no booking yet.
func (p Privacy) Unbooked() (all []marketplace.Range) {
	for _, bed := range p.Beds {
		if bed.Booking == nil {
			all = append(all, bed.Days)
		}
	}
	return all
}

// Exposed is a guest whose room may be on the computer of someone who is kept from her.
type Exposed struct {
	Guest  marketplace.ID
	People []string // by name
	Urgent bool
}

// LateBed is a bed that was arranged outside Settle to keep it private, and can now be booked.
type LateBed struct {
	marketplace.Arrangement
	Guest   marketplace.ID
	Org     string
	Booking *marketplace.Booking // for those nights, once there is one
}
