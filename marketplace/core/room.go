package core

// Room is the fold of a room's entries: the listing, its calendar and its bookings.
type Room struct {
	ID           ID
	Facts        RoomFacts
	Week         Pence
	Cap          Ref       // the policy version that it was priced under
	Prices       []Pence   // every rent that it has had, oldest first
	PriceCaps    []Ref     // the policy version of each price
	pricedOn     []Date    // the day of each price
	State        RoomState // draft, live, paused, suspended or retired as stored; see StateAt
	Reason       Reason    // why suspended
	ListedAt     Instant
	ConfirmedOn  Date // when it was last listed, changed by the host or reconfirmed
	CheckedUntil Date // the last day on which its safety checks are valid; zero if unknown
	Keeper       DeviceID
	Epoch        int
	Instant      InstantRules
	Text         Ref // the entry whose private part holds its title; see Words
	Photos       []Photo
	Sealed       []Ref     // the entries whose private parts may hold sealed fields, oldest first; a later one wins, field by field
	Removed      []Photo   // recently removed photos, newest last, for undo
	Blocks       []Block   // nights blocked by the keeper, in order, joined, without bookings that are here
	Unasked      []Unasked // of these, the ones held for requests that are not here, in order
	LastAct      CalendarAct
	Bookings     []*Booking
	Asks         []Ask // block requests that the keeper has not answered
	NeedsNewer   bool  // holds entries that this version cannot read: a keeper accepts nothing until it can

	Kept       Epoch    // the current epoch; Epoch is its number
	ClaimedOn  DeviceID // the device on which its host claimed it
	ownerNamed Clock    // when Owner was last set
	Owner      ID       // the member for whom leads manage it; see HostPerson
	HomeSince  Instant  // when it was last put into another home; zero if never

	Declarations []Declaration // in the order of their days; see Declared and PremisesOn
	Merged       *Merged

	FirstOwner ID // tells the rooms of two merged members apart

	OfferedAt Instant // when its host first sent it to their trust; zero if they never did

	Commutes      []Commute // at most one for each workplace
	HouseholdEdit Ref       // the entry that last set FieldHousehold

	MovedAt  Instant       // when its status was last changed, other than by a [RoomWithheld]
	MovedBy  ID            // who did that
	Withheld []Withholding // oldest first, including any that has been undone since

	formerHosts   []formerHost // oldest first
	pausedForHost bool
}

type formerHost struct {
	person ID
	until  Clock
}

// Photo is one photo of a room.
type Photo struct {
	Blob          BlobID
	Width, Height int
	Size          int
	Text          Ref
}

// HomeAdded creates a home. The address is sealed.
type HomeAdded struct {
	Host        ID     `cbor:"1,keyasint,omitzero"` // the person who lives there; zero when an organisation offers it
	Org         string `cbor:"2,keyasint"`
	LodgerLimit int    `cbor:"3,keyasint"`          // lodgers at one time in all its rooms
	Allowance   Pence  `cbor:"4,keyasint,omitzero"` // Rent a Room limit: £7,500, or £3,750 where somebody else has income from it
}

// HomeChanged replaces a home's facts.
type HomeChanged HomeAdded

// RoomFacts is what a listing says of a room. Title, description and house rules are text; phone, door notes and safety
// dates are sealed.
type RoomFacts struct {
	Home       ID        `cbor:"1,keyasint,omitzero"`
	Host       ID        `cbor:"2,keyasint,omitzero"` // the person; zero while nobody has claimed it, or for an organisation's room
	HostOrg    string    `cbor:"3,keyasint"`
	Supply     Supply    `cbor:"4,keyasint,omitzero"`
	Outcode    string    `cbor:"5,keyasint"`
	Cell       Cell      `cbor:"6,keyasint"`
	Area       string    `cbor:"7,keyasint"` // rental area
	Bed        Bed       `cbor:"8,keyasint,omitzero"`
	Bathroom   Bathroom  `cbor:"9,keyasint,omitzero"`
	Shared     Shared    `cbor:"10,keyasint,omitzero"`
	Features   Features  `cbor:"11,keyasint,omitzero"`
	Included   Included  `cbor:"12,keyasint,omitzero"`
	Guests     int       `cbor:"13,keyasint,omitzero"` // people who may share it; 1 when zero
	Household  Household `cbor:"14,keyasint,omitzero"`
	MinNights  int       `cbor:"15,keyasint,omitzero"` // 0: no minimum
	MaxNights  int       `cbor:"16,keyasint,omitzero"` // 0: no maximum
	NoticeDays int       `cbor:"17,keyasint,omitzero"` // between a request and the first night
	GapDays    int       `cbor:"18,keyasint,omitzero"` // between two guests
	Guards     Guards    `cbor:"19,keyasint,omitzero"`
	Pending    bool      `cbor:"20,keyasint,omitzero"` // imported: live with guards pending, "host to complete"
	Import     [16]byte  `cbor:"21,keyasint,omitzero"` // imported: ImportKey of source and reference
}

