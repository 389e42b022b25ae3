package marketplace

import (
	"slices"
	"strings"

	"settle.example/settle/internal/household"
	"settle.example/settle/internal/measure"
	"settle.example/settle/marketplace/written"
)

// capacity returns how many people may share the room.
func (f *RoomFacts) capacity() int { return max(1, f.Guests) }

// Sleeps returns the default number of guests for a bed.
func (b Bed) Sleeps() int {
	if b == BedDouble || b == BedTwin {
		return 2
	}
	return 1
}

// reconfirmMonths is how long a listing stays live without being reconfirmed.
const reconfirmMonths = 6

// ConfirmedUntil returns the last day before a live listing lapses: six months after it was listed, changed or
// reconfirmed, or the end of its safety checks if that is earlier.
func (r *Room) ConfirmedUntil() Date {
	if r.ConfirmedOn.IsZero() {
		return 0
	}
	until := r.ConfirmedOn.addMonths(reconfirmMonths)
	if !r.CheckedUntil.IsZero() {
		until = min(until, r.CheckedUntil)
	}
	return until
}

func (d Date) addMonths(months int) Date { return NewDate(measure.AddMonths(d.Time(), months).Date()) }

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

	Clearance      Clearance
	ListedHost     string // the sealed name of a host who is not a member
	PrivateTitle   string // see [ImportRoom]; empty unless this computer can decrypt it
	CalendarHidden bool   // the user may not know Open and NextFrom, which are zero
	NotCapped      bool   // see Cap.Exempts; CapWeek is then the cap for homes
}

// RoomDetail is a room's page.
type RoomDetail struct {
	Room
	StateNow    RoomState
	Clearance   Clearance
	Title       string
	Description string
	Rules       string
	Household   household.Notes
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
	NotCapped   bool // see Cap.Exempts; CapWeek is then the cap for homes
	Mine        bool // this person may change it
	KeptHere    bool // this device keeps its calendar
	KeptBy      KeeperRow
	Phone       string
	DoorNotes   string
	Email       string // the host's, for those who may change the room
	Reference   string // of the import, likewise
	RefIsTitle  bool   // Reference is the PrivateTitle of an [ImportRoom], so it gives away the home
	Address     string
	Safety      map[Field]string
	Busy        []Busy
	LodgerLimit int // of its home; zero without one
	// AwaitedName is that of a host who is waiting to be added, for those who may change the room.
	AwaitedName string
	// OwnerDetails is how to reach a host whose room the leads manage.
	OwnerDetails ContactDetails
	// CalendarHidden means that the user may see only the listing, so the room has no bookings or blocked nights here.
	CalendarHidden bool
	// Waiting says that some of the host's own details have not reached this computer. It is usually empty.
	Waiting string
	// DaysAway is only given to the host, leads and coordinators. See [DaysAwayOf].
	DaysAway []Range

	// Only leads and coordinators get these. See [Placement].
	Avoided     []ID
	AwayUntil   Date
	LodgerStays []Range // of each guest in any room of the home
	MaybeTaken  []Range // see [Room.MayShareBedWith]
	Untold      []UntoldNights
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
func (d *RoomDetail) SafetyAnswers() RoomSafety { return d.Facts.safetyIn(d.Safety) }

func (f *RoomFacts) safetyIn(fields map[Field]string) RoomSafety {
	date := func(name Field) Date {
		on, _ := ParseDate(fields[name]) // zero where there is none
		return on
	}
	s := RoomSafety{
		VouchedBy: fields[FieldVouchedBy], Gas: date(FieldGasSafety), SmokeAlarm: date(FieldSmokeAlarm), COAlarm: date(FieldCOAlarm),
		Electrical: date(FieldElectrical),
	}
	met := f.Guards&SafetyDated != 0 && !s.SmokeAlarm.IsZero()
	s.NoGas, s.NoBurner = met && s.Gas.IsZero(), met && s.COAlarm.IsZero()
	s.NoGas = s.NoGas || fields[FieldGasSafety] == nothingToCheck
	s.NoBurner = s.NoBurner || fields[FieldCOAlarm] == nothingToCheck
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
	Waiting   bool // the address has not reached this computer
}
