package listroom

import (
	"cmp"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// answers holds the input of all steps. Zero values are unset.
type answers struct {
	Supply core.Supply
	Org    string // of a room that an organisation offers; "" is the person's own

	Managed  bool    // it is in a colleague's home, and leads manage it
	For      core.ID // that colleague, if they are named
	HostName string  // of one who is to be added
	Checked  bool    // the trust has made its checks of them

	Home      core.ID // zero: a new one, as described below
	Address   string
	Lodgers   int // 0: no limit, or in the user's own home as many as the room sleeps
	Allowance core.Pence
	Outcode   string
	Area      string
	Phone     string
	Email     string
	Declared  core.Declaration
	Door      string

	Title       string
	Description string
	Bed         core.Bed
	Bathroom    core.Bathroom
	Shared      core.Shared
	Furnished   bool
	Features    core.Features
	Included    core.Included
	Guests      int
	Adults      int
	Children    int
	Languages   []string
	Household   rooms.HouseholdNotes
	Commute     core.Commute // zero unless it is to be saved

	Week core.Pence

	MinNights, MaxNights, Notice, Gap int
	Rules                             string
	Instant                           core.RoomRules // rules for automatic acceptance
	Blocks                            []core.Range   // of a new room

	VouchedBy              string
	NoGas, NoBurner        bool
	Gas, Smoke, CO, Wiring core.Date
	Photos                 []picture
}

// picture is one photo of the room, stored already or about to be.
type picture struct {
	Blob          core.BlobID
	Width, Height int
	Size          int
	New           bool
	Caption       string // what it shows, for everybody

	was string // the stored caption
}

// answersOf returns an existing room's answers, with the readable details of its home.
func answersOf(d *rooms.RoomDetail, homes []rooms.HomeRow) answers {
	f, safe := &d.Facts, d.SafetyAnswers()
	a := answers{
		Supply: f.Supply, Org: f.HostOrg, Home: f.Home, Outcode: f.Outcode, Area: f.Area, Phone: d.Phone, Email: d.Email, Door: d.DoorNotes,
		Title: d.Title, Description: d.Description, Bed: f.Bed, Bathroom: f.Bathroom, Shared: f.Shared, Furnished: f.Guards&core.Furnished != 0,
		Features: f.Features, Included: f.Included, Guests: max(1, f.Guests), Adults: f.Household.Adults, Children: f.Household.Children,
		Languages: slices.Clone(f.Household.Languages), Week: d.Week, MinNights: f.MinNights, MaxNights: f.MaxNights, Notice: f.NoticeDays, Gap: f.GapDays,
		Rules: d.Rules, Household: d.Household, Instant: d.Instant.RoomRules, VouchedBy: safe.VouchedBy, Declared: d.Declared(),
		Gas: safe.Gas, NoGas: safe.NoGas, Smoke: safe.SmokeAlarm, CO: safe.COAlarm, NoBurner: safe.NoBurner, Wiring: safe.Electrical,
	}
	if a.Managed = f.Supply == core.SupplyHome && f.Host.IsZero(); a.Managed {
		a.For = d.Owner
	}
	for i, p := range d.Photos {
		one := picture{Blob: p.Blob, Width: p.Width, Height: p.Height, Size: p.Size}
		if i < len(d.Captions) {
			one.Caption, one.was = d.Captions[i], d.Captions[i]
		}
		a.Photos = append(a.Photos, one)
	}
	a.takeHome(homes)
	return a
}

// takeHome copies the chosen home's details for editing. A room without a location takes that of the home's other
// rooms.
func (a *answers) takeHome(homes []rooms.HomeRow) {
	a.Address, a.Lodgers, a.Allowance = "", 0, core.AllowanceFull
	if h, ok := homeIn(homes, a.Home); ok {
		a.Address, a.Lodgers, a.Allowance = h.Address, h.Facts.LodgerLimit, h.Facts.Allowance
		if !h.Facts.Limited() {
			a.Lodgers = 0
		}
		if a.Outcode == "" {
			a.Outcode, a.Area = h.Outcode, h.Area
		}
	}
}

func (a *answers) inOwnHome() bool { return a.Supply == core.SupplyHome && !a.Managed }

// whose returns "your" for a host's own listing, and "the host’s" for one that a lead enters.
func (a *answers) whose() string {
	if a.inOwnHome() {
		return "your"
	}
	return "the host’s"
}

func (a *answers) lodgerLimit() int {
	if a.Lodgers == 0 && !a.inOwnHome() {
		return core.NoLodgerLimit
	}
	return cmp.Or(a.Lodgers, a.Guests, 1)
}

func homeIn(homes []rooms.HomeRow, id core.ID) (rooms.HomeRow, bool) {
	for _, h := range homes {
		if h.Home == id && !id.IsZero() {
			return h, true
		}
	}
	return rooms.HomeRow{}, false
}

// facts applies the answers to the stored facts, was.
func (a *answers) facts(ref *assets.Reference, was core.RoomFacts) core.RoomFacts {
	f := was
	f.Home, f.Supply, f.Area = a.Home, a.Supply, a.Area
	if a.Supply != core.SupplyHome && a.Org != "" {
		f.HostOrg = a.Org
	}
	if a.Outcode != was.Outcode {
		f.Cell = core.Cell{}
		if lat, lon, ok := ref.OutcodePosition(a.Outcode); ok {
			f.Cell = core.Cell{Lat: hundredths(lat), Lon: hundredths(lon)}
		}
	}
	f.Outcode, f.Bed, f.Bathroom, f.Shared, f.Features, f.Included = a.Outcode, a.Bed, a.Bathroom, a.Shared, a.Features, a.Included
	f.Guests = a.Guests
	if a.Guests <= 1 && was.Guests <= 1 {
		f.Guests = was.Guests // 0 and 1 mean the same
	}
	f.Household = core.Household{Adults: a.Adults, Children: a.Children, Languages: slices.Clone(a.Languages)}
	f.MinNights, f.MaxNights, f.NoticeDays, f.GapDays = a.MinNights, a.MaxNights, a.Notice, a.Gap
	f.Guards &^= core.Furnished
	if a.Furnished {
		f.Guards |= core.Furnished
	}
	return f
}

// hundredths returns a position kept to a hundredth of a degree.
func hundredths(degrees float64) int32 {
	if degrees < 0 {
		return -hundredths(-degrees)
	}
	return int32(degrees*100 + 0.5)
}

func (a *answers) words() rooms.RoomWords {
	return rooms.RoomWords{Title: a.Title, Description: a.Description, HouseRules: a.Rules, HouseholdNotes: a.Household}
}

func (a *answers) contact() rooms.RoomContact {
	return rooms.RoomContact{Phone: a.Phone, Email: a.Email, DoorNotes: a.Door}
}

func (a *answers) safety() rooms.RoomSafety {
	return rooms.RoomSafety{
		VouchedBy: a.VouchedBy, Gas: a.Gas, NoGas: a.NoGas, SmokeAlarm: a.Smoke, COAlarm: a.CO, Electrical: a.Wiring,
		Burner: !a.NoBurner, NoBurner: a.NoBurner,
	}
}

// lawFacts returns the answers that the law depends on.
func (a *answers) lawFacts() *core.RoomFacts {
	return &core.RoomFacts{Supply: a.Supply, Shared: a.Shared, Guests: a.Guests, Features: a.Features}
}

func (a *answers) needsReport() bool { return a.lawFacts().NeedsElectricalReport(a.Declared.Premises) }

// isBookable reports whether a room in a home has what a guest must know.
func (a *answers) isBookable() bool { return a.Address != "" && a.Week > 0 && a.Adults > 0 }

func (a *answers) lacksDates() bool {
	return a.lacksGasOrAlarmDates() || a.needsReport() && a.Wiring.IsZero()
}

func (a *answers) lacksGasOrAlarmDates() bool {
	return a.Smoke.IsZero() || !a.NoGas && a.Gas.IsZero() || !a.NoBurner && a.CO.IsZero()
}

func (a *answers) missingDates() string {
	if a.lacksGasOrAlarmDates() {
		return "Some safety check dates are still missing."
	}
	return "It still needs the date of an electrical check."
}
