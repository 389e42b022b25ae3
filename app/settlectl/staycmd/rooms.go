package staycmd

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/measure"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// RoomsCmd lists rooms.
type RoomsCmd struct {
	Mine    bool             `help:"Only show your own rooms, and any rooms at your organisation that a host has not claimed yet."`
	Org     cli.Organisation `placeholder:"TRUST" help:"Only show this organisation's rooms."`
	Pending bool             `help:"Only show rooms where the host still needs to answer some questions."`
	Reprice bool             `help:"Only show rooms where the rent is over the current cap."`
	Text    string           `placeholder:"WORDS" help:"Only show rooms whose title, location or host contains these words."`
	cli.Paging
}

// roomOut is a room in a list.
type roomOut struct {
	Room     string     `json:"room"`
	Title    string     `json:"title"`
	Outcode  string     `json:"outcode"`
	Area     string     `json:"area"`
	Week     core.Pence `json:"rent_week_pence"`
	CapWeek  core.Pence `json:"cap_week_pence"`
	State    string     `json:"state"`
	Pending  bool       `json:"pending"`
	Reprice  bool       `json:"reprice"`
	Uncapped bool       `json:"not_capped,omitempty"`
	Supply   string     `json:"supply"`
	HostOrg  string     `json:"host_org"`
	Host     string     `json:"host,omitempty"`
	Open     int        `json:"open_bookings"`
	NextFrom string     `json:"next_from,omitempty"`
	Ref      string     `json:"ref,omitempty"`
	Hidden   bool       `json:"calendar_hidden,omitempty"`
	cli.ClearanceOut
}

// Run lists them.
func (c *RoomsCmd) Run(e *cli.Env) error {
	return e.With(func(s *sqlite.Store, _ command.Me) error {
		f := rooms.RoomFilter{Mine: c.Mine, HostOrg: string(c.Org), Pending: c.Pending, Reprice: c.Reprice, Text: c.Text}
		rows, err := cli.Pages(c.Limit, c.Offset, func(limit, offset int) ([]rooms.RoomRow, error) {
			f.Limit, f.Offset = limit, offset
			return s.Rooms(e.Ctx, f)
		})
		if err != nil {
			return err
		}
		out := make([]roomOut, len(rows))
		for i, r := range rows {
			out[i] = roomOut{
				Room: r.Room.String(), Title: r.Title, Outcode: r.Outcode, Area: r.Area, Week: r.Week, CapWeek: r.CapWeek, State: r.State.String(),
				Pending: r.Pending, Reprice: r.Reprice, Supply: r.Supply.String(), HostOrg: r.HostOrg, Host: r.HostName, Open: r.Open,
				NextFrom: r.NextFrom.String(), Ref: r.Ref, Uncapped: r.NotCapped, Hidden: r.CalendarHidden, ClearanceOut: cli.ClearanceOf(r.Clearance),
			}
		}
		return e.Answer(out, func(p *cli.Paper) {
			var cells [][]string
			for _, r := range rows {
				status, next := cli.StatusWithStop(r.State.Label(), r.Clearance), r.NextFrom.Short()
				if r.CalendarHidden {
					next = "Not shown"
				}
				name := rooms.RoomName(r.Title, r.HostName)
				rent := r.Week.String() + cli.Known(r.NotCapped, " (not capped)")
				if r.Week == 0 {
					rent = "Not set"
				}
				cells = append(cells, []string{cli.Short(r.Room), r.Outcode, rent, status, r.HostOrg, r.HostName, next, name})
			}
			cli.Table(p, "ROOM|POSTCODE|WEEKLY RENT|STATUS|ORGANISATION|HOST|NEXT STAY|TITLE", cells)
		})
	})
}

// RoomCmd shows a room.
type RoomCmd struct {
	Room string `arg:"" help:"The ID of the room. You can enter just the first 6 characters."`
}

