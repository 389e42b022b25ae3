package staycmd

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// PlaceCmd proposes beds for many arrivals and asks their hosts.
type PlaceCmd struct {
	Arrivals  []string         `placeholder:"all|ID" help:"The people to find beds for. Default: everyone who needs a bed and does not have an open request."`
	From      core.Date        `placeholder:"DATE" help:"Only include people who land on or after this date."`
	To        core.Date        `placeholder:"DATE" help:"Only include people who land before this date."`
	Org       cli.Organisation `placeholder:"TRUST" help:"Only include people at this organisation."`
	Group     string           `help:"Only include people in this staff group, such as nurse."`
	Within    float64          `default:"25" placeholder:"KM" help:"The maximum distance from work in kilometres. Use 0 for any distance. Default: 25."`
	MaxRent   core.Pence       `placeholder:"AMOUNT" help:"The maximum weekly rent, such as £115 (or 11500 in pence)."`
	ExtraRent core.Pence       `placeholder:"AMOUNT" help:"Allow this much more weekly rent than each person’s budget and --max-rent, such as £10."`
	Pin       []string         `placeholder:"ARRIVAL=ROOM" help:"Choose a particular room for a person. Settle then finds beds for everyone else. For only some nights, use ARRIVAL=ROOM:ARRIVE:LEAVE."`
	Together  []string         `sep:"none" placeholder:"ARRIVAL,ARRIVAL" help:"Let these people share a room."`
	Near      []string         `sep:"none" placeholder:"ARRIVAL=PLACE" help:"Another place that a person needs to live near, in addition to their workplace. Settle does not save this place."`
	Options   string           `placeholder:"ARRIVAL" help:"Show other rooms for this person, and how each choice affects everyone else. No requests are sent."`
	OwnRooms  bool             `help:"Book rooms that belong to the guest’s trust straight away, except any that you need to check first."`
	DryRun    bool             `help:"Show the suggestions without sending any requests."`
}

type placeOut struct {
	Placed    []placedOut `json:"placed"`
	Unplaced  []placedOut `json:"unplaced"`
	WouldHelp []helpOut   `json:"would_help"`

	Dormant []core.ID `json:"paused_or_lapsed_rooms,omitempty"`
}

type placedOut struct {
	Arrival string        `json:"arrival"`
	Stays   []proposedOut `json:"stays,omitempty"`
	Why     string        `json:"why"`
}

type proposedOut struct {
	Room     string      `json:"room"`
	Arrive   core.Date   `json:"arrive"`
	Leave    core.Date   `json:"leave"`
	Week     core.Pence  `json:"rent_week_pence"`
	Distance *float64    `json:"distance_km"`
	Journey  *commuteOut `json:"journey,omitempty"`
	Costs    string      `json:"costs,omitempty"`
	Check    string      `json:"check,omitempty"`
	cli.ClearanceOut
}

type helpOut struct {
	Change string   `json:"change"`
	More   int      `json:"more"`
	Flags  string   `json:"flags,omitempty"` // that apply it, instead of any with the same names
	Rooms  []string `json:"rooms,omitempty"` // whose hosts would have to agree
}

// helpOf returns a suggestion, and how to follow it.
func helpOf(h cohort.Help) (out helpOut, how string) {
	out = helpOut{Change: h.Change, More: h.More}
	var rooms []string
	for _, r := range h.Rooms() {
		out.Rooms, rooms = append(out.Rooms, r.ID.String()), append(rooms, cli.ShortID(r.ID))
	}
	c := h.Choice
	switch {
	case rooms != nil:
		return out, "If the hosts agree, edit these rooms: " + strings.Join(rooms, ", ")
	case c == nil:
		return out, "List or import more rooms"
	}
	out.Flags = fmt.Sprintf("--within %g", c.WithinKM) + cli.If(c.MaxWeek > 0, " --max-rent £"+cli.Pounds(c.MaxWeek)) +
		cli.If(c.ExtraRent > 0, " --extra-rent £"+cli.Pounds(c.ExtraRent))
	for _, pin := range c.Pins {
		out.Flags += " --pin " + cli.ShortID(pin.Arrival) + "=" + cli.ShortID(pin.Room) +
			cli.If(pin.Nights.Valid(), fmt.Sprintf(":%s:%s", pin.Nights.From, pin.Nights.To))
	}
	return out, "Use " + out.Flags
}