// Household is who lives in the home: counts and languages, never names.
type Household struct {
	Adults    int      `cbor:"1,keyasint,omitzero"`
	Children  int      `cbor:"2,keyasint,omitzero"`
	Languages []string `cbor:"3,keyasint,omitempty"` // ISO 639 codes
}

// Cell is a position rounded to a hundredth of a degree (about 1.1 km north to south, 0.7 km east to west in Surrey),
// so that a listing does not identify a house.
type Cell struct {
	Lat int32 `cbor:"1,keyasint"` // degrees north × 100, rounded
	Lon int32 `cbor:"2,keyasint"` // degrees east × 100, rounded
}

// Included is the set of what the rent includes.
type Included uint16

// What a rent may include. A charge for meals or cleaning counts towards the Rent a Room limit (HS223).
const (
	IncludesBills Included = 1 << iota
	IncludesCouncilTax
	IncludesInternet
	IncludesLinen
	IncludesCleaning
	IncludesBreakfast
	IncludesMeals
	IncludesLaundry
)

// RoomListed creates a room. The author's device becomes the keeper of its calendar.
type RoomListed struct {
	Facts RoomFacts `cbor:"1,keyasint"`
	Week  Pence     `cbor:"2,keyasint,omitzero"` // rent; zero for a draft without a price
	Cap   Ref       `cbor:"3,keyasint,omitzero"` // the CapSet entry that it was priced under
	Live  bool      `cbor:"4,keyasint,omitzero"`
}

// RoomChanged replaces the listing's facts. It does not change price or state.
type RoomChanged struct {
	Facts RoomFacts `cbor:"1,keyasint"`
}

// RoomPriced sets the rent under a version of the cap policy.
type RoomPriced struct {
	Week Pence `cbor:"1,keyasint"`
	Cap  Ref   `cbor:"2,keyasint"`
}

// RoomMoved moves the listing to another state: live, paused, retired, or by a coordinator suspended with a reason.
type RoomMoved struct {
	To     RoomState `cbor:"1,keyasint"`
	Reason Reason    `cbor:"2,keyasint,omitzero"`
}

// RoomReconfirmed says that the listing is still true; it lasts six months.
type RoomReconfirmed struct {
	On Date `cbor:"1,keyasint"`
}

// RoomChecked records when the room's first safety check expires, but not which one. It is attached to its room.
type RoomChecked struct {
	Room  ID   `cbor:"1,keyasint"`
	Until Date `cbor:"2,keyasint,omitzero"` // the last day; zero if none expires
}

// Record implements [Attached].
func (f *RoomChecked) Record() ID { return f.Room }

// RoomOffered says that the host has sent the room to their trust, whose leads may then see it as a draft. It is
// attached to its room.
type RoomOffered struct {
	Room ID `cbor:"1,keyasint"`
}

// Record implements [Attached].
func (f *RoomOffered) Record() ID { return f.Room }

// Kind implements [Fact].
func (RoomOffered) Kind() string { return "room.offered" }

// Version implements [Fact].
func (RoomOffered) Version() uint { return 1 }

// RoomClaimed makes a person the host of an imported room.
type RoomClaimed struct {
	Host ID `cbor:"1,keyasint"`
	Home ID `cbor:"2,keyasint,omitzero"`
}

// RoomPhotoAdded adds a photo, by the hash of its stored bytes. What it shows is text.
type RoomPhotoAdded struct {
	Photo  BlobID `cbor:"1,keyasint"`
	Width  int    `cbor:"2,keyasint"`
	Height int    `cbor:"3,keyasint"`
	Size   int    `cbor:"4,keyasint"` // bytes
}

