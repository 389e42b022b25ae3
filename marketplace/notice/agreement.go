package notice

import (
	"cmp"
	"context"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
)

// Source is the store.
type Source interface {
	// Notices returns the notices of one booking or pairing. For a zero id it returns the current ones that concern
	// the user.
	Notices(ctx context.Context, about core.ID) ([]Notice, error)
}

// Stage is how far a booking or pairing has got.
type Stage uint8

// The stages.
const (
	Over      Stage = iota // there is no news
	Asked                  // and not answered
	Accepted               // and not confirmed
	Confirmed              // and not started
	Cancelled              // after it was accepted
	Withdrawn              // before it was answered
)

// Agreement is a booking or pairing, with how to reach its host or volunteer.
type Agreement struct {
	ID, Arrival, Lead core.ID
	Person            core.ID // zero if the room's host is not a member
	Org, GuestOrg     string
	Stage             Stage
	Since             core.Instant // when it reached that stage
	ByThem            bool         // the host or volunteer brought that about
	AnswerBy          core.Instant // the end of their turn, if that is before the deadline
	Deadline          core.Instant
	Stopped           bool // placements with them are, so no lead should chase them
	Own               bool // the user is the host or volunteer
	ForCoordinator    bool // it has ended and they are stopped, so the user must leave any call to a coordinator

	Room    core.ID // zero for a pairing
	OfTrust bool    // the room has no host to tell
	Dates   core.Range
	Week    core.Pence
	People  int
	Changes []Change
	Closed  []ClosedChange // oldest first

	Cause     EndingCause             // of an ending that nobody chose
	GuestCame bool                    // an arrival is recorded, whatever the stage
	LeftEarly bool                    // a guest has gone, perhaps for their safety, and no lead has told the host
	Departure bookings.EarlyDeparture // zero unless it is news to the host
	Upgraded  core.Instant            // when this computer stopped using a version that gave less news

	HeardCancelled core.Instant // when they were told of a cancellation that had already been undone
	CorrectedAt    core.Instant // when a lead corrected the nights slept, if that was recently

	HasAnother   bool // it is off, but the same guest has another booking with this host
	ImportUndone bool // that is why it was cancelled, which says nothing about the real stay
	Clashed      bool // it counts as cancelled, because the host had agreed; see [core.Booking.Clashed]

	LeadChanged core.Instant // when Lead took over from someone who left
	LeadPhone   string       // that was given then, for every member to read

	Staying  bool         // the guest has moved in
	CameOn   core.Date    // which is before Dates, if the stay was entered late
	NumberAt core.Instant // when the guest's phone number changed, for someone without Settle
	NameAt   core.Instant // the same for their name

	Unconfirmed bool // the stay has begun, and the host has not heard that it is confirmed

	LeadNumberAt core.Instant // and for the lead's number

	GuestsAt core.Instant // when someone left or rejoined a shared booking
	PayerAt  core.Instant // when it changed who pays, if that was recently and after they agreed

	Offer   core.ID
	joined  []Notice // see [byOuting]
	Help    core.OfferKind
	Meeting core.Instant // of one-off help
	Arrives core.Date    // the day of the landing, for ongoing help
	Ended   bool         // ongoing help stopped because the guest left, so it is not called cancelled

	Others   int          // who still share the trip, where this person's part in it has changed
	OthersAt core.Instant // when the last of them is to be met
	Replaced bool         // it was cancelled, and they have been asked again about the same person

	Lands   core.Instant // zero if the landing does not affect them
	Airport string
	Moved   core.Instant // when the landing last changed, if that was after Since or Crossed is set
	Crossed bool         // the lead who confirmed the room or asked the driver had not heard of that change

	FirstNight bookings.FirstNight // may be zero, unless the guests land late

	Sharers []Landing // every guest of a shared booking

	Heard        Heard        // zero unless something may have changed the terms
	TermsAt      core.Instant // when that last happened
	ComparedFrom core.Instant // when this computer stopped using a version that compared no terms
	PromisedFrom core.Instant // the same for one that did not say when rent starts, or confirm changes
	ExpectedFrom core.Instant // and for one that had no [Terms.Expected]

	Introduction Introduction

	WasLanding core.Instant // when the driver was asked; zero if not known, or if no edit to the flight can affect them
	WasAirport string

	AskedAt, AcceptedAt core.Instant
	// Delivery is how far the change at each of these times has got. It is nil if they cannot read about it in Settle.
	Delivery map[core.Instant]computer.Delivery

	Reach
	BeforeNode bool // it reached its stage before the trust named a node
	Given      []Given
	Unanswered []Try // since a lead last reached them

	Details
}