// roomDetailOut is a room's page.
type roomDetailOut struct {
	cli.WarningsOut
	Room        string        `json:"room"`
	Title       string        `json:"title"`
	Description string        `json:"description,omitempty"`
	Rules       string        `json:"house_rules,omitempty"`
	State       string        `json:"state"`
	Outcode     string        `json:"outcode"`
	Area        string        `json:"area"`
	Week        core.Pence    `json:"rent_week_pence"`
	CapWeek     core.Pence    `json:"cap_week_pence"`
	AvgWeek     core.Pence    `json:"average_week_pence"`
	Includes    []string      `json:"rent_includes"`
	Premises    string        `json:"premises"`
	Consents    bool          `json:"consents"`
	CapSource   string        `json:"cap_source,omitempty"`
	Reprice     bool          `json:"reprice"`
	Uncapped    bool          `json:"not_capped,omitempty"`
	Pending     bool          `json:"pending"`
	Missing     []string      `json:"to_complete"`
	Supply      string        `json:"supply"`
	Bed         string        `json:"bed"`
	Bathroom    string        `json:"bathroom"`
	Shared      string        `json:"shared_space"`
	Features    []string      `json:"features"`
	Guests      int           `json:"guests"`
	MinNights   int           `json:"min_nights,omitempty"`
	MaxNights   int           `json:"max_nights,omitempty"`
	NoticeDays  int           `json:"notice_days,omitempty"`
	GapDays     int           `json:"gap_days,omitempty"`
	HostOrg     string        `json:"host_org"`
	Host        string        `json:"host,omitempty"`
	Address     string        `json:"address,omitempty"`
	Phone       string        `json:"phone,omitempty"`
	DoorNotes   string        `json:"door_notes,omitempty"`
	Photos      int           `json:"photos"`
	Confirmed   string        `json:"confirmed_on,omitempty"`
	Keeper      string        `json:"keeper"`
	KeptHere    bool          `json:"kept_here"`
	Instant     instantOut    `json:"instant"`
	Busy        []busyOut     `json:"busy"`
	Hidden      bool          `json:"calendar_hidden,omitempty"`
	GuestsSaid  []feedbackOut `json:"guests_said"`
	Journeys    []commuteOut  `json:"journeys,omitempty"`
	livingOut
	cli.ClearanceOut

	Waiting string `json:"waiting_for_details,omitempty"`
}

// busyOut is nights that are not free.
type busyOut struct {
	From    string `json:"from"`
	To      string `json:"to"`
	Booking string `json:"booking,omitempty"`
	State   string `json:"state,omitempty"`
	Who     string `json:"who,omitempty"`
}

// Run shows it.
func (c *RoomCmd) Run(e *cli.Env) error {
	return e.WithID(e.Room, c.Room, func(s *sqlite.Store, id core.ID) error {
		d, err := s.RoomDetail(e.Ctx, id)
		if err != nil {
			return err
		}
		said, err := safety.Read(e.Ctx, s, safety.GuestsSaid, id)
		if err != nil {
			return err
		}
		f := &d.Facts
		out := roomDetailOut{
			Room: d.ID.String(), Title: d.Title, Description: d.Description, Rules: d.Rules, State: d.StateNow.String(), Outcode: f.Outcode, Area: f.Area,
			Week: d.Week, CapWeek: d.CapWeek, AvgWeek: d.AvgWeek, CapSource: d.CapSource, Reprice: d.Reprice, Pending: f.Pending, Missing: cli.List(f.Guards.Missing()),
			Supply: f.Supply.String(), Bed: f.Bed.String(), Bathroom: f.Bathroom.String(), Shared: f.Shared.String(), Features: cli.List(f.Features.Names()),
			Guests: max(f.Guests, 1), MinNights: f.MinNights, MaxNights: f.MaxNights, NoticeDays: f.NoticeDays, GapDays: f.GapDays, HostOrg: f.HostOrg,
			Host: d.HostName, Address: d.Address, Phone: d.Phone, DoorNotes: d.DoorNotes, Photos: len(d.Photos), Confirmed: d.ConfirmedOn.String(),
			Keeper: d.Keeper.String(), KeptHere: d.KeptHere, Instant: instantOf(&d.Instant.RoomRules), Busy: []busyOut{},
			Includes: cli.List(f.Included.Names()), Premises: d.Declared().Premises.String(), Consents: d.Declared().Consents, Uncapped: d.NotCapped,
			GuestsSaid: feedbackRows(said), Hidden: d.CalendarHidden, Waiting: d.Waiting, ClearanceOut: cli.ClearanceOf(d.Clearance),
		}
		if out.WarningsOut, err = e.WarningsAbout(s, caution.OfRoom(id)); err != nil {
			return err
		}
		out.livingOut = livingOut(d.Household)
		for _, journey := range d.Commutes {
			out.Journeys = append(out.Journeys, commuteOut(journey))
		}
		ref, err := e.Reference()
		if err != nil {
			return err
		}
		for _, b := range d.Busy {
			o := busyOut{From: b.From.String(), To: b.To.String(), Booking: cli.IdText(b.Booking), Who: b.Who}
			if !b.Booking.IsZero() {
				o.State = b.State.String()
			}
			out.Busy = append(out.Busy, o)
		}
		return e.Answer(out, func(p *cli.Paper) {
			out.ShowWarnings(p)
			showRoom(p, &d)
			showCommutes(p, ref, d.Commutes)
			if len(said) > 0 {
				p.F("\nWhat guests have said\n")
				showFeedback(p, said)
			}
			for _, n := range d.LawNotes(core.DateOf(e.Time())) {
				p.F("\n%s\n  %s\n", n.Title, n.Text)
			}
		})
	})
}

