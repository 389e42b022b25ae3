package staycmd

import (
	"cmp"
	"fmt"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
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
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		e.SayIfOwnRecords(me)
		f := rooms.RoomFilter{Mine: c.Mine, HostOrg: string(c.Org), Pending: c.Pending, Reprice: c.Reprice, Text: c.Text}
		rows, err := cli.ReadPages(c.Limit, c.Offset, func(limit, offset int) ([]rooms.RoomRow, error) {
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
				rent := r.Week.String() + cli.If(r.NotCapped, " (not capped)")
				if r.Week == 0 {
					rent = "Not set"
				}
				cells = append(cells, []string{cli.ShortID(r.Room), r.Outcode, rent, status, r.HostOrg, r.HostName, next, name})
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
			Week: d.Week, CapWeek: d.CapWeek, AvgWeek: d.AvgWeek, CapSource: d.CapSource, Reprice: d.Reprice, Pending: f.Pending, Missing: cli.OrEmpty(f.Guards.Missing()),
			Supply: f.Supply.String(), Bed: f.Bed.String(), Bathroom: f.Bathroom.String(), Shared: f.Shared.String(), Features: cli.OrEmpty(f.Features.Names()),
			Guests: max(f.Guests, 1), MinNights: f.MinNights, MaxNights: f.MaxNights, NoticeDays: f.NoticeDays, GapDays: f.GapDays, HostOrg: f.HostOrg,
			Host: d.HostName, Address: d.Address, Phone: d.Phone, DoorNotes: d.DoorNotes, Photos: len(d.Photos), Confirmed: d.ConfirmedOn.String(),
			Keeper: d.Keeper.String(), KeptHere: d.KeptHere, Instant: instantOf(&d.Instant.RoomRules), Busy: []busyOut{},
			Includes: cli.OrEmpty(f.Included.Names()), Premises: d.Declared().Premises.String(), Consents: d.Declared().Consents, Uncapped: d.NotCapped,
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
			o := busyOut{From: b.From.String(), To: b.To.String(), Booking: cli.IDText(b.Booking), Who: b.Who}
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
				p.Printf("\nWhat guests have said\n")
				showFeedback(p, said)
			}
			for _, n := range d.LawNotes(core.DateOf(e.Time())) {
				p.Printf("\n%s\n  %s\n", n.Title, n.Text)
			}
		})
	})
}

func showRoom(p *cli.Paper, d *rooms.RoomDetail) {
	f := &d.Facts
	cli.Pairs(p,
		"Room", d.ID.String(), "Title", rooms.RoomName(d.Title, d.HostName),
		"Status", d.StateNow.Label(), "Warning", d.Clearance.Warning(),
		"Location", f.Outcode+", "+f.Area,
		"Rent", d.Week.Week(), "Includes", strings.Join(f.Included.Names(), ", "), "Cap", fmt.Sprintf("%s (average rent %s)", capText(d.CapWeek.Week(), d.NotCapped), d.AvgWeek),
		"Source of average", rooms.AverageOrigin(d.CapArea), "Offered by", cmp.Or(d.HostName, d.HostOrgName),
		"Organisation", d.HostOrgName, "Type of room", f.Supply.Label(), "Type of home", d.Declared().Premises.Label(), "Bed", f.Bed.Label(), "Bathroom", f.Bathroom.Label(),
		"Household", cli.If(f.Household.Adults > 0, plural.Of(f.Household.Adults, "adult")+" and "+plural.Count(f.Household.Children, "child", "children")),
		"Who lives there", d.Household.Residents, "Pets", d.Household.Pets, "When it is free", d.Household.Availability,
		"Features", strings.Join(f.Features.Labels(), ", "), "Missing details", strings.Join(append(f.Guards.Missing(), d.Undeclared()...), "; "),
		"Over the cap", cli.YesOrBlank(d.Reprice), "Requests", d.Instant.Label(), "House rules", d.Rules, "Waiting", d.Waiting, "Address", d.Address, "Phone", d.Phone, "How to get in", d.DoorNotes, "Description", d.Description,
	)
	if d.CalendarHidden {
		p.Printf("\n%s\n", core.Sentence(visibility.Stays.Refusal()))
	}
	var cells [][]string
	for _, b := range d.Busy {
		what := "Blocked"
		if !b.Booking.IsZero() {
			what = b.State.Label()
		}
		cells = append(cells, []string{b.From.Short(), b.To.Short(), what, b.Who, cli.ShortID(b.Booking)})
	}
	if len(cells) > 0 {
		p.Printf("\n")
		cli.Table(p, "FROM|TO|STATUS|WHO|BOOKING", cells)
	}
}
