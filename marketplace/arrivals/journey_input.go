package arrivals

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// JourneyBed is a booking as a journey reads it.
type JourneyBed struct {
	command.PlannedBed
	InHome      bool // not in a residence
	RightToRent bool // seen
	NoAddress   bool
	Undated     bool         // the room has no safety check dates
	WayInAt     core.Instant // see [core.Booking]

	Stopped     bool      // so the guest must not be sent there
	StoppedOn   core.Date // if they are staying there
	Outcode     string
	RentChanged core.Instant
	Home        core.ID // zero if the room has no address
	News        BedNews
}

// JourneyPairing is a pairing of any kind as a journey reads it.
type JourneyPairing struct {
	core.PlannedPickup
	Kind      core.OfferKind
	Volunteer core.ID
	Answered  core.Instant
	Noted     core.Instant // when its sealed details last changed. For a pickup, they are the driver's number
	Heard     core.Date    // the last contact
	Tried     int          // missed contacts since then
	Logged    core.Date    // the last contact, missed or not

	Stopped      bool         // so a pack leaves the volunteer out
	Dropped      core.Instant // when the volunteer stopped, or the lead cancelled
	Confidential bool         // see [volunteers.IsConfidentialHelp]
}

// JourneyInput is all that a plan is worked out from.
type JourneyInput struct {
	System   *core.System
	Reader   core.Actor
	Now      core.Instant
	Template Template
	Arrival  *core.Arrival
	Beds     []JourneyBed
	Pairings []JourneyPairing
	KeptAway []core.ID                                     // people who no longer see this journey, so that no step waits for them
	Open     func(core.Ref) (map[core.Field]string, error) // nil opens nothing
	// Brief works out only what tasks, gaps and counts need today. It leaves out other steps and the team's sealed
	// details, so it often has nothing to decrypt.
	Brief bool
	// OnlyStarted also leaves out the steps that are counted but are nobody's task. See [Journey.HasStarted].
	OnlyStarted bool

	FirstDays FirstDays

	Imported []core.Range  // finished stays from lists
	Misfits  []command.Gap // see [bookings.MisfitOf] and [volunteers.MisfitOf]

	// Upgraded is when this computer began to phone every guest. Stays that had ended by then start nothing.
	Upgraded   core.Date
	MeeterLeft bool // see [guests.MeeterHasLeft]
	// CallsWidened is when it began to phone guests with a bed outside Settle, and to count only a call since the landing.
	CallsWidened core.Date
}
