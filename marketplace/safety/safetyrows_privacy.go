package safety

import "settle.example/settle/marketplace/core"

// Privacy is what the copies of stopped people mean for their guests.
type Privacy struct {
	Exposed []Exposed
	Beds    []LateBed
	Doubts  []Doubt
}

// Unbooked returns the nights of the beds that have no booking yet.
func (p Privacy) Unbooked() (all []core.Range) {
	for _, bed := range p.Beds {
		if bed.Booking == nil {
			all = append(all, bed.Days)
		}
	}
	return all
}

// Exposed is a guest whose room may be on the computer of someone who is kept from her.
type Exposed struct {
	Guest  core.ID
	People []string // by name
	Urgent bool
}

// LateBed is a bed that was arranged outside Settle to keep it private, and can now be booked.
type LateBed struct {
	core.Arrangement
	Guest    core.ID
	Org      string
	Booking  *core.Booking // for those nights, once there is one
	Recorded bool          // its first night counts towards a stay already
	Refused  bool          // a host has declined or cancelled those nights
}

// Doubt is something about a protected guest's nights that only her lead can check.
type Doubt struct {
	Kind    DoubtKind
	Guest   core.ID
	Org     string
	Booking *core.Booking
	Bed     core.Arrangement
	Name    string
}

// DoubtKind says which fields of a Doubt apply.
type DoubtKind uint8

// The kinds.
const (
	LaterDeparture DoubtKind = iota // the stopped host has lengthened Booking
	OldBed                          // she has left Bed, or it became a booking whose host is now stopped too
	AnotherStop                     // Name has been stopped since, and Bed may be theirs
)
