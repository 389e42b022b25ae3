package guestcmd

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

// OffersCmd lists what volunteers offer.
type OffersCmd struct {
	Kind     string    `placeholder:"KIND" help:"Only show one type of help. Choose from: ${kinds}."`
	Language string    `placeholder:"LANGUAGE" help:"Only show volunteers who speak this language, such as Malayalam or ml."`
	On       core.Date `placeholder:"DATE" help:"Only show offers that are available on this date."`
	Near     string    `placeholder:"POSTCODE" help:"Only show offers near this postcode. Enter a full postcode or just the first part."`
	Airport  string    `placeholder:"AIRPORT" help:"Only show volunteers who cover this airport, such as Heathrow or LHR."`
	Open     bool      `help:"Only show offers that are currently taking requests."`
	Mine     bool      `help:"Only show your own offers."`
	cli.Paging
}

// offerOut is an offer in a list.
type offerOut struct {
	Offer     string   `json:"offer"`
	Kind      string   `json:"kind"`
	Title     string   `json:"title"`
	Note      string   `json:"note,omitempty"`
	State     string   `json:"state"`
	Volunteer string   `json:"volunteer"`
	Org       string   `json:"org"`
	Capacity  int      `json:"capacity"`
	Taken     int      `json:"taken"`
	Languages []string `json:"languages"`
	Outcodes  []string `json:"outcodes"`
	Airports  []string `json:"airports"`
	From      string   `json:"from,omitempty"`
	Until     string   `json:"until,omitempty"`
	cli.ClearanceOut
}

func offerRow(r *volunteers.OfferRow) offerOut {
	f := &r.Facts
	return offerOut{
		Offer: r.Offer.String(), Kind: f.Kind.String(), Title: r.Title, Note: r.Note, State: r.State.String(), Volunteer: r.Volunteer, Org: f.Org,
		Capacity: f.Capacity, Taken: r.Taken, Languages: cli.OrEmpty(f.Languages), Outcodes: cli.OrEmpty(f.Outcodes), Airports: cli.OrEmpty(f.Airports), From: f.From.String(),
		Until: f.Until.String(), ClearanceOut: cli.ClearanceOf(r.Clearance),
	}
}

// Run lists them.
func (c *OffersCmd) Run(e *cli.Env) error {
	languages, err := e.Languages(c.Language)
	if err != nil {
		return err
	}
	around, err := cli.Outcodes(c.Near)
	if err != nil {
		return err
	}
	airports, err := e.Airports(c.Airport)
	if err != nil {
		return err
	}
	f := volunteers.OfferFilter{Mine: c.Mine, Language: cli.Only(languages), On: c.On, Outcode: cli.Only(around), Airport: cli.Only(airports), OpenOnly: c.Open}
	if c.Kind != "" {
		kind, err := core.ParseOfferKind(c.Kind)
		if err != nil {
			return err
		}
		f.Kind = &kind
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		e.SayIfOwnRecords(me)
		rows, err := cli.ReadPages(c.Limit, c.Offset, func(limit, offset int) ([]volunteers.OfferRow, error) {
			f.Limit, f.Offset = limit, offset
			return s.Offers(e.Ctx, f)
		})
		if err != nil {
			return err
		}
		out := make([]offerOut, len(rows))
		for i := range rows {
			out[i] = offerRow(&rows[i])
		}
		return e.Answer(out, func(p *cli.Paper) {
			var cells [][]string
			for i := range rows {
				r := &rows[i]
				status := cli.StatusWithStop(r.State.Label(), r.Clearance)
				places := fmt.Sprintf("%d of %d", r.Taken, r.Facts.Capacity)
				if r.Facts.Kind.OneOff() { // each trip has its own places
					places = fmt.Sprintf("%d (%d at a time)", r.Taken, r.Facts.Capacity)
				}
				cells = append(cells, []string{cli.ShortID(r.Offer), r.Facts.Kind.Label(), status, places, r.Volunteer, r.Facts.Org, r.Title})
			}
			cli.Table(p, "OFFER|HELP|STATUS|PLACES TAKEN|VOLUNTEER|ORGANISATION|TITLE", cells)
		})
	})
}

// OfferCmd shows an offer.
type OfferCmd struct {
	Offer string `arg:"" help:"The ID of the offer. You can enter just the first 6 characters."`
}

// Run shows it.
func (c *OfferCmd) Run(e *cli.Env) error {
	return e.WithID(e.Offer, c.Offer, func(s *sqlite.Store, id core.ID) error {
		return showOffer(e, s, id)
	})
}