func showRoom(p *cli.Paper, d *rooms.RoomDetail) {
	f := &d.Facts
	cli.Lines(p,
		"Room", d.ID.String(), "Title", rooms.RoomName(d.Title, d.HostName),
		"Status", d.StateNow.Label(), "Warning", d.Clearance.Warning(),
		"Location", f.Outcode+", "+f.Area,
		"Rent", d.Week.Week(), "Includes", strings.Join(f.Included.Names(), ", "), "Cap", fmt.Sprintf("%s (average rent %s)", capText(d.CapWeek.Week(), d.NotCapped), d.AvgWeek),
		"Source of average", rooms.Origin(d.CapArea), "Offered by", cmp.Or(d.HostName, d.HostOrgName),
		"Organisation", d.HostOrgName, "Type of room", f.Supply.Label(), "Type of home", d.Declared().Premises.Label(), "Bed", f.Bed.Label(), "Bathroom", f.Bathroom.Label(),
		"Household", cli.Known(f.Household.Adults > 0, plural.Of(f.Household.Adults, "adult")+" and "+plural.Count(f.Household.Children, "child", "children")),
		"Who lives there", d.Household.Residents, "Pets", d.Household.Pets, "When it is free", d.Household.Availability,
		"Features", strings.Join(f.Features.Labels(), ", "), "Missing details", strings.Join(append(f.Guards.Missing(), d.Undeclared()...), "; "),
		"Over the cap", cli.Yes(d.Reprice), "Requests", d.Instant.Label(), "House rules", d.Rules, "Waiting", d.Waiting, "Address", d.Address, "Phone", d.Phone, "How to get in", d.DoorNotes, "Description", d.Description,
	)
	if d.CalendarHidden {
		p.F("\n%s\n", core.Sentence(visibility.Stays.Refusal()))
	}
	var cells [][]string
	for _, b := range d.Busy {
		what := "Blocked"
		if !b.Booking.IsZero() {
			what = b.State.Label()
		}
		cells = append(cells, []string{b.From.Short(), b.To.Short(), what, b.Who, cli.Short(b.Booking)})
	}
	if len(cells) > 0 {
		p.F("\n")
		cli.Table(p, "FROM|TO|STATUS|WHO|BOOKING", cells)
	}
}

// SearchCmd finds free rooms.
type SearchCmd struct {
	Rooms searchRoomsCmd `cmd:"" help:"Find rooms that are available on your dates, starting with the nearest."`
}

// searchRoomsCmd finds rooms that are free.
type searchRoomsCmd struct {
	Arrive  core.Date        `required:"" placeholder:"DATE" help:"The first night, such as 7 December 2026, 7/12/2026 or 2026-12-07."`
	Leave   core.Date        `required:"" placeholder:"DATE" help:"The leaving date."`
	Near    string           `placeholder:"PLACE" help:"Search near a workplace (by name or code), postcode, airport or town."`
	Within  float64          `placeholder:"KM" help:"The maximum distance in kilometres from the place you enter with --near."`
	MaxRent core.Pence       `placeholder:"AMOUNT" help:"The maximum weekly rent, such as £115 (or 11500 in pence)."`
	With    core.Features    `placeholder:"FEATURES" help:"Features that the room must have, such as wifi,desk,lock."`
	Org     cli.Organisation `placeholder:"TRUST" help:"Only show this organisation's rooms."`
	Guests  int              `help:"The number of people who will share the room."`
	For     string           `placeholder:"ARRIVAL" help:"Search on behalf of this person. This hides rooms that are too small for their family, and shows anything you need to check."`
	Limit   int              `default:"50" help:"The maximum number of rooms to show, up to 500."`
}