func proposed(s cohort.Stay) proposedOut {
	out := proposedOut{Room: s.Room.ID.String(), Arrive: s.Nights.From, Leave: s.Nights.To, Week: s.Room.Week}
	out.Unapproved, out.Journey = s.Room.Unapproved, commuteOf(s.Commute)
	if s.DistanceKM >= 0 {
		out.Distance = new(math.Round(s.DistanceKM*100) / 100)
	}
	return out
}

func stayCells(s cohort.Stay) []string {
	return []string{
		s.Nights.From.Short(), fmt.Sprint(s.Nights.Nights()), cli.ShortID(s.Room.ID), s.Room.Title,
		cli.If(s.Commute.By == "", s.Distance()), s.Commute.Label(), s.Room.Week.String(),
	}
}

const stayHeadings = "FROM|NIGHTS|ROOM|TITLE|DISTANCE|JOURNEY|WEEKLY RENT"

// Run proposes, and asks unless it is a dry run. An interrupt shows the best so far and asks nobody.
func (c *PlaceCmd) Run(e *cli.Env) error {
	cli.CollectLessOften()
	if !(c.Within >= 0 && c.Within <= 20000) || !c.To.IsZero() && c.To <= c.From {
		return cli.UsageError{Err: errors.New("--within must be from 0 to 20,000 kilometres, and --to must be after --from")}
	}
	return cli.UnsentIfStopped(e.WithStore(func(s *sqlite.Store, me command.Me) error {
		if !me.Roles.Has(core.RoleLead | core.RoleCoordinator) {
			return core.Errorf(core.NotAllowed, "Only a recruitment lead or a coordinator can find beds for "+
				"arrivals. Ask one of them to do this for you.")
		}
		m, err := s.Market(e.Ctx)
		if err != nil {
			return err
		}
		choice, err := c.choice(e, s, m)
		if err != nil {
			return err
		}
		progress := e.StartMeter("Finding beds")
		p := m.Propose(e.Ctx, choice, progress.Show)
		progress.Erase()
		if len(p.Unmet) > 0 {
			return core.Errorf(core.Refused, "%s No requests were sent.", cli.OneLine(strings.Join(p.Unmet, " ")))
		}
		if c.Options != "" {
			return c.showOptions(e, s, p)
		}
		switch calls := p.Calls(); {
		case len(p.Lines) == 0:
			e.Say("There is nobody to find a bed for. Everyone already has a bed or an open request. " +
				"To see the requests, run settlectl calls.")
		case c.DryRun || p.Stopped || len(calls) == 0:
			e.WarnOnce(caution.Load(e.Ctx, s, command.Batch{Commands: calls}).WithNames()...)
			e.Say("%s No requests were sent.", p.Summary())
		default:
			return c.askHosts(e, s, p)
		}
		return showProposal(e, p)
	}))
}

// askHosts sends a proposal's requests. As in the window, one that is refused does not stop the others.
func (c *PlaceCmd) askHosts(e *cli.Env, s *sqlite.Store, p *cohort.Proposal) (err error) {
	plan := &phonecall.CohortPlan{Commands: p.Calls()}
	if c.OwnRooms {
		if plan, err = phonecall.PlanCohort(e.Ctx, s, p); err != nil {
			return err
		}
	}
	batch, progress := plan.Command(), e.StartMeter("Checking requests")
	count := batch.Each
	batch.Each = func(i int, drafts []core.Draft, err error) {
		count(i, drafts, err)
		progress.Checked(i+1, len(batch.Commands))
	}
	_, err = e.Do(s, batch)
	progress.Erase()
	if err != nil {
		return err
	}
	if plan.Done == 0 && len(plan.Refused) > 0 {
		return plan.Refused[0]
	}
	plan.DropRefused(p)
	e.Say("%s %s To see the hosts’ replies, run settlectl calls.", p.Summary(), cli.OneLine(plan.Outcome("request", "made")))
	cli.SayWhoToPhone(e, s, command.TaskAnswerRequest)
	if err := showProposal(e, p); err != nil || len(plan.Refused) == 0 {
		return err
	}
	return cli.ErrPartial
}

