package marketplace

import "time"

// Lapses returns the deadline by which somebody must act or the booking expires; zero where there is none.
func (b *Booking) Lapses() Instant {
	switch {
	case b.State == StateRequested && !b.answered():
		return b.Facts.Deadline
	case b.State == StateAccepted:
		return b.ConfirmBy
	}
	return 0
}

// Clashed reports whether the host's side agreed, but the keeper then found the nights taken. Its state is declined,
// although nobody refused the guest.
func (b *Booking) Clashed() bool {
	return b.State == StateDeclined && b.Reason == ReasonDatesNoLongerFree && !b.Consent.IsZero()
}

// ArrivalOverdue reports whether the booking is confirmed and its first night has passed, but no arrival is recorded.
// The guest may be living there, although none of the nights count yet.
func (b *Booking) ArrivalOverdue(today Date) bool {
	return b.State == StateConfirmed && b.ArrivedOn.IsZero() && b.Dates.From < today
}

// Ending returns the step that ended the booking. It may be zero.
func (b *Booking) Ending() Step {
	for _, step := range b.Trail {
		if step.Ref == b.ending {
			return step
		}
	}
	return Step{}
}

// StateAt returns the change's state at a time. An unanswered change lapses at its deadline.
func (c *BookingChange) StateAt(now Instant) ChangeState {
	if c.State == ChangeOpen && now > c.Facts.Deadline {
		return ChangeLapsed
	}
	return c.State
}

// OpenChange returns the proposed change that waits for an answer now, the newest first.
func (b *Booking) OpenChange(now Instant) (*BookingChange, bool) {
	for i := len(b.Changes) - 1; i >= 0; i-- {
		if c := &b.Changes[i]; c.StateAt(now) == ChangeOpen && b.CanTake(c) {
			return c, true
		}
	}
	return nil, false
}

// CanTake reports whether a change could still take effect. Once a booking has ended, only the rent of its nights can.
func (b *Booking) CanTake(c *BookingChange) bool {
	return b.State.Open() || !c.RentFrom.IsZero() && b.stay(nil).Nights() > 0
}

// ended reports whether the booking no longer needs its nights, and from which date; zero means all of them. It returns
// false while an acceptance waits for missing entries, because the state is then unknown.
func (b *Booking) ended() (from Date, ok bool) {
	if b.waits {
		return 0, false
	}
	switch m := b.marked(); m.state {
	case StateRequested, StateWithdrawn, StateDeclined, StateExpired, StateCancelled, StateNoShow:
		return 0, true
	case StateEndedEarly, StateMoved:
		return m.left, true
	case StateDraft, StateAccepted, StateConfirmed, StateArrived, StateCompleted, StateConflict:
	}
	return 0, false
}

const (
	leastTime    = 2 * time.Hour
	eveningHour  = 18
	lastHourLast = 24*time.Hour - time.Second
)

// answerBy returns the deadline for answering about a stay, or confirming it. It is the usual one, but no later than 18:00
// on the day before the first night. If that leaves less than two hours, the limit is 18:00 on the day itself, and then the
// end of that day.
func answerBy(now Instant, first Date) Instant {
	return min(usualDeadline(now), lastChance(now, first))
}

// lastChance returns the latest deadline that a stay's first night allows.
func lastChance(now Instant, first Date) Instant {
	evening := londonTime(first-1, eveningHour*time.Hour)
	soonest := now + Instant(leastTime/time.Second)
	if evening < soonest {
		evening = londonTime(first, eveningHour*time.Hour)
	}
	if evening < soonest {
		evening = londonTime(first, lastHourLast)
	}
	return evening
}

// londonTime returns the instant at a time of day in the United Kingdom.
func londonTime(d Date, ofDay time.Duration) Instant {
	y, m, day := d.Time().Date()
	h := int(ofDay / time.Hour)
	mi := int(ofDay / time.Minute % 60)
	s := int(ofDay / time.Second % 60)
	return InstantOf(time.Date(y, m, day, h, mi, s, 0, London))
}

// nightEnds is the hour until which a time belongs to the previous night.
const nightEnds = 6

// NightOf returns the night that a time belongs to, by the date of its evening. Before 06:00 that is the previous day,
// so a person who lands then needs a bed from that date.
func NightOf(at Instant) Date {
	if local := at.Time().In(London); local.Hour() < nightEnds {
		return at.Date() - 1
	}
	return at.Date()
}

// DayAtDoor returns the date on which a guest reaches their room. After midnight, that is the day after their first night.
func DayAtDoor(firstNight Date, lands Instant) Date {
	if NightOf(lands) == firstNight {
		return lands.Date()
	}
	return firstNight
}

