package today

import (
	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/progress/recorded"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// Rows is everything that may give one person a task. The store reads those that SQL can find, and leaves
// out finished and distant records. [Gather] adds the rest.
type Rows struct {
	Reminders []diary.Note // that are due

	Frozen []core.ID // agreements that the person sees as they were at a stop, and cannot act on

	OtherLeads map[string][]core.ID // by trust: those to whom a coordinator's routine work can be left

	CapShortfall   rentcap.Shortfall
	NewerRents     rentcap.Newer
	AreaMismatches []region.Mismatch // for a coordinator
	OwnMismatches  []region.Mismatch // of the rooms that the person hosts

	Bookings     []Booking // the latest news first
	Twins        []Twin
	MaybeTwins   []Twin // see [core.Room.MayShareBedWith]
	Pairings     []Pairing
	Listings     []Listings
	Checks       []ExpiringCheck
	Homes        []Home // the person's own, where this computer cannot read the address
	Edits        []ReplacedEdit
	Unready      []UnreadyRoom
	ChangedRooms []core.ID // that may have news for their host or her leads
	WrongClaims  []WrongClaim
	AwaitedHosts []AwaitedHost
	Named        []match.Helper
	AwaitedHelp  []imports.AwaitedVolunteer
	Pledges      []recorded.Pledge

	Uncounted  []probable.UncountedDoubt     // nights that the person's guests may have slept
	NotMovedIn map[core.NotMovedIn]core.Date // when a lead last said so

	ClosedGuests []Journey // of people whose record is closed, but who still have a booking or may have written
	CallsFrom    core.Date // see [arrivals.JourneyInput.Upgraded]
	AskedFrom    core.Date // when this computer stopped using a version that never asked about a stay after the first call

	// Idle means that nobody is staying, or lands within a week. It is only read while news from other computers is stale.
	Idle bool

	Unfinished []*core.Room    // the person's drafts, and their imported rooms that are incomplete
	Unclaimed  []core.ID       // unanswered requests for rooms that were listed for the person, who has not claimed them
	Offered    []rooms.RoomRow // that hosts have lately sent to the person's trusts

	Giveaways      []core.ID       // the user's listings whose words have private details
	ImportedDrafts []rooms.RoomRow // that those trusts saved without a rent

	Gaps     []Gap     // that need attention now, grouped by arrival
	Landings []Landing // today and tonight
	Unled    []UnledOrg
	Lodgers  []Lodger
	Journeys []Journey // by landing
	Overview OverviewOptions

	Moved         []core.ID    // arrivals who have just changed trust, or are waiting to
	ExpectedTwice [][2]core.ID // arrivals who may be one person

	Searches     []match.Search // for volunteers, where a lead may be needed
	WishesToMove []WishToMove
	Colleagues   []Journey
	Workload     match.Workload // the person's own, if they have a profile
	SilentOffers []SilentOffer

	News   map[core.ID][]notice.Notice // by booking or pairing: what the person hears as its host or volunteer
	Untold []core.ID                   // their bookings with an early departure that no lead has told them of

	CallSheet  []notice.Notice
	Expired    []ExpiredRequest
	NewNumbers []notice.NewNumber
	Outings    []waiting.OutingNews // that guests have yet to hear

	Plans    []coming.Plan // the person's own, the soonest first
	Messages []command.UnreadMessage

	BusyVolunteers []match.Workload // those whom the person answers for, if they may have taken on too much
	OutdatedHelp   []OutdatedHelp

	Safety    safety.Attention
	Stopped   []core.ID                // the open bookings and pairings, of any trust, with someone who is stopped
	Replaced  []core.ID                // those of the pairings whose guest has other help
	Rehousing map[core.ID]Rehousing    // by displaced booking
	Unhoused  map[core.ID][]core.Range // by arrival: nights with a bed only in a stopped room
	Requested map[core.ID][]core.Range // by arrival: nights that hosts are being asked for; nil if not a lead

	Access []accesslog.Alert

	Awaited int // the person's bookings and pairings whose guests' details have not reached this computer
	Leavers []leaver.News

	WaitingMatches []WaitingMatch

	Granters notice.KeyGranters // who a new lead's computer is waiting for

	Computer Computer
	Members  Members
	Setup    Setup

	Delivery      computer.Standing
	UnheardStops  []UnheardStop
	Unheard       []Unheard
	UnheardReport core.Instant // when the user made their oldest report that no full computer holds
	UnheardOffer  core.Instant // and their oldest such room or offer of help
	Uncopied      Uncopied
}

// Booking is a booking that is open, about to start or recently changed.
type Booking struct {
	ID, Arrival, Host   core.ID
	Room, Owner         core.ID
	HostOrg, GuestOrg   string
	State               core.BookingState // as stored, never expired
	Dates               core.Range
	ArrivedOn, LeftOn   core.Date
	Deadline            core.Instant
	NewsAt              core.Instant
	PendingAt           core.Instant // see [core.Booking.PendingDates]
	Held, InCall        bool
	Shared              bool
	Overtaken           bool // it asks for nights that are held or confirmed for someone else
	Disputed            bool // see [bookings.DisputeOf]
	GuestClosed         bool // someone who is staying has a closed record
	Suspended, HostLeft bool
	HasHome             bool       // which has the address
	NeedsCheck          bool       // of the right to rent
	OldestCheck         core.Date  // zero while an adult has none
	Dues                []core.Due // nil unless a guest may land after the first night
	Changes             []Change   // open ones, the earliest deadline first
}

// Rehousing is how far the guests of a stopped room are from having another.
type Rehousing struct {
	Warning          string             // if the person who is stopped knows the other room
	Guests           []core.ID          // those of the booking whom this is for
	Confirmed, Asked core.ID            // another booking that covers the first night that they need
	Rooms            []bookings.RoomHit // otherwise; the best first
}

// Change is a proposal of other dates or another rent.
type Change struct {
	By       core.Side
	Dates    core.Range
	Week     core.Pence
	RentFrom core.Date // of a corrected rent
	Deadline core.Instant
}

// Twin is two overlapping bookings whose rooms, or whose guests, have the same import key.
type Twin struct {
	Booking, Other core.ID
	SameGuest      bool
	SameBed        bool // a lead has said that the two listings are one bed
}

// Pairing is a request to a volunteer whom the person is, or acts for.
type Pairing struct {
	Offer                   core.ID
	ID, Arrival, Volunteer  core.ID
	Kind                    core.OfferKind
	State                   core.PairingState
	At, Deadline, CalledOff core.Instant
	VolunteerLeft           bool
	AcceptedAgain           bool // for a new time, after it was called off
	Asked                   core.Instant
	Reason                  core.Reason
	Consented, Noted        bool
	TurnHours               int // if volunteers are being asked in turn
}

// WaitingMatch is a request that a volunteer has accepted, and that waits for the offer's keeper.
type WaitingMatch struct {
	ID, Arrival     core.ID
	Since, Deadline core.Instant
}

// ExpiredRequest is a request that a host or volunteer did not answer.
type ExpiredRequest struct {
	ID, Arrival, Person core.ID
	Deadline            core.Instant
	IsPairing           bool
}

// WishToMove is a guest who wants another room, and has not been followed up.
type WishToMove struct {
	Pairing, Arrival, Volunteer core.ID
	Org                         string
	On                          core.Date
}

// OutdatedHelp is accepted help for someone who lands after it, or whose record is closed.
type OutdatedHelp struct {
	Pairing, Arrival, Volunteer core.ID
	Org                         string
	Kind                        core.OfferKind
	At, Lands                   core.Instant
	Closed                      bool
}

// SilentOffer is the person's own offer that needs confirming, or one at their trust after a year of silence.
type SilentOffer struct {
	ID        core.ID
	Kind      core.OfferKind
	Volunteer core.ID
	Heard     core.Date
}

// ListingProblem is what is wrong with a live listing.
type ListingProblem uint8

// The problems.
const (
	ListingIncomplete ListingProblem = iota
	ListingOverCap
	ListingUnconfirmed
)

// Listings is the rooms with one problem.
type Listings struct {
	Problem      ListingProblem
	Own, Managed []Listing
	ManagedCount int // Managed stops at FewListings unless every task is wanted
}

// Listing is a live room.
type Listing struct {
	ID       core.ID
	HostOrg  string
	Area     string
	Included core.Included
	Week     core.Pence
	Lapses   core.Date
}

// ExpiringCheck is a room whose safety check has expired or soon will.
type ExpiringCheck struct {
	Room, Host core.ID
	HostOrg    string
	Until      core.Date
	Occupied   bool
}

// UnreadyRoom is a booked room that lacks its address or safety dates, with its next guest.
type UnreadyRoom struct {
	Room, Host, Booking, Arrival core.ID
	HostOrg                      string
	From                         core.Date
	core.RoomLacks
}

// AwaitedHost is someone whose room a lead has listed, and who is not yet a member.
type AwaitedHost struct {
	Phone       string
	Room        core.ID
	Name, Email string
}

// WrongClaim is a room that someone other than its owner has claimed, which version 0.1.0 allows.
type WrongClaim struct {
	Room, Host, Owner core.ID
}

// Home is a home with its rooms.
type Home struct {
	ID    core.ID
	Rooms []core.ID
}

// ReplacedEdit is a change by the person that a concurrent one replaced. One of Arrival, Room and Offer is set.
type ReplacedEdit struct {
	Arrival, Room, Offer, By core.ID
	Title, Fields            string
	At                       core.Instant
	LostNeeds                []string // what the user wrote of a guest's needs, and the record no longer says
}

// Landing is when an arrival lands.
type Landing struct {
	Arrival core.ID
	At      core.Instant
}

// Gap is a gap with its arrival.
type Gap struct {
	command.Gap
	Landing
	Org      string
	AgreedBy string // the organisation that made the booking or pairing in About
}

// Lodger is a guest who is staying with a host, or is going to, or who has stayed with their pastoral contact.
type Lodger struct {
	Arrival, Host, Lead, Pastoral core.ID
	Org                           string
	HasLeft                       bool
}

// UnledOrg is an organisation that expects arrivals and has no lead.
type UnledOrg struct {
	Org      string
	Arrivals int
	First    core.Instant
}

// Journey is a brief journey that is under way.
type Journey struct {
	*arrivals.Journey
	Row    int64 // of the arrival, in the store
	InCare bool  // of the person, or of the organisation that was asked for
	Gaps   []command.Gap
}

// Setup is how far a new system or member has got.
type Setup struct {
	Rooms, Arrivals, Bookings, OwnRooms, OwnOffers bool
	RoomToClaim                                    bool     // leads manage a room for this person
	NoOutOfHours, NoPayer                          bool     // at the trust that the user leads
	GuardianUnlisted                               bool     // a guardian who has not entered their own details
	Hidden                                         []string // the settings that hide first steps
}

// How far the store looks, in days.
const (
	NewsDays       = 14 // back, for changes by other people
	LeftOutDays    = 60 // back, for work that has no effect
	UnansweredDays = 3  // ahead, for one-off help that nobody has accepted
	ReconfirmDays  = 14 // ahead, for listings that lapse
)

// FewListings is the most rooms of an organisation with one problem that get a task each.
const FewListings = 3

// NextShown is how many of the people who land next are listed when nothing is missing.
const NextShown = 5

// MismatchesCounted is where Home stops counting rooms in an unexpected rental area.
const MismatchesCounted = 500

// UnheardStop is a stop that the user made, with the leads who are not known to have received it.
type UnheardStop struct {
	Subject core.ID
	Name    string
	Leads   []core.ID
}

// OverviewOptions adapts an overview to a page that only shows some of it.
type OverviewOptions struct {
	Everyone bool    // list every journey, because the store has chosen them
	Unworded bool    // leave out names and actions, which are slow
	Except   core.ID // who is worded all the same
}
