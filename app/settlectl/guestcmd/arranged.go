package guestcmd

import (
	"cmp"
	"errors"
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers/match"
)

// ArrangedCmd records an arrangement made outside Settle.
type ArrangedCmd struct {
	Arrival    string     `arg:"" help:"The ID of the arrival. You can enter just the first 6 characters."`
	What       string     `arg:"" enum:"bed,pickup,dates,buddy,mentor" help:"What has been arranged: bed, pickup, dates, buddy or mentor. Use dates to confirm that the booking dates are correct, even though they do not match the flight."`
	From       core.Date  `placeholder:"DATE" help:"The first night of the stay. Default: the first night needed."`
	To         core.Date  `placeholder:"DATE" help:"The leaving date. Default: the day after the last night needed."`
	Address    string     `placeholder:"TEXT" help:"For a bed, its name and address, and any phone number. This is encrypted, and is shown in the arrival pack."`
	Kind       string     `enum:",hotel,family" default:"" placeholder:"hotel|family" help:"For a bed, whether it is in a hotel, or with family or friends."`
	Price      core.Pence `placeholder:"AMOUNT" help:"For a hotel, the price of one night, such as £79."`
	Payer      string     `enum:",guest,trust" default:"" placeholder:"guest|trust" help:"For a hotel, who pays."`
	Taxi       *string    `placeholder:"TEXT" help:"For a pickup, the name of the taxi firm. This is encrypted, and is shown in the arrival pack."`
	TaxiPhone  *string    `placeholder:"TEXT" help:"For a pickup, the taxi's phone number."`
	TaxiFare   *string    `placeholder:"TEXT" help:"For a pickup, who pays for the taxi, such as 'The trust'."`
	MetBy      string     `placeholder:"NAME" help:"For a pickup, the colleague who will meet them, or 'nobody' if they will make their own way. This is encrypted, and is shown in the arrival pack."`
	MetByPhone string     `placeholder:"TEXT" help:"With --met-by, the colleague's phone number."`
	Name       string     `placeholder:"NAME" help:"For a buddy or mentor, their name. This is encrypted, and is not shown in the arrival pack."`
	Phone      string     `placeholder:"TEXT" help:"With --name, their phone number."`
	Add        bool       `help:"Add the named buddy or mentor as a volunteer."`
	Confirm    bool       `help:"Match the named buddy or mentor with this person, once they are added and approved."`
	Undo       bool       `help:"Remove the record of this arrangement, including who was to meet them."`
	Only       string     `placeholder:"ID" help:"The ID of one arrangement, from a task or from settlectl arrival. With --undo, only that one is removed. Otherwise that bed is changed."`
}

// chosen returns the arrangement that --only names, or zero for all.
func (c *ArrangedCmd) chosen(e *cli.Env, s *sqlite.Store, arrival core.ID) (found core.Arrangement, err error) {
	if c.Only == "" {
		return found, nil
	}
	err = s.WithView(e.Ctx, func(v command.View) error {
		a, err := v.Arrival(arrival)
		if err != nil {
			return err
		}
		for _, x := range a.Arranged {
			if cli.ShortID(core.SubjectOf(x.Said)) == c.Only {
				found = x
				return nil
			}
		}
		return core.Errorf(core.NotFound, "This person has no arrangement with that ID. Check their tasks again.")
	})
	return found, err
}

// runForHelper names a buddy or mentor, or takes one of the steps that follow.
func (c *ArrangedCmd) runForHelper(e *cli.Env, kind core.OfferKind) error {
	chosen := slices.DeleteFunc([]bool{c.Name != "", c.Add, c.Confirm, c.Undo}, func(on bool) bool { return !on })
	others := ArrangedCmd{Arrival: c.Arrival, What: c.What, Name: c.Name, Phone: cli.If(c.Name != "", c.Phone), Add: c.Add, Confirm: c.Confirm, Undo: c.Undo}
	if len(chosen) != 1 || *c != others {
		return cli.UsageError{Err: errors.New("for a buddy or mentor, use only one of --name (with --phone), --add, --confirm and --undo")}
	}
	return e.WithID(e.Arrival, c.Arrival, func(s *sqlite.Store, id core.ID) error {
		var command command.Command = match.NoteHelper{Guest: id, Kind: kind, Name: c.Name, Phone: c.Phone}
		if c.Add {
			command = match.AddHelper{Guest: id, Kind: kind}
		} else if c.Confirm {
			command = match.ConfirmHelper{Guest: id, Kind: kind}
		}
		if _, err := e.Do(s, command); err != nil {
			return err
		}
		return showArrival(e, s, id)
	})
}

