package guestcmd

import (
	"fmt"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/arrivals/travel"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/sqlite"
)

// ArrivalsCmd lists arrivals.
type ArrivalsCmd struct {
	Org        cli.Organisation `placeholder:"TRUST" help:"Only show arrivals at this organisation."`
	From       core.Date        `placeholder:"DATE" help:"Only show people who land on or after this date."`
	To         core.Date        `placeholder:"DATE" help:"Only show people who land before this date."`
	WithoutBed bool             `help:"Only show people who do not have a bed."`
	Closed     bool             `help:"Include closed arrivals."`
	Text       string           `placeholder:"WORDS" help:"Only show people whose name or alias (the label shown instead of their name) contains these words, who have them in one of your own columns, or who have this phone number or email address."`
	Lead       string           `placeholder:"PERSON" help:"Only show people who have this recruitment lead. Use an ID from settlectl members."`
	Manager    string           `placeholder:"WORDS" help:"Only show people whose manager's name contains these words."`
	cli.Paging
	cli.ListFlag
}

// arrivalOut is an arrival in a list.
type arrivalOut struct {
	Own  map[string]string `json:"own,omitempty"` // by heading
	Stay *stayOut          `json:"stay,omitempty"`

	Arrival  string     `json:"arrival"`
	Name     string     `json:"name"`
	Alias    string     `json:"alias"`
	Org      string     `json:"org"`
	Site     string     `json:"site,omitempty"`
	Group    string     `json:"staff_group"`
	Route    string     `json:"route"`
	At       string     `json:"arrives_at"`
	NoTime   bool       `json:"time_not_known,omitempty"` // only the date of At counts
	Airport  string     `json:"airport,omitempty"`
	Nights   int        `json:"nights_wanted"`
	Needs    []string   `json:"needs"`
	People   int        `json:"people"` // who need a bed, with family
	Budget   core.Pence `json:"budget_week_pence,omitempty"`
	Closed   bool       `json:"closed"`
	Booking  string     `json:"booking,omitempty"`
	Bed      string     `json:"bed_state,omitempty"`
	Room     string     `json:"room,omitempty"`
	Title    string     `json:"room_title,omitempty"`
	Ref      string     `json:"ref,omitempty"`
	JoinedTo string     `json:"joined_to,omitempty"`
	Problems []string   `json:"problems,omitempty"` // what the plan lacks
	Ready    *bool      `json:"ready_to_travel,omitempty"`
}

// isReady returns nil if the check does not apply.
func isReady(c travel.Check) *bool {
	if !c.Applies {
		return nil
	}
	return new(c.IsReady())
}

func arrivalRow(r *guests.ArrivalRow) arrivalOut {
	o := arrivalOut{
		Arrival: r.Arrival.String(), Name: r.Name, Alias: r.Alias, Org: r.Org, Site: r.Site, Group: r.Group, Route: r.Route.String(), At: landing(r.At),
		Airport: r.Airport, Nights: r.Nights, Needs: cli.OrEmpty(r.Needs.Names()), Budget: r.Budget, Closed: r.Closed, Booking: cli.IDText(r.Booking),
		Room: cli.IDText(r.BedRoom), Title: r.BedTitle, Ref: r.Ref, People: r.Needs.Heads(1), JoinedTo: cli.IDText(r.JoinedTo),
	}
	o.Own = ownColumnsOut(r.Own)
	o.NoTime = core.MayLackTime(r.At)
	if !r.Booking.IsZero() {
		o.Bed = r.BedState.String()
	}
	for _, g := range []command.Gap{r.BedGap, r.PickupGap} {
		if g.Kind != 0 {
			o.Problems = append(o.Problems, g.Label())
		}
	}
	return o
}

// landing formats a landing for JSON, without the second that marks a real midday.
func landing(at core.Instant) string {
	if core.MayLackTime(at - 1) {
		at--
	}
	return cli.InstantText(at)
}

// bedWords describes the state of an arrival's bed.
func bedWords(r *guests.ArrivalRow, stay roster.Stay) string {
	switch {
	case r.BedGap.Kind != 0 && r.BedState != core.StateRequested:
		return r.BedGap.Words()
	case r.OwnHome:
		return "Not needed (own home)"
	case r.Booking.IsZero() && stay.When == arrivals.StayLeft:
		return "Left"
	case r.Booking.IsZero() && r.BedArranged:
		return "Arranged outside Settle"
	case r.Booking.IsZero():
		return "No bed"
	}
	return r.BedState.Label()
}

// Run lists them.
func (c *ArrivalsCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		f := guests.ArrivalFilter{Org: string(c.Org), From: c.From, To: c.To, WithoutBed: c.WithoutBed, Closed: c.Closed, Text: c.Text, Manager: c.Manager}
		if c.Lead != "" {
			lead, err := e.Person(s, c.Lead)
			if err != nil {
				return err
			}
			f.Lead = lead
		}
		rows, err := cli.ReadPages(c.Limit, c.Offset, func(limit, offset int) ([]guests.ArrivalRow, error) {
			f.Limit, f.Offset = limit, offset
			return s.Arrivals(e.Ctx, f)
		})
		if err != nil {
			return err
		}
		stays, err := readStays(e, s, rows)
		if err != nil {
			return err
		}
		sayWhichArrivals(e, me)
		out, ready := make([]arrivalOut, len(rows)), make([]string, len(rows))
		for i := range rows {
			check, isFinal := travel.Glance(&rows[i], e.Time())
			if !isFinal {
				if check, err = travel.Read(e.Ctx, s, rows[i].Arrival, e.Time()); err != nil {
					return err
				}
			}
			out[i] = arrivalRow(&rows[i])
			out[i].Stay = stayOutOf(stays[rows[i].Arrival])
			if out[i].Ready = isReady(check); check.IsReady() {
				ready[i] = travel.Ready
			} else if check.Applies {
				ready[i] = check.Missing[0].Label
			}
		}
		var cells [][]string
		for i := range rows {
			r := &rows[i]
			cells = append(cells, []string{cli.ShortID(r.Arrival), r.Name, r.Org, r.Group, core.LandingWords(r.At, "2 January 2006"), r.Airport, fmt.Sprint(r.Nights), bedWords(r, stays[r.Arrival]), r.BedTitle, ready[i]})
		}
		if err := c.SaveArrivals(e, rows, cells); err != nil {
			return err
		}
		return e.Answer(out, func(p *cli.Paper) { cli.Table(p, strings.Replace(cli.ArrivalHeadings, "LANDS", "ARRIVES", 1), cells) })
	})
}

// sayWhichArrivals explains a short list to someone who does not see every arrival.
func sayWhichArrivals(e *cli.Env, me command.Me) {
	if !e.JSON && !visibility.Arrivals.OpenTo(me.Roles) {
		e.Say("You can only see the people you give pastoral support to.")
	}
}

func nightsNeeded(n int) string {
	if n == 0 {
		return "Not recorded"
	}
	return fmt.Sprint(n)
}