// Reach is what every computer knows about reaching a person.
type Reach struct {
	Contact    members.ContactDetails
	Refused    bool // the relay does not know the address
	UsesSettle bool
	HasLeft    bool // they may have died, so only a lead can decide to write
	Node       core.NamedNode
}

// Change is a lead's proposal that is waiting for the host.
type Change struct {
	ID              core.ID
	Dates           core.Range
	Week            core.Pence
	RentFrom        core.Date // of a corrected rent
	Asked, Deadline core.Instant
}

// Given is a notice in the log.
type Given struct {
	Key     core.NoticeKey
	Outcome core.NoticeOutcome
	At      core.Instant
	Address core.ID // of the entry that held the email address
	ByLead  bool    // it was emailed from a lead's own mailbox
	Clock   core.Clock
	Terms   string // see [Given.Recorded]
}

// Details are the texts of an agreement. They take time to read, so [Agreement.Describe] adds them when needed.
type Details struct {
	Name, RoomTitle, LeadName, LeadOrgName, OrgName string
	Tenancy                                         string // [rooms.TenancyWarning]
	Pays                                            string // who pays the rent; the desk adds it
	Going                                           string // the town and first part of the postcode that a driver goes to; the desk adds it

	// The [Desk] adds these for a host's email.
	Stay     *payment.Stay
	OnlyRoom bool // the host has no other, so it needs no name

	LeadsOwnNumber string // the desk adds it for a draft

	// These are sealed. An email only has those in an [Introduction].
	Phone, Email, Reference, Guest string
	Needs                          core.Needs
	Note                           string // from the lead to the host; the node only has it if it was released

	leadsToAsk       string    // if the user cannot record the answer
	roomDetailsIn    core.Ref  // stands for Email, if only the room has one
	howToReach       string    // the lead, once it is confirmed
	checkFrom        core.Date // when the host can check the right to rent; zero if there is no need
	checkIsOpen      bool      // that day has come
	needsCheck       bool      // even if one is recorded
	lacksSafetyDates bool
	needsElectrical  bool
	takesLodgers     bool
	hasAgreement     bool // see [Notice.WithAgreement]

	domains *members.MailDomains // that the guest's trust has listed; nil if there are none

	booking    *core.Booking
	jobs, aJob string // see [jobsOf]
	arrived    core.Date
	counted    core.Range
	total      core.Pence // of those nights
	continues  bool       // see [core.Room.Continues]
	addsGuest  bool
	reinstates bool
	practice   bool

	PhoneUnreadable bool // a number may be saved for the user, but this computer cannot read it

	MayAnswer bool // the user is a lead who can record the answer, unless InPerson is set
	InPerson  bool // they have chosen to answer requests themselves
}

// MayRecordAnswer reports whether the user can accept or decline for the host or volunteer.
func (d Details) MayRecordAnswer() bool { return d.MayAnswer && !d.InPerson }

// Who names the host or volunteer inside a sentence.
func (a *Agreement) Who() string {
	switch {
	case a.OfTrust:
		return a.OrgName
	case a.Room.IsZero():
		return cmp.Or(a.Name, "the volunteer")
	}
	return cmp.Or(a.Name, "the host of "+cmp.Or(a.Reference, "“"+a.RoomTitle+"”"))
}

// Number returns the phone number, or says who has it.
func (a *Agreement) Number() string {
	if a.OthersPhone() {
		return "Ask " + cmp.Or(a.leadsToAsk, "the leads at "+a.OrgName) + " to phone them"
	}
	if a.PhoneUnreadable {
		return cmp.Or(a.Phone, "This computer cannot read their phone number yet")
	}
	return cmp.Or(a.Phone, "No phone number recorded")
}

// WhoRecords tells another trust's lead who can record the answer. It is empty for anyone else.
func (d Details) WhoRecords() string {
	if d.leadsToAsk == "" || d.InPerson {
		return ""
	}
	return "If they have given you their answer, ask " + d.leadsToAsk + " to record it."
}

// OthersPhone reports whether only the leads at the person's own trust can read their number.
func (a *Agreement) OthersPhone() bool {
	mayBeSealedForOthers := !a.MayAnswer || !a.Contact.PhoneIn.IsZero()
	return a.Phone == "" && !a.OfTrust && mayBeSealedForOthers
}

// ContactedLabel names the button that records a call. It ends the task for every lead, so passing on a message is not enough.
func (a *Agreement) ContactedLabel() string {
	if a.OthersPhone() {
		return "I have spoken to them myself"
	}
	return "Mark as contacted"
}
