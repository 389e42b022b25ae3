package marketplace

import (
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace/written"
)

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

	Kept      Epoch    // the current epoch; Epoch is its number
	ClaimedOn DeviceID // the device on which its host claimed it
	Owner     ID       // the member for whom leads manage it; see HostPerson
	HomeSince Instant  // when it was last put into another home; zero if never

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

	maxPeople     = 20
	maxOutcode    = 8
	maxNoticeDays = 366
	maxRemoved    = 8
	maxRTRSeen    = 20
	maxChanges    = 200
)

func (f *RoomFacts) valid() bool {
	switch {
	case !validOrgCode(f.HostOrg), len(f.Outcode) > maxOutcode, f.Area == "", len(f.Area) > maxAreaName:
		return false
	case f.Supply > SupplyTrust, f.Bed > BedSofa, f.Bathroom > BathroomPrivate, f.Shared > SharedNo:
		return false
	case f.Guests < 0, f.Guests > maxPeople, f.NoticeDays < 0, f.NoticeDays > maxNoticeDays, f.GapDays < 0, f.GapDays > maxNoticeDays:
		return false
	case f.MinNights < 0, f.MinNights > maxNights, f.MaxNights < 0, f.MaxNights > maxNights:
		return false
	case f.MaxNights > 0 && f.MinNights > f.MaxNights, f.Guards&^AllGuards != 0:
		return false
	case f.Cell.Lat < -9000, f.Cell.Lat > 9000, f.Cell.Lon < -18000, f.Cell.Lon > 18000:
		return false
	case f.Household.Adults < 0, f.Household.Adults > maxLodgers, f.Household.Children < 0, f.Household.Children > maxLodgers:
		return false
	}
	return validLanguages(f.Household.Languages)
}

// ready reports whether the guards allow the listing to be live. It does not check the price.
func (f *RoomFacts) ready() bool { return f.Pending || f.Guards == AllGuards }

// capacity returns how many people may share the room.
func (f *RoomFacts) capacity() int { return max(1, f.Guests) }

// Sleeps returns the default number of guests for a bed.
func (b Bed) Sleeps() int {
	if b == BedDouble || b == BedTwin {
		return 2
	}
	return 1
}

func (f *BookingFacts) valid() bool {
	if len(f.People) == 0 || len(f.People) > maxPeople || len(f.Groups) != len(f.People) || !validOrgCode(f.GuestOrg) || len(f.Site) > maxShortCode {
		return false
	}
	for i, p := range f.People {
		if p.IsZero() || f.Groups[i] == "" || len(f.Groups[i]) > maxShortCode {
			return false
		}
	}
	return f.Dates.Valid() && f.Week > 0 && f.Week <= maxWeek && f.Deadline.Valid() && !f.Lead.IsZero()
}

// reconfirmMonths is how long a listing stays live without being reconfirmed.
const reconfirmMonths = 6

// ConfirmedUntil returns the last day before a live listing lapses: six months after it was listed, changed or
// reconfirmed, or the end of its safety checks if that is earlier.
func (r *Room) ConfirmedUntil() Date {
	if r.ConfirmedOn.IsZero() {
		return 0
	}
	until := addMonths(r.ConfirmedOn, reconfirmMonths)
	if !r.CheckedUntil.IsZero() {
		until = min(until, r.CheckedUntil)
	}
	return until
}

// addMonths returns the same day so many months later, or the last of that month where it has no such day.
func addMonths(from Date, months time.Month) Date {
	y, m, d := from.Time().Date()
	last := time.Date(y, m+months+1, 0, 0, 0, 0, 0, time.UTC).Day()
	return NewDate(y, m+months, min(d, last))
}

// StateAt returns the listing's state at a time. A live one lapses after six months without confirmation, or when its
// safety checks expire.
func (r *Room) StateAt(now Instant) RoomState {
	if r.State == RoomLive && now.Date() > r.ConfirmedUntil() {
		return RoomLapsed
	}
	return r.State
}

// Free reports whether no night in dates is blocked or held for a booking.
func (r *Room) Free(dates Range) bool { return r.freeBut(dates, ID{}) }

// freeBut is Free, leaving the nights held for one booking out.
func (r *Room) freeBut(dates Range, except ID) bool {
	if slices.ContainsFunc(r.Bookings, func(b *Booking) bool { return b.ID != except && overlapsAny(b.Unheld(), dates) }) {
		return false
	}
	for _, b := range r.Blocks {
		if b.Overlaps(dates) {
			return false
		}
	}
	for _, b := range r.Bookings {
		if b.ID != except && b.Held.Nights() > 0 && b.Held.Overlaps(dates) {
			return false
		}
	}
	return true
}

// BookingByID returns the room's booking of that id.
func (r *Room) BookingByID(id ID) (*Booking, bool) {
	for _, b := range r.Bookings {
		if b.ID == id {
			return b, true
		}
	}
	return nil, false
}

// includedNames are in the order of the bits of Included.
var includedNames = []string{"bills", "council tax", "internet", "linen", "cleaning", "breakfast", "meals", "laundry"}

