package staycmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup/offering"
	"settle.example/settle/marketplace/sqlite"
)

// ListingCmd is what a host does with their rooms.
type ListingCmd struct {
	Offer     listingOfferCmd     `cmd:"" help:"Send a short offer of a room in your home to your trust."`
	Checklist listingChecklistCmd `cmd:"" help:"Show what is left to do before your room's first guest."`
	Home      listingHomeCmd      `cmd:"" help:"Add a home. Settle encrypts the address."`
	Address   listingAddressCmd   `cmd:"" help:"Add or change the address for a home, or for the rooms you choose."`
	Add       listingAddCmd       `cmd:"" help:"Offer a room in your own home, for your trust, or on behalf of a host who does not use Settle."`
	Price     listingPriceCmd     `cmd:"" help:"Set a room's rent, within the rent cap."`
	Area      listingAreaCmd      `cmd:"" help:"Change the rental area of a room."`
	Declare   listingDeclareCmd   `cmd:"" help:"Record the type of home a room is in, who lives there, permission to rent it out and the dates of safety checks."`
	Redact    listingRedactCmd    `cmd:"" help:"Remove addresses, contact details and door codes from the text of a listing."`
	Journey   listingJourneyCmd   `cmd:"" help:"Record how someone without a car would get from a room to work."`
	Block     listingBlockCmd     `cmd:"" help:"Block nights in a room's calendar."`
	Open      listingOpenCmd      `cmd:"" help:"Make blocked nights available again."`
	Instant   listingInstantCmd   `cmd:"" help:"Choose which requests are accepted automatically."`
	Moved     listingMovedCmd     `cmd:"" help:"Record that the address a room already has is another home, which needs its own visit and safety checks."`
	Reconfirm listingReconfirmCmd `cmd:"" help:"Confirm that a listing is still correct."`
	Claim     listingClaimCmd     `cmd:"" help:"Become the host of a room that a lead has put in your name."`
	AddHost   listingAddHostCmd   `cmd:"" help:"Add the host of an emailed offer that a lead has saved."`
	Owner     listingOwnerCmd     `cmd:"" help:"Record the owner of a room that is managed by recruitment leads."`
	Live      listingLiveCmd      `cmd:"" help:"Publish a listing so that leads can find the room."`
	Pause     listingPauseCmd     `cmd:"" help:"Pause a listing to hide the room from searches for a while."`
	Retire    listingRetireCmd    `cmd:"" help:"End a listing."`
	Suspend   listingSuspendCmd   `cmd:"" help:"Suspend a listing. Only coordinators can do this."`
}

// listingOwnerCmd records whose room the leads manage.
type listingOwnerCmd struct {
	roomArg
	Person string `arg:"" help:"The ID of the host. You can enter just the first 6 characters."`
}

// Run records it.
func (c *listingOwnerCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		room, err := e.Room(s, c.Room)
		if err != nil {
			return err
		}
		person, err := e.Person(s, c.Person)
		if err != nil {
			return err
		}
		if _, err := e.Do(s, rooms.NameOwner{Room: room, Person: person}); err != nil {
			return err
		}
		return printListingState(e, s, room)
	})
}

// printListingState prints any remarks, then the listing's state.
func printListingState(e *cli.Env, s *sqlite.Store, id core.ID, remarks ...func(*cli.Env, *rooms.RoomDetail)) error {
	d, err := s.RoomDetail(e.Ctx, id)
	if err != nil {
		return err
	}
	for _, remark := range remarks {
		remark(e, &d)
	}
	return e.Answer(struct {
		Room  string     `json:"room"`
		State string     `json:"state"`
		Week  core.Pence `json:"rent_week_pence"`
	}{id.String(), d.StateNow.String(), d.Week}, func(p *cli.Paper) {
		p.Printf("%s  %s: %s, %s\n", cli.ShortID(id), d.StateNow.Label(), cli.OneLine(rooms.RoomName(d.Title, d.HostName)), d.Week.Week())
	})
}

// roomArg is the room that a command is about.
type roomArg struct {
	Room string `arg:"" help:"The ID of the room. You can enter just the first 6 characters."`
}

func (r *roomArg) act(e *cli.Env, commandFor func(id core.ID) command.Command) error {
	return r.change(e, func(d *rooms.RoomDetail) command.Command { return commandFor(d.ID) })
}

// change is act for a command that needs the room's current details.
func (r *roomArg) change(e *cli.Env, command func(*rooms.RoomDetail) command.Command, remarks ...func(*cli.Env, *rooms.RoomDetail)) error {
	return e.WithID(e.Room, r.Room, func(s *sqlite.Store, id core.ID) error {
		if err := changeRoom(e, s, id, command); err != nil {
			return err
		}
		return printListingState(e, s, id, remarks...)
	})
}

