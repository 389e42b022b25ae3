package core

import "strings"

// Roles is the set of roles that a person holds in their organisation.
type Roles uint8

// The roles.
const (
	RoleHost Roles = 1 << iota
	RoleVolunteer
	RoleLead
	RoleCoordinator
	RoleRegistrar
	RoleGuardian
	RoleAlwaysOn // of a member who stands for an always-on computer
)

var roleNames = []string{"host", "volunteer", "lead", "coordinator", "registrar", "guardian", "always-on"}

// Has reports whether any of the roles in q is held.
func (r Roles) Has(q Roles) bool { return r&q != 0 }

// Names lists the roles by name: host, volunteer, lead, coordinator, registrar, guardian, always-on.
func (r Roles) Names() []string { return BitNames(uint64(r), roleNames) }

// String returns the names with commas between.
func (r Roles) String() string { return strings.Join(r.Names(), ",") }

// Features is the set of things that a room or its home has.
type Features uint32

// The features. Bits are never reused.
const (
	Lock Features = 1 << iota // a lock on the room's own door
	Wifi
	Kitchen // use of the kitchen
	Desk
	Washer
	Parking
	Linen
	StepFree
	NoPets         // no pets in the home
	NoSmoking      // nobody smokes in the home
	WomenOnly      // a household of women that takes women
	CouplesWelcome // two people may share the room
	ChildrenWelcome
	BusNearby
	TrainNearby
	Heating // heating that the lodger can set
	Storage
	Garden
	VegetarianKitchen
	HalalKitchen
	Bicycle // somewhere to keep one
	TV
	WomenGuests // the host only takes women, but men may live there
)

// Guards is the set of conditions that a room must meet to go live.
type Guards uint8

// The guards. A room's price is a guard too, but it is never pending.
const (
	Vouched        Guards = 1 << iota // the employer vouches for the host
	Furnished                         // a furnished room: the Rent a Room scheme asks for it
	SharedAnswered                    // the question which space is shared is answered
	SafetyDated                       // gas, smoke alarm, carbon monoxide alarm and electrics are dated (the dates are class C)
	AllGuards      = Vouched | Furnished | SharedAnswered | SafetyDated
)

// Shared says which space the lodger shares with the host's household. With the [Premises] it decides what kind of
// occupier the lodger is.
type Shared uint8

// The answers.
const (
	SharedUnknown Shared = iota
	SharedYes            // kitchen, bathroom or living room is shared: an excluded occupier
	SharedNo             // nothing is shared: an occupier with basic protection
)

// Bathroom says which bathroom the lodger uses.
type Bathroom uint8

// The kinds of bathroom.
const (
	BathroomUnknown Bathroom = iota
	BathroomShared
	BathroomPrivate
)

// Bed says what the lodger sleeps in.
type Bed uint8

// The kinds of bed.
const (
	BedUnknown Bed = iota
	BedSingle
	BedDouble
	BedTwin
	BedSofa
)

// Supply says who offers a room.
type Supply uint8

// The kinds of supply.
const (
	SupplyHome       Supply = iota // a spare room in a member of staff's home
	SupplyUniversity               // a university residence
	SupplyTrust                    // a room that a trust owns
)

// RoomState is the state of a listing.
type RoomState uint8

// The states of a room. Lapsed (not reconfirmed within six months) is never stored: it is derived when read.
const (
	RoomDraft RoomState = iota
	RoomLive
	RoomPaused
	RoomSuspended // by a coordinator, with a reason
	RoomRetired
	RoomLapsed
)

// BookingState is the state of a booking.
type BookingState uint8

// The states of a booking. Expired is derived when read, for a request or acceptance whose deadline has passed.
const (
	StateDraft BookingState = iota
	StateRequested
	StateAccepted
	StateConfirmed
	StateArrived
	StateCompleted
	StateWithdrawn
	StateDeclined
	StateExpired
	StateCancelled
	StateNoShow
	StateEndedEarly
	StateMoved
	StateConflict
)