// BookingFilter restricts a list of bookings.
type BookingFilter struct {
	States   []BookingState
	Room     ID
	Arrival  ID
	Mine     bool   // this person's as a host or a lead
	GuestOrg string // or
	HostOrg  string
	From, To Date  // overlapping
	Starts   Range // the first night lies in it; zero is any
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
	Booking   ID
	Room      ID
	RoomTitle string
	Outcode   string
	State     BookingState // as of now
	Dates     Range
	Week      Pence
	Guest     string // name where it may be opened, else the alias
	Sharers   string // the names of everyone still on a shared booking, where they may be opened
	People    int
	Needs     Needs // of the party when the host was asked; sealed for both sides
	Group     string
	GuestOrg  string
	HostOrg   string
	HostName  string
	Deadline  Instant // the next one
	ArrivedOn Date
	LeftOn    Date
	Side      Side // which side this person is on
	Arrival   ID   // the first of the party
	Photo     BlobID
	HasChange bool
	RTRSeen   bool
	Clashed   bool    // see [Booking.Clashed]
	Via       Via     // how the host consented; meaningless before the consent
	Gap       Gap     // why the guest cannot rely on it; Kind is zero if they can
	TurnEnds  Instant // of a requested or declined booking whose call is open; else zero
	MovesIn   Date    `json:"-"` // zero unless it is confirmed and its guests land after the first night
}

// AnswerBy returns the time to tell a host: the end of their turn while it lasts, else the deadline.
func (b BookingRow) AnswerBy(now Instant) Instant {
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
	return b.State.In(StateAccepted, StateConfirmed, StateArrived, StateCompleted, StateEndedEarly, StateNoShow, StateMoved)
}

// BookingDetail is a booking's page.
type BookingDetail struct {
	BookingRow
	Fold       Booking // the folded booking
	Total      Pence   // rent for all nights
	AvgWeek    Pence   // what its rent is compared with, as in reports
	AvgFrom    string  // see System.OriginUnder
	Address    string
	Phone      string
	DoorNotes  string
	Names      []string
	Note       string
	Guardians  []string // of the guest's organisation
	KeptDays   int      // likewise; see System.Retention
	LeadName   string
	RecordedBy string // who recorded the host's consent
	Occupier   Shared // what kind of occupier: from the shared space
	RTRFrom    Date   // the right to rent window: 28 days before the first night
	RTRNeeded  bool
	StaysOn    bool // see [Room.StaysOn]
	Steps      []StepRow
	Actions    []BookingAction // what this person may do now
	HostEmail  string
	KeptHere   bool
	Pickups    []PairingRow // accepted, for the guest's side
	KeeperName string
	Turn       Turn
	Cautions   []string // for the guest's side, until the stay begins; see [Room.Cautions]
	MayCheck   bool     // some of those can be marked as checked; see [Room.ToCheck]

	CheckedUntil Date   // see [Room]
	Provider     string // who lets a room that is not in someone's home

	Tenancy string // [Room.TenancyWarning], until the booking is confirmed

	Clearance Clearance // of its room, for leads, until the booking ends; approval only until it is confirmed

	RoomReference string // from the room's import, for the host's side
	NeedsNow      Needs  // of the guests, for their side while the booking is open

	MovedGuests []MovedGuest // a host is only told while the booking is open

	// On a host's later computer: see [WaitingForGuest] and [WaitingForHome].
	AwaitsGuest, AwaitsAddress bool
	// These say what was sent but cannot be shown here, and what to do. They are usually empty.
	UnreadableMessages, UnreadableAddress string
}

// BookingAction is something that can be done with a booking now.
type BookingAction string

// The actions.
const (
	ActSend     BookingAction = "send" // a draft
	ActWithdraw BookingAction = "withdraw"
	ActAccept   BookingAction = "accept"
	ActDecline  BookingAction = "decline"
	ActConfirm  BookingAction = "confirm"
	ActRelease  BookingAction = "release"
	ActCancel   BookingAction = "cancel"
	ActArrived  BookingAction = "arrived"
	ActLeft     BookingAction = "left"
	ActNoShow   BookingAction = "no_show"
	ActMove     BookingAction = "move"
	ActPropose  BookingAction = "propose_change"
	ActAgree    BookingAction = "agree_change"
	ActRefuse   BookingAction = "refuse_change"
	ActRTR      BookingAction = "right_to_rent"

	ActUndoArrived BookingAction = "undo_arrived"
	ActUndoLeft    BookingAction = "undo_left" // also a move
	ActUndoNoShow  BookingAction = "undo_no_show"
)

// StepRow is a step of the history with a name: "Siân Rees accepted".
type StepRow struct {
	At   Instant
	Who  string
	What string
}

// Letter is a message that this device may open.
type Letter struct {
	At   Instant
	From string
	Mine bool
	Text string
	Ref  Ref // for [EraseLetter]
}

// SideOf returns the person's main side of a booking. The host is on the host's side. Anyone else who may act for both
// sides is on the guest's.
func (r *Room) SideOf(sys *System, b *Booking, a Actor, on Date) Side {
	host, guest := r.Sides(sys, b, a, on)
	switch {
	case host && r.Facts.Host == a.Person:
		return SideHost
	case guest:
		return SideGuest
	case host:
		return SideHost
	}
	return SideNone
}