// hitOut is a room that a search found.
type hitOut struct {
	Room      string      `json:"room"`
	Title     string      `json:"title"`
	Outcode   string      `json:"outcode"`
	Area      string      `json:"area"`
	Week      core.Pence  `json:"rent_week_pence"`
	CapWeek   core.Pence  `json:"cap_week_pence"`
	AvgWeek   core.Pence  `json:"average_week_pence"`
	Uncapped  bool        `json:"not_capped,omitempty"`
	Distance  *float64    `json:"distance_km"`
	Features  []string    `json:"features"`
	Bathroom  string      `json:"bathroom"`
	Bed       string      `json:"bed"`
	Supply    string      `json:"supply"`
	HostOrg   string      `json:"host_org"`
	Host      string      `json:"host,omitempty"`
	Pending   bool        `json:"pending"`
	MinNights int         `json:"min_nights,omitempty"`
	MaxNights int         `json:"max_nights,omitempty"`
	Asked     int         `json:"asked_by_others"`
	Sleeps    int         `json:"sleeps"`
	Cautions  []string    `json:"cautions,omitempty"`
	Journey   *commuteOut `json:"journey,omitempty"`
	livingOut
	Hidden bool `json:"calendar_hidden,omitempty"`
	cli.ClearanceOut
}

// The store's limits on the results of a search.
const usualHits, mostHits = 50, 500

// Run finds them.
func (c *searchRoomsCmd) Run(e *cli.Env) error {
	search := core.RoomSearch{
		Dates: core.Range{From: c.Arrive, To: c.Leave}, WithinKM: c.Within, MaxWeek: c.MaxRent, Features: c.With, HostOrg: string(c.Org),
		Guests: c.Guests, Limit: c.Limit,
	}
	if !search.Dates.Valid() {
		return core.Errorf(core.Invalid, "You cannot search for a stay from %s. "+
			"Enter a leaving date that is between 1 and 1,200 days after the arrival date.", search.Dates)
	}
	if c.Within < 0 {
		return core.Errorf(core.Invalid, "The distance for --within must be 0 kilometres or more.")
	}
	if c.Within > 0 && c.Near == "" {
		return core.Errorf(core.Invalid, "Use --near to choose the place to measure the distance from.")
	}
	if c.Near != "" {
		place, err := e.PlaceNamed(c.Near)
		if err != nil {
			return err
		}
		search.Near, search.Lat, search.Lon, search.Workplace = true, place.Lat, place.Lon, place.Code
		if !e.Json {
			e.Say("Searching near %s (%s)", place.Name, place.Code)
		}
	}
	return e.With(func(s *sqlite.Store, me command.Me) error {
		guest, err := c.guest(e, s)
		if err != nil {
			return err
		}
		if guest != nil {
			search.Guests, search.For = cmp.Or(c.Guests, guest.Needs.Heads(1)), []core.ID{guest.Arrival}
		}
		hits, err := s.FindRooms(e.Ctx, search)
		if err != nil {
			return err
		}
		if len(hits) > 0 && len(hits) >= min(cmp.Or(c.Limit, usualHits), mostHits) {
			defer e.Say("There may be more rooms than the %d shown. Narrow your search, or use --limit to show up to %d.",
				len(hits), mostHits)
		}
		hidden := !visibility.Stays.OpenTo(me.Roles)
		if hidden && len(hits) > 0 {
			e.Say("These rooms may not be available on your dates. Only a recruitment lead or a coordinator can check that.")
		}
		out := make([]hitOut, len(hits))
		for i, h := range hits {
			out[i] = hitOut{
				Room: h.Room.String(), Title: h.Title, Outcode: h.Outcode, Area: h.Area, Week: h.Week, CapWeek: h.CapWeek, AvgWeek: h.AvgWeek,
				Features: cli.List(h.Features.Names()), Bathroom: h.Bathroom.String(), Bed: h.Bed.String(), Supply: h.Supply.String(), HostOrg: h.HostOrg,
				Host: h.HostName, Pending: h.Pending, MinNights: h.MinNights, MaxNights: h.MaxNights, Asked: h.Asked, Uncapped: h.NotCapped,
				Sleeps: h.Sleeps, Cautions: hitCautions(&h, guest), Hidden: hidden, ClearanceOut: cli.ClearanceOf(h.Clearance),
				Journey: commuteOf(h.Trip.Answer), livingOut: livingOut(h.Household),
			}
			if search.Near {
				km := math.Round(h.DistanceKM*10) / 10
				out[i].Distance = &km
			}
		}
		var ways []bookings.SearchWay
		var lapsed string
		if len(hits) == 0 && !e.Json {
			if ways, err = bookings.WaysToRooms(e.Ctx, search, s.FindRooms); err != nil {
				return err
			}
			if lapsed, err = bookings.HiddenRooms(e.Ctx, s.Rooms); err != nil {
				return err
			}
		}
		return e.Answer(out, func(p *cli.Paper) {
			if len(hits) == 0 {
				showWaysToRooms(p, ways, lapsed)
			} else {
				showHits(p, hits, search.Near, guest)
			}
		})
	})
}