// RoomPhotoRemoved removes one.
type RoomPhotoRemoved struct {
	Photo BlobID `cbor:"1,keyasint"`
}

// RoomBlockAsked asks the keeper to block nights, or with Open to open them again.
type RoomBlockAsked struct {
	Ranges []Range `cbor:"1,keyasint"`
	Open   bool    `cbor:"2,keyasint,omitzero"`
}

// KeeperBlocked blocks nights for everyone. Only the keeper's log decides occupancy.
type KeeperBlocked struct {
	Ranges []Range `cbor:"1,keyasint"`
	Asked  Ref     `cbor:"2,keyasint,omitzero"` // the RoomBlockAsked that it answers
}

// KeeperOpened opens blocked nights again.
type KeeperOpened struct {
	Ranges []Range `cbor:"1,keyasint"`
	Asked  Ref     `cbor:"2,keyasint,omitzero"`
}

func (HomeAdded) Kind() string        { return "home.added" }
func (HomeChanged) Kind() string      { return "home.changed" }
func (RoomListed) Kind() string       { return "room.listed" }
func (RoomChanged) Kind() string      { return "room.changed" }
func (RoomPriced) Kind() string       { return "room.priced" }
func (RoomMoved) Kind() string        { return "room.moved" }
func (RoomReconfirmed) Kind() string  { return "room.reconfirmed" }
func (RoomChecked) Kind() string      { return "room.checked" }
func (RoomClaimed) Kind() string      { return "room.claimed" }
func (RoomPhotoAdded) Kind() string   { return "room.photo_added" }
func (RoomPhotoRemoved) Kind() string { return "room.photo_removed" }
func (RoomBlockAsked) Kind() string   { return "room.block_asked" }
func (KeeperBlocked) Kind() string    { return "keeper.blocked" }
func (KeeperOpened) Kind() string     { return "keeper.opened" }

func (HomeAdded) Version() uint        { return 1 }
func (HomeChanged) Version() uint      { return 1 }
func (RoomListed) Version() uint       { return 1 }
func (RoomChanged) Version() uint      { return 1 }
func (RoomPriced) Version() uint       { return 1 }
func (RoomMoved) Version() uint        { return 1 }
func (RoomReconfirmed) Version() uint  { return 1 }
func (RoomChecked) Version() uint      { return 1 }
func (RoomClaimed) Version() uint      { return 1 }
func (RoomPhotoAdded) Version() uint   { return 1 }
func (RoomPhotoRemoved) Version() uint { return 1 }
func (RoomBlockAsked) Version() uint   { return 1 }
func (KeeperBlocked) Version() uint    { return 1 }
func (KeeperOpened) Version() uint     { return 1 }

// Limits for the fields of listings and bookings.
const (
	// MaxPhotos is how many photos a room shows at most.
	MaxPhotos = 8
	// MaxPhotoSide is the longer side of a stored photo in pixels, MaxPhotoBytes its size.
	MaxPhotoSide  = 1600
	MaxPhotoBytes = 2 << 20

	MaxPeople     = 20
	MaxOutcode    = 8
	MaxNoticeDays = 366
	maxRemoved    = 8
	MaxRTRSeen    = 20
	maxChanges    = 200
)

// Valid checks codes and limits, and requires a rental area. A MaxNights of zero sets no maximum.
func (f *RoomFacts) Valid() bool {
	switch {
	case !ValidOrgCode(f.HostOrg), len(f.Outcode) > MaxOutcode, f.Area == "", len(f.Area) > MaxAreaName:
		return false
	case f.Supply > SupplyTrust, f.Bed > BedSofa, f.Bathroom > BathroomPrivate, f.Shared > SharedNo:
		return false
	case f.Guests < 0, f.Guests > MaxPeople, f.NoticeDays < 0, f.NoticeDays > MaxNoticeDays, f.GapDays < 0, f.GapDays > MaxNoticeDays:
		return false
	case f.MinNights < 0, f.MinNights > MaxNights, f.MaxNights < 0, f.MaxNights > MaxNights:
		return false
	case f.MaxNights > 0 && f.MinNights > f.MaxNights, f.Guards&^AllGuards != 0:
		return false
	case f.Cell.Lat < -9000, f.Cell.Lat > 9000, f.Cell.Lon < -18000, f.Cell.Lon > 18000:
		return false
	case f.Household.Adults < 0, f.Household.Adults > MaxLodgers, f.Household.Children < 0, f.Household.Children > MaxLodgers:
		return false
	}
	return ValidLanguages(f.Household.Languages)
}