// Run records it and shows the arrival.
func (c *ArrangedCmd) Run(e *cli.Env) error {
	if kind, err := core.ParseOfferKind(c.What); err == nil && slices.Contains(arrivals.NamedKinds, kind) {
		return c.runForHelper(e, kind)
	}
	if c.Name+c.Phone != "" || c.Add || c.Confirm {
		return cli.UsageError{Err: errors.New("use --name, --phone, --add and --confirm only for a buddy or mentor")}
	}
	return c.runForGap(e)
}

func (c *ArrangedCmd) runForGap(e *cli.Env) error {
	if c.Only != "" && !c.Undo && c.What != "bed" {
		return cli.UsageError{Err: errors.New("--only needs --undo, unless you are changing a bed")}
	}
	var gap core.GapKind
	for kind, word := range cli.ArrangedWords {
		if word == c.What {
			gap = kind
		}
	}
	taxi := c.Taxi != nil || c.TaxiPhone != nil || c.TaxiFare != nil
	if taxi && (gap != core.GapPickup || c.Undo) {
		return cli.UsageError{Err: errors.New("use --taxi, --taxi-phone and --taxi-fare only when you record a pickup")}
	}
	if c.MetBy != "" && (gap != core.GapPickup || c.Undo || taxi) {
		return cli.UsageError{Err: errors.New("use --met-by only when you record a pickup without a taxi")}
	}
	if c.MetByPhone != "" && c.MetBy == "" {
		return cli.UsageError{Err: errors.New("--met-by-phone needs --met-by")}
	}
	if c.place() != (guests.OtherPlace{}) && (gap != core.GapBed || c.Undo) {
		return cli.UsageError{Err: errors.New("use --address, --kind, --price and --payer only when you record a bed")}
	}
	return e.WithID(e.Arrival, c.Arrival, func(s *sqlite.Store, id core.ID) error {
		chosen, err := c.chosen(e, s, id)
		if err != nil {
			return err
		}
		nights := core.Range{From: cmp.Or(c.From, chosen.Days.From), To: cmp.Or(c.To, chosen.Days.To)}
		var cmd command.Command = arrivals.Arrange{Arrival: id, Gap: gap, Nights: nights, Place: c.place(), Replaces: chosen.Said}
		if c.Undo {
			cmd = arrivals.Unarrange{Arrival: id, Gap: gap, Said: chosen.Said}
		}
		if taxi || c.MetBy != "" {
			cmd = command.Batch{Commands: []command.Command{cmd, arrivals.EditPersonal{Arrival: id, Edit: c.setPickup}}}
		} else if c.Undo && gap == core.GapPickup {
			cmd = command.Batch{Commands: []command.Command{cmd, arrivals.RemoveTaxi(id)}}
		}
		if _, err := e.Do(s, cmd); err != nil {
			return err
		}
		if gap == core.GapBed && !c.Undo && c.Address+c.Only == "" {
			e.Say("To put the address in their pack, run this command again with --address. The address is encrypted.")
		}
		return showArrival(e, s, id)
	})
}

func (c *ArrangedCmd) setPickup(p *core.Personal) {
	if c.MetBy != "" {
		p.SetPickup(core.Personal{MetBy: c.MetBy, MetByPhone: c.MetByPhone})
		return
	}
	p.MetBy, p.MetByPhone = "", ""
	if c.Taxi != nil {
		p.Taxi = *c.Taxi
	}
	if c.TaxiPhone != nil {
		p.TaxiPhone = *c.TaxiPhone
	}
	if c.TaxiFare != nil {
		p.TaxiFare = *c.TaxiFare
	}
}

func (c *ArrangedCmd) place() guests.OtherPlace {
	payer := core.Payer(max(0, slices.Index(guests.PayerCodes, c.Payer)))
	return guests.OtherPlace{Kind: guests.PlaceKind(c.Kind), Address: c.Address, Night: c.Price, Payer: payer}
}