// Reason is why somebody declined, cancelled, suspended or ended something. Facts hold no free text; that goes into a
// letter.
type Reason uint8

// The reasons.
const (
	ReasonOther Reason = iota
	ReasonDatesNoLongerFree
	ReasonNotSuitable
	ReasonAlreadyPlaced
	ReasonPlansChanged
	ReasonArrivalDelayed
	ReasonArrivalCancelled
	ReasonHostUnwell
	ReasonHomeRepairs
	ReasonSafety
	ReasonFoundOwnHome
	ReasonPrice
	ReasonNotRecognised
	ReasonTooFar
	ReasonTooBusy
	ReasonAddedByMistake
	ReasonLost     // a computer that was lost or stolen
	ReasonLeft     // its person has left
	ReasonReplaced // by another
	// ReasonHostUnavailable is what everyone may know of a host's illness or repairs: see [Reason.Plain].
	ReasonHostUnavailable
)

// Side is one of the two sides of a booking.
type Side uint8

// The sides.
const (
	SideNone  Side = iota
	SideHost       // the host, or a lead of the host's organisation for them
	SideGuest      // a recruitment lead of the guest's organisation
)

// Via says how a consent or a fact reached Settle.
type Via uint8

// The ways.
const (
	ViaApp   Via = iota // entered by the person themselves
	ViaPhone            // told to the person who recorded it
	ViaRules            // by a version of the host's rules for instant acceptance
)

// Route is how an arrival came to be recruited. Nationality is never recorded.
type Route uint8

// The routes.
const (
	RouteUnknown Route = iota
	RouteInternational
	RouteMSW // medical support worker towards GMC registration
	RouteRefugee
	RouteReturning
	RouteDomestic // moves within the United Kingdom
	RouteStudent
)

// Needs is the set of what an arrival needs of a room.
type Needs uint16

// The needs.
const (
	NeedStepFree Needs = 1 << iota
	NeedVegetarianKitchen
	NeedHalalKitchen
	NeedWomenOnly
	NeedCouple
	NeedChildren
	NeedParking
	NeedOwnBathroom
	NeedQuiet // sleeps by day after night shifts
	NeedNoPets
	NeedNoSmoking
	needSleeps2 // and a bit for each further person; see [Needs.WithFamily]
)

// OfferKind is what a volunteer offers.
type OfferKind uint8

// The kinds of offer. One-off kinds (see OneOff) have a time and place and end as done or not done. The others are
// ongoing and log contacts.
const (
	OfferOther OfferKind = iota
	OfferPickup
	OfferBuddy
	OfferMentor
	OfferCoach
	OfferTour
	OfferBank
	OfferGP
	OfferSIM
	OfferSchool
	OfferWorship
	OfferTransport
	OfferDialect
	OfferNI
	OfferShopping
	OfferFamily
	OfferKeys
	OfferKit
	OfferExam
	OfferHousing
)

// Known reports whether this version has a name for the kind.
func (k OfferKind) Known() bool { return int(k) < len(offerSet) }

// OneOff reports whether an offer of this kind happens once, at a time and place.
func (k OfferKind) OneOff() bool {
	switch k {
	case OfferBuddy, OfferMentor, OfferCoach, OfferDialect, OfferFamily, OfferExam, OfferHousing, OfferOther:
		return false
	}
	return true
}

// Weekdays is a set of days of the week, Monday the lowest bit.
type Weekdays uint8

// OfferState is the state of an offer. Full and lapsed (90 days) are derived when read.
type OfferState uint8

// The states of an offer.
const (
	OfferOpen OfferState = iota
	OfferPaused
	OfferClosed
	OfferFull
	OfferLapsed
)

// PairingState is the state of a pairing between an arrival and a volunteer.
type PairingState uint8

// The states of a pairing. Expired is derived when read.
const (
	PairingAsked PairingState = iota
	PairingAccepted
	PairingDeclined
	PairingWithdrawn
	PairingExpired
	PairingDone
	PairingNotDone
	PairingEnded
)