// Ready reports whether the guards allow the listing to be live. It does not check the price.
func (f *RoomFacts) Ready() bool { return f.Pending || f.Guards == AllGuards }

func (f *BookingFacts) valid() bool {
	if len(f.People) == 0 || len(f.People) > MaxPeople || len(f.Groups) != len(f.People) || !ValidOrgCode(f.GuestOrg) || len(f.Site) > MaxShortCode {
		return false
	}
	for i, p := range f.People {
		if p.IsZero() || f.Groups[i] == "" || len(f.Groups[i]) > MaxShortCode {
			return false
		}
	}
	return f.Dates.Valid() && f.Week > 0 && f.Week <= MaxWeek && f.Deadline.Valid() && !f.Lead.IsZero()
}

// FieldHousehold is a text of a listing: its pets, who lives there and when the room is free, a line each.
const FieldHousehold Field = 226

// RoomShape lists the sealed fields and plain facts that are merged when a room is edited.
var RoomShape = RecordShape{
	fields: []Field{FieldTitle, FieldDescription, FieldHouseRules, FieldHousehold},
	added:  []Field{FieldHousehold},
	facts: map[uint]string{
		1: "home", 5: "postcode", 7: "rental area", 8: "bed", 9: "bathroom", 10: "shared space", 11: "what it has", 12: "what the rent includes",
		13: "number of guests", 14: "household", 15: "least nights", 16: "most nights", 17: "notice", 18: "days between guests",
		19: "what it needs to go live",
	},
}

// takeRules copies the facts that are never merged, because rules depend on them. It reports whether the result is valid.
func (f *RoomFacts) takeRules(next *RoomFacts) bool {
	if f.Area != next.Area {
		f.Outcode, f.Cell = next.Outcode, next.Cell
	}
	f.Home, f.Area, f.Guards, f.Pending = next.Home, next.Area, next.Guards, next.Pending
	return f.Valid()
}

// Valid checks the stated width, height and size, not the photo itself.
func (f *RoomPhotoAdded) Valid() bool {
	return !f.Photo.IsZero() && f.Width >= 1 && f.Width <= MaxPhotoSide && f.Height >= 1 && f.Height <= MaxPhotoSide &&
		f.Size >= 1 && f.Size <= MaxPhotoBytes
}

// RoomOwner names the member whose room, or home, the leads manage. The record itself has no host, so older versions
// let the leads change it too. The newest counts.
type RoomOwner struct {
	Of     ID `cbor:"1,keyasint"`
	Person ID `cbor:"2,keyasint,omitzero"` // zero withdraws it
}

// Record implements [Attached].
func (f *RoomOwner) Record() ID { return f.Of }

// Kind implements [Fact].
func (RoomOwner) Kind() string { return "room.owner" }

// Version implements [Fact].
func (RoomOwner) Version() uint { return 1 }

// nameOwner also applies after a claim, so that a claim by somebody else is noticed whichever came first.
func (r *Room) nameOwner(sys *System, actor Actor, fact *RoomOwner, e *Entry) (Outcome, string) {
	if r.Facts.Supply != SupplyHome || !sys.ActsFor(actor, r.Facts.HostOrg, e.Date()) {
		return Void, "not_allowed"
	}
	if r.Owner, r.ownerNamed = fact.Person, e.Clock; r.FirstOwner.IsZero() {
		r.FirstOwner = fact.Person
	}
	return Applied, ""
}

func (h *Home) nameOwner(sys *System, actor Actor, fact *RoomOwner, on Date) (Outcome, string) {
	switch {
	case h == nil:
		return Waiting, "birth"
	case !sys.ActsFor(actor, h.Facts.Org, on):
		return Void, "not_allowed"
	}
	h.Owner = fact.Person
	return Applied, ""
}