// showOffer prints an offer with its pairings.
func showOffer(e *cli.Env, s *sqlite.Store, id core.ID) error {
	d, err := s.OfferDetail(e.Ctx, id)
	if err != nil {
		return err
	}
	out := struct {
		offerOut
		Pairings []pairingOut `json:"pairings"`
		cli.WarningsOut
	}{offerOut: offerRow(&d.OfferRow), Pairings: []pairingOut{}}
	if out.WarningsOut, err = e.WarningsAbout(s, caution.OfVolunteer(d.Facts.Volunteer)); err != nil {
		return err
	}
	for i := range d.Pairings {
		out.Pairings = append(out.Pairings, pairingRow(&d.Pairings[i]))
	}
	return e.Answer(out, func(p *cli.Paper) {
		out.ShowWarnings(p)
		f := &d.Facts
		places := fmt.Sprintf("%d of %d", d.Taken, f.Capacity)
		if f.Kind.OneOff() { // each trip has its own places
			places = fmt.Sprintf("%d in total, up to %d at a time", d.Taken, f.Capacity)
		}
		cli.Pairs(p, "Offer", d.Offer.String(), "Type of help", f.Kind.Label(), "Title", d.Title, "Note", d.Note, "Status", d.State.Label(),
			"Warning", d.Clearance.Warning(), "Volunteer", d.Volunteer,
			"Organisation", d.OrgName, "Places filled", places, "Languages", strings.Join(f.Languages, ", "),
			"Areas", strings.Join(f.Outcodes, ", "), "Airports", strings.Join(f.Airports, ", "), "From", f.From.Short(), "Until", f.Until.Short())
		if len(d.Pairings) > 0 {
			p.Printf("\n")
			showPairings(p, d.Pairings)
		}
	})
}

// OfferingCmd makes and changes offers.
type OfferingCmd struct {
	Add   offeringAddCmd   `cmd:"" help:"Offer help."`
	Open  offeringOpenCmd  `cmd:"" help:"Make an offer available, or confirm that it is still correct."`
	Pause offeringPauseCmd `cmd:"" help:"Pause an offer."`
	Close offeringCloseCmd `cmd:"" help:"Close an offer."`
}

// offeringAddCmd offers a welcome.
type offeringAddCmd struct {
	Kind      core.OfferKind `required:"" placeholder:"KIND" help:"The type of help: ${kinds}."`
	Title     string         `help:"A title for the offer. Default: the type of help."`
	Note      string         `help:"Anything people should know about the offer."`
	Capacity  int            `default:"1" help:"How many people you can support at one time. For a pickup, enter the number of passenger seats."`
	Days      []string       `enum:"mon,tue,wed,thu,fri,sat,sun" placeholder:"DAY" help:"Days you are available, such as sat,sun. Default: any day."`
	Languages []string       `placeholder:"LANGUAGE" help:"Languages you speak, such as Malayalam or ml, separated by commas."`
	Outcodes  []string       `placeholder:"POSTCODE" help:"The postcodes you cover, separated by commas. Default: anywhere."`
	Airports  []string       `placeholder:"AIRPORT" help:"Airports you cover, such as Heathrow or LHR, separated by commas."`
	From      core.Date      `placeholder:"DATE" help:"The first date you are available."`
	Until     core.Date      `placeholder:"DATE" help:"The last date you are available."`
	cli.ForFlag
}

// Run offers it.
func (c *offeringAddCmd) Run(e *cli.Env) error {
	languages, err := e.Languages(c.Languages...)
	if err != nil {
		return err
	}
	around, err := cli.Outcodes(c.Outcodes...)
	if err != nil {
		return err
	}
	airports, err := e.Airports(c.Airports...)
	if err != nil {
		return err
	}
	var days core.Weekdays
	for _, day := range c.Days {
		days |= 1 << slices.Index([]string{"mon", "tue", "wed", "thu", "fri", "sat", "sun"}, day)
	}
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		id, err := c.Person(e, s)
		if err != nil {
			return err
		}
		volunteer, err := e.Member(s, id)
		if err != nil {
			return err
		}
		receipt, err := e.Do(s, volunteers.MakeOffer{
			Facts: core.OfferFacts{
				Volunteer: id, Org: volunteer.Person.Org,
				Kind: c.Kind, Capacity: c.Capacity, Languages: languages, Outcodes: around, Airports: airports, From: c.From, Until: c.Until,
				Days: days,
			},
			Title: c.Title, Note: c.Note,
		})
		if err != nil {
			return err
		}
		return showOffer(e, s, receipt.Began[0])
	})
}

// offerArg is the offer that a command is about.
type offerArg struct {
	Offer string `arg:"" help:"The ID of the offer. You can enter just the first 6 characters."`
}

func (o *offerArg) move(e *cli.Env, to core.OfferState) error {
	return e.WithID(e.Offer, o.Offer, func(s *sqlite.Store, id core.ID) error {
		if _, err := e.Do(s, volunteers.MoveOffer{Offer: id, To: to}); err != nil {
			return err
		}
		return showOffer(e, s, id)
	})
}

type (
	offeringOpenCmd  struct{ offerArg }
	offeringPauseCmd struct{ offerArg }
	offeringCloseCmd struct{ offerArg }
)

// Run opens it.
func (c *offeringOpenCmd) Run(e *cli.Env) error { return c.move(e, core.OfferOpen) }

// Run pauses it.
func (c *offeringPauseCmd) Run(e *cli.Env) error { return c.move(e, core.OfferPaused) }

// Run closes it.
func (c *offeringCloseCmd) Run(e *cli.Env) error { return c.move(e, core.OfferClosed) }