// ContactKind says how a buddy, mentor or coach was in touch.
type ContactKind uint8

// The kinds of contact.
const (
	ContactInPerson ContactKind = iota
	ContactCall
	ContactMessage
	ContactMissed
)

// BitNames returns the names of the bits that are set. names starts with the lowest bit.
func BitNames(bits uint64, names []string) []string {
	out := []string{}
	for i, n := range names {
		if bits&(1<<i) != 0 {
			out = append(out, n)
		}
	}
	return out
}

// Enumeration is a small closed set of values, each with a machine name and a display label.
type Enumeration []struct{ Name, Label string }

// Name returns "unknown" for a value beyond the list.
func (e Enumeration) Name(i uint8) string {
	if int(i) < len(e) {
		return e[i].Name
	}
	return "unknown"
}

func (e Enumeration) Label(i uint8) string {
	if int(i) < len(e) {
		return e[i].Label
	}
	return "Update Settle to see this"
}

func (e Enumeration) parse(what, s string) (uint8, error) {
	list := ""
	for i, v := range e {
		if v.Name == s {
			return uint8(i), nil
		}
		list += ", " + v.Name
	}
	return 0, Errorf(Invalid, "%q is not a valid %s. Use one of these: %s.", Excerpt(s), what, list[2:])
}

var (
	sharedSet   = Enumeration{{"unknown", "Not answered yet"}, {"shared", "Kitchen, bathroom or living room shared"}, {"not_shared", "No shared space"}}
	bathroomSet = Enumeration{{"unknown", "Not answered yet"}, {"shared", "Shared bathroom"}, {"private", "Own bathroom"}}
	bedSet      = Enumeration{{"unknown", "Not answered yet"}, {"single", "Single bed"}, {"double", "Double bed"}, {"twin", "Two single beds"}, {"sofa", "Sofa bed"}}
	supplySet   = Enumeration{{"home", "Room in a colleague's home"}, {"university", "University residence"}, {"trust", "Trust-owned room"}}

	roomSet = Enumeration{{"draft", "Draft"}, {"live", "Live"}, {"paused", "Paused"}, {"suspended", "Suspended"}, {"retired", "Retired"}, {"lapsed", "Needs reconfirming"}}

	bookingSet = Enumeration{
		{"draft", "Draft"},
		{"requested", "Requested"},
		{"accepted", "Lead to confirm"},
		{"confirmed", "Confirmed"},
		{"arrived", "Staying"},
		{"completed", "Completed"},
		{"withdrawn", "Withdrawn"},
		{"declined", "Declined"},
		{"expired", "Expired"},
		{"cancelled", "Cancelled"},
		{"no_show", "Did not arrive"},
		{"ended_early", "Left early"},
		{"moved", "Moved"},
		{"conflict", "Double booked"},
	}

	reasonSet = Enumeration{
		{"other", "Another reason"},
		{"dates_no_longer_free", "The dates are no longer available"},
		{"not_suitable", "The room is not suitable"},
		{"already_placed", "Already has a room"},
		{"plans_changed", "Plans changed"},
		{"arrival_delayed", "The arrival is delayed"},
		{"arrival_cancelled", "The person is no longer coming"},
		{"host_unwell", "The host is unwell"},
		{"home_repairs", "Repairs in the home"},
		{"safety", "A safety concern"},
		{"found_own_home", "Found a home of their own"},
		{"price", "The cost"},
		{"not_recognised", "The host does not recognise this booking"},
		{"too_far", "Too far away"},
		{"too_busy", "Too busy at the moment"},
		{"added_by_mistake", "Added by mistake"},
		{"lost", "Lost or stolen"},
		{"left", "Has left the organisation"},
		{"replaced", "Replaced by another computer"},
		{"host_unavailable", "The host is not available"},
	}

	sideSet  = Enumeration{{"none", "Nobody"}, {"host", "Host"}, {"guest", "Lead"}}
	viaSet   = Enumeration{{"app", "In Settle"}, {"phone", "By phone"}, {"rules", "By the host's rules"}}
	routeSet = Enumeration{
		{"unknown", "Not recorded"},
		{"international", "International recruitment"},
		{"msw", "Medical support worker"},
		{"refugee", "Refugee with clinical training"},
		{"returning", "Returning to practice"},
		{"domestic", "Moving within the UK"},
		{"student", "Student"},
	}
	offerSet = Enumeration{
		{"other", "Something else"},
		{"pickup", "Airport pickup"},
		{"buddy", "Buddy"},
		{"mentor", "Mentor"},
		{"coach", "Career coach"},
		{"tour", "Local tour"},
		{"bank", "Bank account"},
		{"gp", "GP registration"},
		{"sim", "UK SIM card"},
		{"school", "Schools"},
		{"worship", "Places of worship"},
		{"transport", "Public transport"},
		{"dialect", "Dialect and ward language"},
		{"ni", "National Insurance number"},
		{"shopping", "Shopping"},
		{"family", "Family support"},
		{"keys", "Keys and first evening"},
		{"kit", "Starter kit"},
		{"exam", "Exam practice"},
		{"housing", "Finding a home"},
	}
	offerStateSet = Enumeration{{"open", "Open"}, {"paused", "Paused"}, {"closed", "Closed"}, {"full", "Full"}, {"lapsed", "Needs reconfirming"}}
	pairingSet    = Enumeration{
		{"asked", "Asked"},
		{"accepted", "Accepted"},
		{"declined", "Declined"},
		{"withdrawn", "Withdrawn"},
		{"expired", "Expired"},
		{"done", "Done"},
		{"not_done", "Did not happen"},
		{"ended", "Ended"},
	}
	contactSet = Enumeration{{"in_person", "In person"}, {"call", "Call"}, {"message", "Message"}, {"missed", "Missed"}}
)

