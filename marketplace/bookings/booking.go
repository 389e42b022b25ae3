package bookings

import (
	"cmp"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
)

// BookingFilter restricts a list of bookings.
type BookingFilter struct {
	States   []core.BookingState
	Room     core.ID
	Arrival  core.ID
	Mine     bool   // this person's as a host or a lead
	GuestOrg string // or
	HostOrg  string
	From, To core.Date  // overlapping
	Starts   core.Range // the first night lies in it; zero is any
	Text     string
	Offset   int
	Limit    int
	// Sort is by "dates" (the first night), "guest", "room", "rent", "state" or "next", descending where Desc is set;
	// empty is the latest first night first.
	Sort string
	Desc bool
}

// BookingRow is a booking in a list.
type BookingRow struct {
	Booking   core.ID
	Room      core.ID
	RoomTitle string
	Outcode   string
	State     core.BookingState // as of now
	Dates     core.Range
	Week      core.Pence
	Guest     string // name where it may be opened, else the alias
	Sharers   string // the names of everyone still on a shared booking, where they may be opened
	People    int
	Needs     core.Needs // of the party when the host was asked; sealed for both sides
	Group     string
	GuestOrg  string
	HostOrg   string
	HostName  string
	Deadline  core.Instant // the next one
	ArrivedOn core.Date
	LeftOn    core.Date
	Side      core.Side // which side this person is on
	Arrival   core.ID   // the first of the party
	Photo     core.BlobID
	HasChange bool
	RTRSeen   bool
	Clashed   bool         // see [core.Booking.Clashed]
	Via       core.Via     // how the host consented; meaningless before the consent
	Gap       command.Gap  // why the guest cannot rely on it; Kind is zero if they can
	TurnEnds  core.Instant // of a requested or declined booking whose call is open; else zero
	MovesIn   core.Date    `json:"-"` // zero unless it is confirmed and its guests land after the first night
}

// AnswerBy returns the time to tell a host: the end of their turn while it lasts, else the deadline.
func (b BookingRow) AnswerBy(now core.Instant) core.Instant {
	if b.TurnEnds > now {
		return min(b.TurnEnds, b.Deadline)
	}
	return b.Deadline
}

// Status is the label of the booking's state, except that a clash is not called declined.
func (b BookingRow) Status() string {
	if b.Clashed {
		return "Nights taken"
	}
	return b.State.Label()
}

// Agreed reports whether the booking was accepted and has not since been cancelled or lost.
func (b BookingRow) Agreed() bool {
	return b.State.In(core.StateAccepted, core.StateConfirmed, core.StateArrived, core.StateCompleted, core.StateEndedEarly, core.StateNoShow, core.StateMoved)
}

// BookingDetail is a booking's page.
type BookingDetail struct {
	BookingRow
	Fold       core.Booking // the folded booking
	Total      core.Pence   // rent for all nights
	AvgWeek    core.Pence   // what its rent is compared with, as in reports
	AvgFrom    string       // see System.OriginUnder
	Address    string
	Phone      string
	DoorNotes  string
	Names      []string
	Note       string
	Guardians  []string // of the guest's organisation
	KeptDays   int      // likewise; see System.Retention
	LeadName   string
	RecordedBy string      // who recorded the host's consent
	Occupier   core.Shared // what kind of occupier: from the shared space
	RTRFrom    core.Date   // the right to rent window: 28 days before the first night
	RTRNeeded  bool
	StaysOn    bool // see [core.Room.StaysOn]
	Steps      []StepRow
	Actions    []core.BookingAction // what this person may do now
	HostEmail  string
	KeptHere   bool
	Pickups    []volunteers.PairingRow // accepted, for the guest's side
	KeeperName string
	Turn       Turn
	Cautions   []string // for the guest's side, until the stay begins; see [Cautions]
	MayCheck   bool     // some of those can be marked as checked; see [ToCheck]

	CheckedUntil core.Date // see [core.Room]
	Provider     string    // who lets a room that is not in someone's home

	Tenancy string // [rooms.TenancyWarning], until the booking is confirmed

	Clearance command.Clearance // of its room, for leads, until the booking ends; approval only until it is confirmed

	RoomReference string     // from the room's import, for the host's side
	NeedsNow      core.Needs // of the guests, for their side while the booking is open

	MovedGuests []guests.MovedGuest // a host is only told while the booking is open

	// On a host's later computer: see [command.WaitingForGuest] and [command.WaitingForHome].
	AwaitsGuest, AwaitsAddress bool
	// These say what was sent but cannot be shown here, and what to do. They are usually empty.
	UnreadableMessages, UnreadableAddress string
}

// StepRow is a step of the history with a name: "Siân Rees accepted".
type StepRow struct {
	At   core.Instant
	Who  string
	What string
}

// Letter is a message that this device may open.
type Letter struct {
	At   core.Instant
	From string
	Mine bool
	Text string
	Ref  core.Ref // for [members.EraseLetter]
}

// Words is what every list and page calls a booking: its problem, or else its status.
func (b BookingRow) Words() string { return cmp.Or(b.Problem(), b.Status()) }

// Problem says why the guest cannot rely on a booking. It is empty if they can.
func (b BookingRow) Problem() string {
	if b.Gap.Cause == command.CauseStaying && b.State == core.StateRequested { // this request is the rebooking
		return "Not booked yet"
	}
	return b.Gap.Words()
}

// WholeStay returns the dates to show: those booked, and any nights that the guest stayed before them.
func (b BookingRow) WholeStay() core.Range { return core.WholeStay(b.Dates, b.ArrivedOn) }
