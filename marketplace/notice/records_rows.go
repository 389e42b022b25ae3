package notice

import (
	"settle.example/settle/marketplace/core"
)

// GuestRow is the part of a guest's record that is not sealed.
type GuestRow struct {
	Arrival      core.ID
	HasRecord    bool // false for a colleague who lives here, and until the record reaches this computer
	Closed       bool
	Org          string
	Lead         core.ID // who was named for her, or else entered her
	Lands        core.Instant
	Airport      string
	LandsSince   core.Instant // when the time last changed
	AirportSince core.Instant
	Last         core.Ref // her record's last entry; only from [Records.Guest]
}

// moved returns when the landing last changed, or zero.
func (g *GuestRow) moved() core.Instant { return max(g.LandsSince, g.AirportSince) }

// leadAt returns her lead, unless she has moved to another trust than the one that made an agreement.
func (g *GuestRow) leadAt(org string) core.ID {
	if g.Org != org {
		return core.ID{}
	}
	return g.Lead
}

// BookingRow is a booking as it is stored, so its state is never expired merely because of the time.
type BookingRow struct {
	ID, Lead          core.ID
	Guest             GuestRow // the first who is still on it
	People            int
	Host              core.ID // zero if the room's host is not a member
	IsClaimed         bool    // the host manages the room, rather than her leads
	HostOrg, GuestOrg string

	Room                 core.ID
	Supply               core.Supply
	IsSuspended          bool
	HostHasLeft          bool
	IsOvertaken          bool // it is a request for nights that are held or confirmed for someone else
	IsGivenAway          bool // the same, without those that are only held
	State                core.BookingState
	Dates                core.Range
	Week                 core.Pence
	ArrivedOn, LeftOn    core.Date
	SharerLeftOn         core.Date // the last day on which a sharer left before the booking's end
	EndedBy              core.Side
	Reason               core.Reason
	Clashed              bool // see [core.Booking.Clashed]
	Deadline             core.Instant
	ReinstatedUntil      core.Instant
	LatestChangeDeadline core.Instant

	AskedAt, ConsentedAt, AcceptedAt, ConfirmedAt, EndedAt core.Instant

	NewsAt      core.Instant // when it last ended, or its stay was noted
	GuestsAt    core.Instant // when someone other than the host last changed who is on it
	CorrectedAt core.Instant // when a lead corrected the nights slept
}

// PairingRow is a pairing as it is stored.
type PairingRow struct {
	ID, Lead          core.ID
	Guest             GuestRow
	Offer, Volunteer  core.ID
	Org, GuestOrg     string
	VolunteerHasLeft  bool
	Help              core.OfferKind
	Meeting           core.Instant // of one-off help
	State             core.PairingState
	HasConsented      bool // to a request that waits for the offer's keeper
	EndedBy           core.Side
	Reason            core.Reason
	TurnHours         int // if volunteers are being asked in turn
	Deadline, AskedAt core.Instant
	AnsweredAt        core.Instant
	Briefed           core.Clock // when the volunteer was last sent the guest's details
	FinishedOn        core.Date
	TakenBackAt       core.Instant // by a lead, after it was accepted
	CalledOffAt       core.Instant // the same, or when it ended with a colleague's removal
}

// GuestsBooking is one of the bookings that a guest is on, or was taken off.
type GuestsBooking struct {
	ID, Room, Host, FirstGuest    core.ID
	IsTakenOff                    bool
	State                         core.BookingState
	Dates                         core.Range
	ArrivedOn, LeftOn             core.Date
	Deadline, AskedAt, AcceptedAt core.Instant
}

// OffersPairing is one of an offer's pairings.
type OffersPairing struct {
	ID, Guest                              core.ID
	State                                  core.PairingState
	Meeting, Deadline, AskedAt, AnsweredAt core.Instant
}

// PickupRow is a request to a driver.
type PickupRow struct {
	Driver                     core.ID
	HasLeft                    bool
	State                      core.PairingState
	Meeting, AskedAt, Deadline core.Instant
	Stopped                    core.Instant // when either side called it off
}

// ExpectedGuest is one guest of an agreement.
type ExpectedGuest struct {
	Arrival      core.ID
	Named, Asked core.ID // see [LeadChoice]
	Org          string
	Last         core.Ref // her record's last entry; zero for a colleague who lives here

	HasStayedInRoom bool
	HasBegunAStay   bool // in any room
}

// LedAgreement is an agreement, with who could be its lead.
type LedAgreement struct {
	ID core.ID
	LeadChoice
}

// LoggedNotice is a call or email, or the undoing of an unanswered call.
type LoggedNotice struct {
	Given
	Author       core.DeviceID
	IsUnanswered bool // Address is then the call's ID
	IsUndone     bool
}

// GivenLanding is a guest's present landing, with what was said of it.
type GivenLanding struct {
	Guest GuestRow
	Said  string // see [guests.GaveOtherLanding]
}

// EditedGuest is a guest whose record has changed during a booking.
type EditedGuest struct {
	Booking, Guest, Host core.ID
	AskedAt              core.Instant
}

// EditedHelper is a host or volunteer who may have a new number.
type EditedHelper struct {
	NewNumber
	Known core.Instant // any earlier number is not news
}