// String is the machine name, Label the words for a person; MarshalText is String, for JSON.

func (v Shared) String() string { return sharedSet.Name(uint8(v)) }

func (v Bathroom) String() string { return bathroomSet.Name(uint8(v)) }

func (v Bed) String() string { return bedSet.Name(uint8(v)) }

func (v Supply) String() string { return supplySet.Name(uint8(v)) }

func (v RoomState) String() string { return roomSet.Name(uint8(v)) }

func (s BookingState) String() string { return bookingSet.Name(uint8(s)) }

func (v Reason) String() string { return reasonSet.Name(uint8(v)) }
func (v Reason) Label() string  { return reasonSet.Label(uint8(v)) }

func (v Side) String() string { return sideSet.Name(uint8(v)) }

func (v Via) String() string { return viaSet.Name(uint8(v)) }

func (v Route) String() string { return routeSet.Name(uint8(v)) }

func (k OfferKind) String() string { return offerSet.Name(uint8(k)) }

// ParseOfferKind reads a machine name.
func ParseOfferKind(s string) (OfferKind, error) {
	v, err := offerSet.parse("type of help", s)
	return OfferKind(v), err
}

func (v OfferState) String() string { return offerStateSet.Name(uint8(v)) }

func (v PairingState) String() string { return pairingSet.Name(uint8(v)) }

func (v ContactKind) String() string { return contactSet.Name(uint8(v)) }

// Some texts are part of folded state, and so of the digest, or name a field in an [Error]. They cannot be reworded.
// This file gives them the words that people read.

// trailReasons holds the wording of reasons in [Booking.Trail], by name, where it differs from [Reason.Label].
var trailReasons = map[string]string{
	"dates_no_longer_free": "The dates are no longer free",
	"not_suitable":         "The room does not suit",
	"arrival_cancelled":    "The arrival will not come",
	"price":                "The price",
	"not_recognised":       "The host does not know of it",
	"too_busy":             "No time at present",
}