// includedAs maps synonyms to those names.
var includedAs = map[string]string{
	"all bills": "bills", "utilities": "bills", "heating": "bills", "wifi": "internet", "wi fi": "internet", "broadband": "internet",
	"bed linen": "linen", "half board": "meals", "full board": "meals",
}

// Names lists what a rent includes.
func (in Included) Names() []string {
	var names []string
	for i, name := range includedNames {
		if in&(1<<i) != 0 {
			names = append(names, name)
		}
	}
	return names
}

// ParseIncluded reads a list such as "bills, council tax and internet", or "nothing".
func ParseIncluded(text string) (Included, error) {
	var in Included
	for part := range strings.FieldsFuncSeq(strings.ReplaceAll(strings.ToLower(text), " and ", ","), func(r rune) bool { return strings.ContainsRune(",;&+/", r) }) {
		name := written.Fold(part)
		if other, ok := includedAs[name]; ok {
			name = other
		}
		switch i := slices.Index(includedNames, name); {
		case i >= 0:
			in |= 1 << i
		case name != "" && name != "nothing" && name != "none":
			return 0, Errorf(Invalid, "Settle does not recognise %q as something that can be included in the rent. "+
				"Enter “nothing”, or one or more of these: %s.", clip(strings.TrimSpace(part)), strings.Join(includedNames, ", ")).On("includes")
		}
	}
	return in, nil
}

// RoomFilter restricts a list of rooms. Zero fields do not.
type RoomFilter struct {
	Mine        bool
	HostOrg     string
	State       *RoomState
	Pending     bool
	Reprice     bool // over the cap in force
	NoAddress   bool
	ClaimableBy ID // only rooms in a home that have no host, and no owner but this person
	Text        string
	Offset      int
	Limit       int
}

// RoomRow is a room in a list.
type RoomRow struct {
	Room     ID
	Title    string
	Outcode  string
	Area     string
	Week     Pence
	CapWeek  Pence
	State    RoomState
	Pending  bool
	Reprice  bool
	HostOrg  string
	HostName string
	Supply   Supply
	Photo    BlobID
	Open     int  // open bookings
	NextFrom Date // first night of the next stay, if any
	Home     ID
	Ref      string // the reference of the import, where this device may open it
	Email    string // in the listing, likewise
	Host     ID     // zero while leads manage it
	Owner    ID     // see Room
	Lacks    RoomLacks
}

// RoomDetail is a room's page.
type RoomDetail struct {
	Room
	StateNow    RoomState
	Title       string
	Description string
	Rules       string
	Captions    []string // of Photos, in their order
	CapWeek     Pence
	AvgWeek     Pence
	CapArea     CapArea
	CapPercent  int
	CapBasis    string // see Cap.Basis
	CapSource   string
	HostName    string
	HostOrgName string
	Reprice     bool
	Mine        bool // this person may change it
	KeptHere    bool // this device keeps its calendar
	KeptBy      KeeperRow
	Phone       string
	DoorNotes   string
	Email       string // the host's, for those who may change the room
	Reference   string // of the import, likewise
	Address     string
	Safety      map[Field]string
	Busy        []Busy
	LodgerLimit int // of its home; zero without one
	// OwnerDetails is how to reach a host whose room the leads manage.
	OwnerDetails ContactDetails
}

// Cautions returns what the host must know because of what the listing says.
func (d *RoomDetail) Cautions(today Date) []LawNote {
	return d.Facts.Cautions(d.Declared().Premises, d.LodgerLimit, today)
}

// LawNotes returns what the guest's side must know: the tenure, and the cautions that it does not cover.
func (d *RoomDetail) LawNotes(today Date) []LawNote {
	occupier, notice := d.Tenure(today)
	return append([]LawNote{occupier, notice}, d.Facts.Cautions(PremisesUnknown, d.LodgerLimit, today)...)
}

// SafetyAnswers returns the current answers. "No gas" and "no burner" are not stored; it infers them from a guard that
// is met without those dates.
func (d *RoomDetail) SafetyAnswers() RoomSafety {
	date := func(f Field) Date {
		on, _ := ParseDate(d.Safety[f]) // zero where there is none
		return on
	}
	s := RoomSafety{
		VouchedBy: d.Safety[FieldVouchedBy], Gas: date(FieldGasSafety), SmokeAlarm: date(FieldSmokeAlarm), COAlarm: date(FieldCOAlarm),
		Electrical: date(FieldElectrical),
	}
	met := d.Facts.Guards&SafetyDated != 0 && !s.SmokeAlarm.IsZero()
	s.NoGas, s.NoBurner = met && s.Gas.IsZero(), met && s.COAlarm.IsZero()
	return s
}

// Busy is a range of nights that is taken or asked for.
type Busy struct {
	Range
	Booking ID // zero: blocked
	State   BookingState
	Who     string // if this device may read it
}

// HomeRow is a home in a list.
type HomeRow struct {
	Home      ID
	Facts     HomeAdded
	Address   string
	RoomCount int
	Outcode   string // and Area, of its newest room; empty where it has none
	Area      string
	Owner     ID   // the member for whom leads manage it
	Private   bool // its newest room is in someone's home
}