// guest returns the person that the search is for, or nil.
func (c *searchRoomsCmd) guest(e *cli.Env, s *sqlite.Store) (*guests.ArrivalRow, error) {
	if c.For == "" {
		return nil, nil
	}
	id, err := e.Arrival(s, c.For)
	if err != nil {
		return nil, err
	}
	d, err := s.ArrivalDetail(e.Ctx, id)
	return &d.ArrivalRow, err
}

func hitCautions(h *bookings.RoomHit, guest *guests.ArrivalRow) []string {
	p := bookings.Placement{Room: &core.Room{Facts: *h.Facts()}, Household: h.Household}
	if guest != nil {
		p.Party = bookings.PartyOf(guest)
	}
	all := p.Cautions(h.Findings &^ rooms.Journey)
	if h.Warning != "" {
		all = slices.Insert(all, 0, h.Warning)
	}
	if h.Findings.Has(rooms.Journey) {
		all = append(all, h.Trip.Warning())
	}
	if h.Findings.Has(rooms.AskOther) {
		all = append(all, guests.Question(p.Party.Needs, h.Facts()))
	}
	if guest == nil && h.Features.Has(core.WomenOnly) {
		all = append(all, "This home is for women only.")
	} else if guest == nil && h.Features.ExcludesMen() {
		all = append(all, "This host only takes women.")
	}
	return all
}

func showWaysToRooms(p *cli.Paper, ways []bookings.SearchWay, hidden string) {
	if len(ways) == 0 {
		p.F("No rooms are available on these dates, even with fewer filters. %s\n", cmp.Or(hidden, "Try different dates."))
		return
	}
	p.F("%s Try one of these changes:\n", strings.TrimSpace("No rooms match your search. "+hidden))
	for _, w := range ways {
		p.F("  %s: %s\n", w.Words, plural.Count(w.Rooms, "room", "rooms"))
	}
}

func showHits(p *cli.Paper, hits []bookings.RoomHit, near bool, guest *guests.ArrivalRow) {
	const inAnyRoom = rooms.Traceable | rooms.Reported
	for _, caution := range new(bookings.Placement).Cautions(hits[0].Findings & inAnyRoom) {
		p.F("%s\n\n", caution)
	}
	var cells [][]string
	for _, h := range hits {
		far := ""
		if near {
			far = fmt.Sprint(measure.WholeMiles(h.DistanceKM))
		}
		h.Findings &^= inAnyRoom // said once, above
		check := strings.TrimSpace(h.Clearance.Warning() + " " + strings.Join(hitCautions(&h, guest), " "))
		if !h.Findings.Has(rooms.Noted | rooms.Remarked) { // which say it already
			check = strings.TrimSpace(check + " " + h.Household.Company())
		}
		cells = append(cells, []string{
			cli.Short(h.Room), h.Outcode, far, h.Week.String(), capText(h.CapWeek.String(), h.NotCapped), h.HostOrg, h.Title, fmt.Sprint(h.Sleeps),
			cli.Known(h.Trip.To != "", h.Trip.Label()), check,
		})
	}
	cli.Table(p, "ROOM|POSTCODE|MILES|WEEKLY RENT|CAP|ORGANISATION|TITLE|SLEEPS|JOURNEY|CHECK", cells)
	if near {
		p.F("\n%s\n", rooms.CommuteBasis)
	}
}