func (c *PlaceCmd) choice(e *cli.Env, s *sqlite.Store, m *cohort.Market) (choice cohort.Choice, err error) {
	choice = cohort.Choice{From: c.From, To: c.To, Org: string(c.Org), WithinKM: c.Within, MaxWeek: c.MaxRent, ExtraRent: c.ExtraRent, Near: map[core.ID]assets.Place{}}
	if choice.Group, err = cli.StaffGroup(e, c.Group); err != nil {
		return choice, err
	}
	if !slices.Contains(c.Arrivals, "all") {
		if choice.Arrivals, err = findGuestsToPlace(e, s, m, c.Arrivals...); err != nil {
			return choice, err
		}
	}
	for _, typed := range c.Together {
		ids, err := findGuestsToPlace(e, s, m, strings.Split(typed, ",")...)
		if err != nil {
			return choice, err
		}
		choice.Together = append(choice.Together, ids)
	}
	for _, typed := range c.Pin {
		pin, err := readPin(e, s, m, typed)
		if err != nil {
			return choice, err
		}
		choice.Pins = append(choice.Pins, pin)
	}
	for _, typed := range c.Near {
		who, where, _ := strings.Cut(typed, "=")
		ids, err := findGuestsToPlace(e, s, m, who)
		if err != nil {
			return choice, err
		}
		if choice.Near[ids[0]], err = e.PlaceNamed(where); err != nil {
			return choice, err
		}
	}
	return choice, nil
}

// readPin reads ARRIVAL=ROOM or ARRIVAL=ROOM:ARRIVE:LEAVE.
func readPin(e *cli.Env, s *sqlite.Store, m *cohort.Market, typed string) (pin cohort.Pin, _ error) {
	who, which, _ := strings.Cut(typed, "=")
	which, nights, dated := strings.Cut(which, ":")
	if dated {
		arrive, leave, _ := strings.Cut(nights, ":")
		from, fromErr := core.ParseDate(arrive)
		to, toErr := core.ParseDate(leave)
		if pin.Nights = (core.Range{From: from, To: to}); fromErr != nil || toErr != nil || !pin.Nights.Valid() {
			return pin, cli.UsageError{Err: errors.New("--pin needs a first night and a later leaving date, such as ARRIVAL=ROOM:2027-03-03:2027-03-31")}
		}
	}
	ids, err := findGuestsToPlace(e, s, m, who)
	if err != nil {
		return pin, err
	}
	needed := func(run core.Range) bool { return run.Clip(pin.Nights) == pin.Nights }
	if pin.Arrival = ids[0]; dated && !slices.ContainsFunc(m.People, func(p cohort.Person) bool {
		return p.Arrival == pin.Arrival && slices.ContainsFunc(p.Missing, needed)
	}) {
		return pin, core.Errorf(core.Invalid, "This person does not need a bed for every night from %s. Check the dates.", pin.Nights)
	}
	pin.Room, err = e.Room(s, which)
	return pin, err
}

// findGuestsToPlace reads ids of arrivals, and says which of them need no placing.
func findGuestsToPlace(e *cli.Env, s *sqlite.Store, m *cohort.Market, typed ...string) (all []core.ID, err error) {
	for _, t := range typed {
		id, err := e.Arrival(s, t)
		if err != nil {
			return nil, err
		}
		all = append(all, id)
		if slices.ContainsFunc(m.People, func(p cohort.Person) bool { return p.Arrival == id && p.Mine }) {
			continue
		}
		a, err := s.ArrivalDetail(e.Ctx, id)
		if err != nil {
			return nil, err
		}
		if !a.Mine {
			return nil, core.Errorf(core.NotAllowed, "Only a coordinator or a recruitment lead at %s can "+
				"find a bed for %s.", a.Org, cli.OneLine(a.Name))
		}
		e.Say("%s has not been included. Either they do not need a bed, or they already have an open request.", cli.OneLine(a.Name))
	}
	return all, nil
}

