package guestcmd

import (
	"cmp"
	"errors"
	"time"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// pairAskCmd asks one volunteer, or several in turn.
type pairAskCmd struct {
	Who     string          `arg:"" optional:"" name:"id" help:"The ID of the arrival or colleague. You can enter just the first 6 characters."`
	Arrival string          `placeholder:"ARRIVAL" help:"The ID of the arrival or colleague. You can also enter the ID on its own, without --arrival."`
	Kind    *core.OfferKind `placeholder:"KIND" help:"Ask the most suitable volunteers for this type of help, one after another."`
	Offers  []string        `placeholder:"OFFER" help:"The IDs of up to 8 offers. Settle asks the volunteers in the order you list them. Use this with --kind."`
	Offer   string          `placeholder:"OFFER" help:"The ID of an offer. Settle only asks the volunteer who made this offer."`
	Instead string          `placeholder:"PAIRING" help:"The match to replace. Settle asks the same volunteer again, unless you choose another with --offer."`
	At      time.Time       `placeholder:"INSTANT" help:"The date and time the help is needed, such as 2026-12-08T10:00:00Z. For a pickup, the default is the time the flight lands. For other help that has already been given, use a past time with --offer."`
	Note    string          `help:"A note for the volunteer."`
}

// Run asks.
func (c *pairAskCmd) Run(e *cli.Env) error {
	// Worship is never asked in turn, but one named offer can still be asked.
	if c.Kind != nil && *c.Kind == core.OfferWorship && len(c.Offers) == 1 && c.Offer == "" {
		c.Offer, c.Offers = c.Offers[0], nil
	}
	byHand := c.Offer != "" || c.Instead != ""
	switch {
	case (c.Who == "") == (c.Arrival == ""):
		return cli.UsageError{Err: errors.New("enter one person's ID, either on its own or after --arrival")}
	case !byHand && c.Kind == nil, byHand && len(c.Offers) > 0:
		return cli.UsageError{Err: errors.New("use either --kind to ask volunteers one after another, or --offer to ask only one")}
	case !byHand && *c.Kind == core.OfferPickup && !c.At.IsZero():
		return cli.UsageError{Err: errors.New("if you use --kind, the pickup must be at the time the flight lands. " +
			"To ask for a different time, use --offer with --at")}
	}
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		arrival, err := e.ArrivalOrColleague(s, cmp.Or(c.Who, c.Arrival))
		switch {
		case err != nil:
			return err
		case byHand:
			return c.askOne(e, s, arrival)
		}
		request := match.Request{Need: match.Need{Arrival: arrival, Kind: *c.Kind, At: instantOrZero(c.At)}, Note: c.Note}
		if request.Offers, err = cli.ResolveEach(s, c.Offers, e.Offer); err != nil {
			return err
		}
		var pairing core.ID
		var refusal error
		_, err = e.Do(s, match.AskInTurn{
			Requests: []match.Request{request}, Each: func(_ int, id core.ID, err error) { pairing, refusal = id, err },
		})
		if err = cmp.Or(err, refusal); err != nil {
			return err
		}
		return printPairingState(e, s, pairing, false)
	})
}

func (c *pairAskCmd) askOne(e *cli.Env, s *sqlite.Store, arrival core.ID) (err error) {
	ask := volunteers.AskVolunteer{Arrival: arrival, Note: c.Note, At: instantOrZero(c.At)}
	if c.Offer != "" {
		if ask.Offer, err = e.Offer(s, c.Offer); err != nil {
			return err
		}
	}
	if c.Instead != "" {
		if ask.Instead, err = e.Pairing(s, c.Instead); err != nil {
			return err
		}
	}
	receipt, err := e.Do(s, ask)
	if err != nil {
		return err
	}
	pairing := receipt.Began[0]
	if c.Instead != "" { // the old one may be withdrawn first
		pairing = receipt.Began[len(receipt.Began)-1]
	}
	return printPairingState(e, s, pairing, true)
}
