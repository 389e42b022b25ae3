package rooms

import (
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// includedAs maps synonyms to those names.
var includedAs = map[string]string{
	"all bills": "bills", "utilities": "bills", "heating": "bills", "wifi": "internet", "wi fi": "internet", "broadband": "internet",
	"bed linen": "linen", "half board": "meals", "full board": "meals",
}

// ParseIncluded reads a list such as "bills, council tax and internet", or "nothing".
func ParseIncluded(text string) (core.Included, error) {
	var in core.Included
	for part := range strings.FieldsFuncSeq(strings.ReplaceAll(strings.ToLower(text), " and ", ","), func(r rune) bool { return strings.ContainsRune(",;&+/", r) }) {
		name := written.Fold(part)
		if other, ok := includedAs[name]; ok {
			name = other
		}
		switch i := slices.Index(core.IncludedNames, name); {
		case i >= 0:
			in |= 1 << i
		case name != "" && name != "nothing" && name != "none":
			return 0, core.Errorf(core.Invalid, "Settle does not recognise %q as something that can be included in the rent. "+
				"Enter “nothing”, or one or more of these: %s.", core.Excerpt(strings.TrimSpace(part)), strings.Join(core.IncludedNames, ", ")).On("includes")
		}
	}
	return in, nil
}

// RoomFilter restricts a list of rooms. Zero fields do not.
type RoomFilter struct {
	Mine        bool
	HostOrg     string
	State       *core.RoomState
	Pending     bool
	Reprice     bool // over the cap in force
	NoAddress   bool
	ClaimableBy core.ID // only rooms that leads manage in this person's name
	Text        string
	Offset      int
	Limit       int
}

// RoomRow is a room in a list.
type RoomRow struct {
	Room     core.ID
	Title    string
	Outcode  string
	Area     string
	Week     core.Pence
	CapWeek  core.Pence
	State    core.RoomState
	Pending  bool
	Reprice  bool
	HostOrg  string
	HostName string
	Supply   core.Supply
	Photo    core.BlobID
	Open     int       // open bookings
	NextFrom core.Date // first night of the next stay, if any
	Home     core.ID
	Ref      string  // the reference of the import, where this device may open it
	Email    string  // in the listing, likewise
	Host     core.ID // zero while leads manage it
	Owner    core.ID // see Room
	Lacks    core.RoomLacks

	Clearance      command.Clearance
	ListedHost     string // the sealed name of a host who is not a member
	PrivateTitle   string // see [imports.ImportRoom]; empty unless this computer can decrypt it
	CalendarHidden bool   // the user may not know Open and NextFrom, which are zero
	NotCapped      bool   // see Cap.Exempts; CapWeek is then the cap for homes
}

// RoomDetail is a room's page.
type RoomDetail struct {
	core.Room
	StateNow       core.RoomState
	Clearance      command.Clearance
	Title          string
	Description    string
	Rules          string
	Household      HouseholdNotes
	Captions       []string // of Photos, in their order
	CapWeek        core.Pence
	AvgWeek        core.Pence
	CapArea        core.CapArea
	CapPercent     int
	CapBasis       string // see [CapBasis]
	CapSource      string
	HostName       string
	HostOrgName    string
	Reprice        bool
	NotCapped      bool   // see Cap.Exempts; CapWeek is then the cap for homes
	Mine           bool   // this person may change it
	IsForHost      bool   // or else: see [IsForHost]
	CannotWithhold string // why such a lead may not block its nights or pause it
	KeptHere       bool   // this device keeps its calendar
	KeptBy         command.KeeperRow
	Phone          string
	DoorNotes      string
	Email          string // the host's, for those who may change the room
	Reference      string // of the import, likewise
	RefIsTitle     bool   // Reference is the PrivateTitle of an [imports.ImportRoom], so it gives away the home
	Address        string
	Safety         map[core.Field]string
	Busy           []core.Busy
	LodgerLimit    int // of its home; zero without one
	// AwaitedName is that of a host who is waiting to be added, for those who may change the room.
	AwaitedName string
	// OwnerDetails is how to reach a host whose room the leads manage.
	OwnerDetails members.ContactDetails
	// CalendarHidden means that the user may see only the listing, so the room has no bookings or blocked nights here.
	CalendarHidden bool
	// Waiting says that some of the host's own details have not reached this computer. It is usually empty.
	Waiting string
	// DaysAway is only given to the host, leads and coordinators. See [volunteers.DaysAwayOf].
	DaysAway []core.Range

	// Only leads and coordinators get these. See [bookings.Placement].
	Avoided     []core.ID
	AwayUntil   core.Date
	LodgerStays []core.Range // of each guest in any room of the home
	MaybeTaken  []core.Range // see [core.Room.MayShareBedWith]
	Untold      []command.UntoldNights
}

// Cautions returns what the host must know because of what the listing says.
func (d *RoomDetail) Cautions(today core.Date) []LawNote {
	return LawCautions(&d.Facts, d.Declared().Premises, d.LodgerLimit, today)
}

// LawNotes returns what the guest's side must know: the tenure, and the cautions that it does not cover.
func (d *RoomDetail) LawNotes(today core.Date) []LawNote {
	occupier, notice := TenureNotes(&d.Room, today)
	return append([]LawNote{occupier, notice}, LawCautions(&d.Facts, core.PremisesUnknown, d.LodgerLimit, today)...)
}

// SafetyAnswers returns the current answers. "No gas" and "no burner" are not stored; it infers them from a guard that
// is met without those dates.
func (d *RoomDetail) SafetyAnswers() RoomSafety { return SafetyIn(&d.Facts, d.Safety) }

// HomeRow is a home in a list.
type HomeRow struct {
	Home      core.ID
	Facts     core.HomeAdded
	Address   string
	RoomCount int
	Outcode   string // and Area, of its newest room; empty where it has none
	Area      string
	Owner     core.ID // the member for whom leads manage it
	Private   bool    // its newest room is in someone's home
	Waiting   bool    // the address has not reached this computer
}
