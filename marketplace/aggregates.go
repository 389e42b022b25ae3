package marketplace

// Home is the fold of a home's entries.
type Home struct {
	ID    ID
	Facts HomeAdded
	Last  Ref     // the entry whose private part holds the address
	Said  Instant // when it was written

	Merged *Merged

	Letting *SharedLetting // nil while nobody else has had income from it
}

// Room is the fold of a room's entries: the listing, its calendar and its bookings.
type Room struct {
	ID           ID
	Facts        RoomFacts
	Week         Pence
	Cap          Ref       // the policy version that it was priced under
	Prices       []Pence   // every rent that it has had, oldest first
	PriceCaps    []Ref     // the policy version of each price
	State        RoomState // draft, live, paused, suspended or retired as stored; see StateAt
	Reason       Reason    // why suspended
	ListedAt     Instant
	ConfirmedOn  Date // last said to be true: listed, changed by the host or reconfirmed
	CheckedUntil Date // the last day on which its safety checks hold; zero while nobody has said
	Keeper       DeviceID
	Epoch        int
	Instant      InstantRules
	Text         Ref // the entry whose private part holds its title; see Words
	Photos       []Photo
	Sealed       []Ref     // the entries whose private parts may hold sealed fields, oldest first; a later one wins, field by field
	Removed      []Photo   // the photos that were taken away last, newest last, so that it can be undone
	Blocks       []Block   // nights blocked by the keeper, in order, joined, without bookings that are here
	Unasked      []Unasked // of these, the ones held for requests that are not here, in order
	LastAct      CalendarAct
	Bookings     []*Booking
	Asks         []Ask // block requests that the keeper has not answered
	NeedsNewer   bool  // holds entries that this version cannot read: a keeper accepts nothing until it can

	Kept      Epoch    // the epoch of the calendar that lasts, of which Epoch is the number
	ClaimedOn DeviceID // the device on which its host claimed it

	Declarations []Declaration // in the order of their days; see Declared and PremisesOn
	Merged       *Merged
}

// Photo is one photo of a room.
type Photo struct {
	Blob          BlobID
	Width, Height int
	Size          int
	Text          Ref
}

// Block is a range of nights that is not free.
type Block struct {
	Range
}

// CalendarAct is what the keeper last did to the blocked nights, so that it can be undone.
type CalendarAct struct {
	Ref    Ref
	Asked  Ref // the request that it answered
	Ranges []Range
	Open   bool
}

// Ask is a request to the keeper that waits.
type Ask struct {
	Ref    Ref
	Ranges []Range
	Open   bool
}

// Booking is one booking of a room.
type Booking struct {
	ID          ID
	Began       Ref // the entry that began it; its private part holds the names
	Facts       BookingFacts
	State       BookingState // as the entries say; see StateAt for what lapsed
	By          Side         // who ended it
	Reason      Reason
	Dates       Range // as agreed now
	Week        Pence // as agreed now
	Area        string
	Included    Included // in the rent, when the room was asked for
	Cap         Ref      // the cap policy version under which that rent was set
	Held        Range    // the nights that the keeper blocks for it; zero when none
	RequestedAt Instant
	AcceptedAt  Instant
	AcceptedBy  ID
	Via         Via
	Accepted    Ref // the keeper's entry; it or Consent holds the sealed address
	WayIn       Ref // holds the sealed address where neither of them could, or where it changed since
	WayInAt     Instant
	Consent     Ref // the host's, where another device keeps the calendar, or the version of their rules
	ConsentBy   ID  // the person who recorded it
	ConsentAt   Instant
	RecordedBy  ID      // who wrote the host's yes down: themselves, or the lead whom they told
	Claim       Ref     // an earlier keeper's acceptance that the keeper has yet to answer
	ConfirmBy   Instant // deadline for the confirmation
	ConfirmedAt Instant
	EndedAt     Instant
	ArrivedOn   Date // as noted, else as marked
	LeftOn      Date
	MovedTo     ID
	Changes     []BookingChange
	Noted       *StayNotes // what was noted of the stay later; nil where nothing was
	RightToRent []RightToRentSeen
	Checks      []RentCheck // those that cover the host
	AdultsSaid  int         // see Adults
	Trail       []Step

	Earlier []EarlierRent // the rents before Week, oldest first
	Late    []LateNights  // nights that were over when they were written down
	known   Range         // the stay as written down so far

	brief  briefing
	ending Ref  // the entry that ended it
	waits  bool // the keeper's acceptance holds nights and rests on entries that are not here
}

// Step is one step of a booking's history: who did what, when.
type Step struct {
	Ref  Ref
	At   Instant
	By   ID // the person
	What string
}

// ChangeState is where a proposed change stands. Lapsed is derived when read.
type ChangeState uint8

// The states of a change.
const (
	ChangeOpen ChangeState = iota
	ChangeAgreed
	ChangeRefused
	ChangeLapsed
	ChangeInEffect
	ChangeNotFree // agreed, but the keeper found the nights taken
)

// BookingChange is a proposed change of dates or rent.
type BookingChange struct {
	ID    ID
	Facts ChangeProposed
	By    ID // the person who proposed it
	State ChangeState

	AgreedOn Date // its rent holds from this night on
}

// Arrival is the fold of an arrival's entries.
type Arrival struct {
	ID     ID
	Facts  ArrivalFacts
	Closed bool
	Reason Reason
	Last   Ref         // the entry whose private part holds alias and names
	Apart  []HeldField // but for these, where two people changed it apart from each other; see Opened
	By     ID          // the person who recorded it

	LandsSince   Instant // when the time of the landing was last changed
	AirportSince Instant // and the airport

	Arranged []Arrangement

	changes  int     // in effect
	orgSince Instant // when it went to another organisation

	Replaced []Replaced // changes that others replaced without having seen them, the newest last
	Heads    []Ref      // see [Merged]
}

// Offer is the fold of a pastoral offer's entries with its pairings.
type Offer struct {
	ID          ID
	Facts       OfferFacts
	State       OfferState // open, paused or closed as stored; see StateAt
	Keeper      DeviceID
	ConfirmedAt Instant
	Text        Ref
	Pairings    []*Pairing
	NeedsNewer  bool // holds entries that this version cannot read: a keeper takes no place for an earlier one until it can

	Means int // how many the volunteer looks after at one time; Facts.Capacity may have been raised past it, see raise

	Kept  Epoch // the epoch of the offer's places that lasts
	Epoch int   // its number

	Merged *Merged

	holds int // places that the keeper holds, also for pairings that have not arrived
}

// Pairing is an arrival and a volunteer brought together.
type Pairing struct {
	ID         ID
	Asked      Ref // its private part holds names and flight
	Facts      PairingAskedFor
	State      PairingState // as the entries say; see StateAt
	Reason     Reason
	AskedAt    Instant
	AnsweredAt Instant
	FinishedOn Date
	Contacts   []ContactLogged

	TakenBackBy Side    // who ended it: SideHost is the volunteer's
	CalledOff   Instant // when a lead took back what the volunteer had accepted

	Held bool // the keeper holds a place for it; a pairing that others ended holds it until the keeper's next entry

	Claim Ref // an earlier keeper's yes that the keeper has yet to answer

	brief        briefing
	keeperSaidNo bool
}
