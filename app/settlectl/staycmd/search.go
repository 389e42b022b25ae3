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
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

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
	search := bookings.RoomSearch{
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
		if !e.JSON {
			e.Say("Searching near %s (%s)", place.Name, place.Code)
		}
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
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
		e.SayIfOwnRecords(me)
		hidden := !visibility.Stays.OpenTo(me.Roles)
		if hidden && len(hits) > 0 {
			e.Say("These rooms may not be available on your dates. Only a recruitment lead or a coordinator can check that.")
		}
		out := make([]hitOut, len(hits))
		for i, h := range hits {
			out[i] = hitOut{
				Room: h.Room.String(), Title: h.Title, Outcode: h.Outcode, Area: h.Area, Week: h.Week, CapWeek: h.CapWeek, AvgWeek: h.AvgWeek,
				Features: cli.OrEmpty(h.Features.Names()), Bathroom: h.Bathroom.String(), Bed: h.Bed.String(), Supply: h.Supply.String(), HostOrg: h.HostOrg,
				Host: h.HostName, Pending: h.Pending, MinNights: h.MinNights, MaxNights: h.MaxNights, Asked: h.Asked, Uncapped: h.NotCapped,
				Sleeps: h.Sleeps, Cautions: hitCautions(&h, guest), Hidden: hidden, ClearanceOut: cli.ClearanceOf(h.Clearance),
				Journey: commuteOf(h.Trip.CommuteAnswer), livingOut: livingOut(h.Household),
			}
			if search.Near {
				km := math.Round(h.DistanceKM*10) / 10
				out[i].Distance = &km
			}
		}
		var ways []bookings.SearchWay
		var lapsed string
		if len(hits) == 0 && !e.JSON {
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
	all := p.Cautions(h.Findings &^ rooms.JourneyFindings)
	if h.Warning != "" {
		all = slices.Insert(all, 0, h.Warning)
	}
	if h.Findings.Has(rooms.JourneyFindings) {
		all = append(all, h.Trip.Warning())
	}
	if h.Findings.Has(rooms.AskOther) {
		all = append(all, guests.NeedsQuestion(p.Party.Needs, h.Facts()))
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
		p.Printf("No rooms are available on these dates, even with fewer filters. %s\n", cmp.Or(hidden, "Try different dates."))
		return
	}
	p.Printf("%s Try one of these changes:\n", strings.TrimSpace("No rooms match your search. "+hidden))
	for _, w := range ways {
		p.Printf("  %s: %s\n", w.Words, plural.Count(w.Rooms, "room", "rooms"))
	}
}

func showHits(p *cli.Paper, hits []bookings.RoomHit, near bool, guest *guests.ArrivalRow) {
	const inAnyRoom = rooms.Traceable | rooms.Reported
	for _, caution := range new(bookings.Placement).Cautions(hits[0].Findings & inAnyRoom) {
		p.Printf("%s\n\n", caution)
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
			cli.ShortID(h.Room), h.Outcode, far, h.Week.String(), capText(h.CapWeek.String(), h.NotCapped), h.HostOrg, h.Title, fmt.Sprint(h.Sleeps),
			cli.If(h.Trip.To != "", h.Trip.Label()), check,
		})
	}
	cli.Table(p, "ROOM|POSTCODE|MILES|WEEKLY RENT|CAP|ORGANISATION|TITLE|SLEEPS|JOURNEY|CHECK", cells)
	if near {
		p.Printf("\n%s\n", rooms.DistanceBasis)
	}
}