func showProposal(e *cli.Env, p *cohort.Proposal) error {
	out := placeOut{[]placedOut{}, []placedOut{}, []helpOut{}, nil}
	var placed, unplaced, helps, dormant [][]string
	for _, l := range p.Lines {
		var stays []proposedOut
		who := []string{cli.ShortID(l.People[0].Arrival), l.Name()}
		for _, s := range l.Stays {
			why, check := strings.TrimSpace(strings.Replace(l.Why, s.Room.Warning, "", 1)), strings.TrimSpace(s.Room.Warning+" "+s.Room.Unapproved)
			stays, placed = append(stays, proposed(s)), append(placed, slices.Concat(who, stayCells(s), []string{why, check}))
		}
		for _, x := range l.People {
			if len(stays) > 0 {
				out.Placed = append(out.Placed, placedOut{x.Arrival.String(), stays, l.Why})
			}
			if len(l.Without) > 0 {
				out.Unplaced = append(out.Unplaced, placedOut{Arrival: x.Arrival.String(), Why: l.Why})
				unplaced = append(unplaced, []string{cli.ShortID(x.Arrival), x.Name, l.Why})
			}
		}
	}
	var changes []cohort.Help
	if len(unplaced) > 0 && e.Ctx.Err() == nil {
		progress := e.StartMeter("Looking for ways to place more people")
		changes = p.WouldHelp(e.Ctx)
		progress.Erase()
	}
	for _, r := range p.WorthAsking() {
		out.Dormant = append(out.Dormant, r.ID)
		dormant = append(dormant, []string{cli.ShortID(r.ID), r.Title, rooms.StateAt(r.Room, core.InstantOf(e.Time())).Label()})
	}
	for _, h := range changes {
		help, how := helpOf(h)
		out.WouldHelp, helps = append(out.WouldHelp, help), append(helps, []string{h.Change, fmt.Sprint(h.More), how})
	}
	return e.Answer(out, func(p *cli.Paper) {
		section := func(headings string, rows [][]string) {
			if len(rows) > 0 {
				p.Printf("\n")
				cli.Table(p, headings, rows)
			}
		}
		section("ARRIVAL|NAME|"+stayHeadings+"|WHY|CHECK", placed)
		section("ARRIVAL|WITHOUT A BED|WHY", unplaced)
		section("SUGGESTED CHANGE|EXTRA PEOPLE PLACED|HOW", helps)
		section("ROOM|ASK IF IT IS AVAILABLE AGAIN|STATUS", dormant)
		if len(unplaced) > 0 {
			p.Printf("\nTo ask staff for more rooms, run settlectl appeal --out appeal.pdf.\n")
		}
	})
}

func (c *PlaceCmd) showOptions(e *cli.Env, s *sqlite.Store, p *cohort.Proposal) error {
	id, err := e.Arrival(s, c.Options)
	if err != nil {
		return err
	}
	l := p.LineOf(id)
	if l == nil {
		return core.Errorf(core.NotFound, "This person is not included in the suggestions. "+
			"Use --dry-run to see who is included.")
	}
	var out []proposedOut
	var rows [][]string
	for _, a := range p.Alternatives(l, bookings.MaxAlternatives) {
		o := proposed(a.Stay)
		o.Costs = a.Costs
		o.Check = cli.If(a.AskFirst != 0, "Ask the host first about: "+strings.ToLower(strings.Join(a.AskFirst.Labels(), ", "))+".")
		o.Check = strings.TrimSpace(a.Check + " " + o.Check)
		out, rows = append(out, o), append(rows, append(stayCells(a.Stay), a.Costs, strings.TrimSpace(a.Room.Warning+" "+o.Check+" "+o.Unapproved)))
	}
	if len(out) == 0 {
		e.Say("No other rooms are available for %s.", cli.OneLine(l.Name()))
	}
	return e.Answer(cli.OrEmpty(out), func(p *cli.Paper) { cli.Table(p, stayHeadings+"|EFFECT ON OTHERS|CHECK", rows) })
}