func changeRoom(e *cli.Env, s *sqlite.Store, id core.ID, command func(*rooms.RoomDetail) command.Command) error {
	d, err := s.RoomDetail(e.Ctx, id)
	if err != nil {
		return err
	}
	if err := takeOverRoom(e, s, &d); err != nil {
		return err
	}
	_, err = e.Do(s, command(&d))
	return err
}

// listingPriceCmd sets the rent.
type listingPriceCmd struct {
	roomArg
	Rent     core.Pence `required:"" placeholder:"AMOUNT" help:"The weekly rent, such as £115 (or 11500 in pence)."`
	Includes string     `placeholder:"LIST" help:"What the rent includes, such as bills,meals. If the rent includes no extras, enter “nothing”. Default: no change."`
}

// Run sets it.
func (c *listingPriceCmd) Run(e *cli.Env) error {
	in, err := rooms.ParseIncluded(c.Includes)
	if err != nil {
		return err
	}
	return c.change(e, func(d *rooms.RoomDetail) command.Command {
		if c.Includes == "" || c.Rent == 0 {
			return rooms.PriceRoom{Room: d.ID, Week: c.Rent, Publish: true}
		}
		d.Facts.Included = in
		return rooms.ChangeRoom{Room: d.ID, Facts: d.Facts, Week: c.Rent}
	})
}

// datesFlags are nights.
type datesFlags struct {
	From core.Date `required:"" placeholder:"DATE" help:"The first night."`
	To   core.Date `required:"" placeholder:"DATE" help:"The day after the last night."`
}

func (d datesFlags) ranges() []core.Range {
	return []core.Range{{From: d.From, To: d.To}}
}

// listingBlockCmd blocks nights.
type listingBlockCmd struct {
	roomArg
	datesFlags
}

// Run blocks them.
func (c *listingBlockCmd) Run(e *cli.Env) error {
	return c.act(e, func(id core.ID) command.Command {
		return rooms.BlockDates{Room: id, Ranges: c.ranges()}
	})
}

// listingOpenCmd opens nights again.
type listingOpenCmd struct {
	roomArg
	datesFlags
}

// Run opens them.
func (c *listingOpenCmd) Run(e *cli.Env) error {
	return c.act(e, func(id core.ID) command.Command {
		return rooms.OpenDates{Room: id, Ranges: c.ranges()}
	})
}

// listingReconfirmCmd reconfirms a listing.
type listingReconfirmCmd struct{ roomArg }

// Run records it.
func (c *listingReconfirmCmd) Run(e *cli.Env) error {
	return c.act(e, func(id core.ID) command.Command { return rooms.ReconfirmRoom{Room: id} })
}

// listingClaimCmd makes the user the host.
type listingClaimCmd struct {
	roomArg
	Home string `placeholder:"HOME" help:"The ID of the home. You can enter just the first 6 characters. Leave this out if there is only one home."`
	movedFlags
}

// Run claims it.
func (c *listingClaimCmd) Run(e *cli.Env) error {
	return e.WithID(e.Room, c.Room, func(s *sqlite.Store, id core.ID) error {
		home, err := findHome(e, s, c.Home, core.ID{})
		if err != nil {
			return err
		}
		var claim command.Command = rooms.ClaimRoom{Room: id, Home: home}
		if home.IsZero() {
			claim = offering.Claim{Room: id}
		}
		if err := c.do(e, s, claim); err != nil {
			return err
		}
		return printListingState(e, s, id, sayLegalCautions)
	})
}

type (
	listingLiveCmd    struct{ roomArg }
	listingPauseCmd   struct{ roomArg }
	listingRetireCmd  struct{ roomArg }
	listingSuspendCmd struct {
		roomArg
		cli.ReasonFlag
	}
)

func (r *roomArg) move(e *cli.Env, to core.RoomState, why core.Reason) error {
	return r.act(e, func(id core.ID) command.Command {
		return rooms.SetListingState{Room: id, To: to, Reason: why}
	})
}

// Help says who can see a listing.
func (*listingLiveCmd) Help() string { return listingPrivacy }

// Run publishes it.
func (c *listingLiveCmd) Run(e *cli.Env) error { return c.move(e, core.RoomLive, 0) }

// Run hides it.
func (c *listingPauseCmd) Run(e *cli.Env) error { return c.move(e, core.RoomPaused, 0) }

// Run ends it.
func (c *listingRetireCmd) Run(e *cli.Env) error { return c.move(e, core.RoomRetired, 0) }

// Run suspends it.
func (c *listingSuspendCmd) Run(e *cli.Env) error { return c.move(e, core.RoomSuspended, c.Reason) }
