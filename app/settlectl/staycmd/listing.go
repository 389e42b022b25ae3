package staycmd

import (
	"cmp"
	"math"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/rooms/offering"
	"settle.example/settle/marketplace/sqlite"
)

// HomeAddCmd adds a home.
type HomeAddCmd struct {
	Address string `required:"" help:"The address of the home. It is shared with the guest's recruitment leads and the coordinators when a request is accepted."`
	Lodgers int    `default:"1" help:"The maximum number of lodgers in the home at one time."`
	Shared  bool   `help:"Record that someone else also gets rental income from this home. This halves your tax-free limit under the Rent a Room Scheme."`
	cli.ForFlag
}

// Run adds it.
func (c *HomeAddCmd) Run(e *cli.Env) error {
	return e.With(func(s *sqlite.Store, _ command.Me) error {
		owner, err := c.Person(e, s)
		if err != nil {
			return err
		}
		add := rooms.AddHome{LodgerLimit: c.Lodgers, Address: c.Address, For: owner}
		if c.Shared {
			add.Allowance = core.AllowanceShared
		}
		receipt, err := e.Do(s, add)
		if err != nil {
			return err
		}
		e.Say("Before you offer a room, check who can see it.\n%s", listingPrivacy)
		today := core.DateOf(e.Time())
		e.Say("%s", rooms.RuleText(today, "council_tax", "benefits", "capital_gains"))
		if rooms.IsHMO(c.Lodgers, today) {
			e.Say("%s", rooms.RuleText(today, "hmo"))
		}
		e.Warn(rooms.StaleNote(today))
		return e.Answer(struct {
			Home string `json:"home"`
		}{receipt.Began[0].String()}, func(p *cli.Paper) { p.F("Added the home: %s\n", receipt.Began[0]) })
	})
}

// ListingAddCmd lists a room.
type ListingAddCmd struct {
	Title       string        `required:"" help:"The title of the listing."`
	Outcode     string        `required:"" placeholder:"OUTCODE" help:"The first part of the postcode, such as GU2. If you enter a full postcode, only the first part is saved."`
	Rent        core.Pence    `placeholder:"AMOUNT" help:"The weekly rent, such as £115 (or 11500 in pence). Without a rent, the listing is saved as a draft."`
	Includes    string        `placeholder:"LIST" help:"What the rent includes, such as bills,internet,meals. The rent cap is higher if bills or meals are included."`
	Area        string        `help:"The rental area. If it does not match the postcode, a coordinator will check it. Default: the area for the postcode."`
	Home        string        `placeholder:"HOME" help:"The ID of the home. You can enter just the first 6 characters. Leave this out if there is only one home."`
	Description string        `help:"A description of the room."`
	Rules       string        `help:"House rules."`
	Features    core.Features `placeholder:"FEATURES" help:"Features, such as wifi,desk,lock."`
	Bed         string        `enum:"unknown,single,double,twin,sofa" default:"unknown" help:"The type of bed: single, double, twin or sofa."`
	Guests      int           `placeholder:"N" help:"How many people can share the room. Default: 2 for a double or twin bed, otherwise 1."`
	Bathroom    string        `enum:"unknown,shared,private" default:"unknown" help:"The type of bathroom: shared or private."`
	SharedSpace string        `enum:"unknown,shared,not_shared" default:"unknown" help:"Whether the guest shares a kitchen, bathroom or living room: shared or not_shared."`
	Furnished   bool          `help:"Confirm that the room is furnished."`
	Phone       string        `help:"The host's phone number. It is encrypted, and shared with the same people as the address. Default: the number in their contact details. If they have none, it is also saved there."`
	Email       string        `placeholder:"ADDRESS" help:"The host's email address. If their contact details have none, it is saved there and used for emails about requests."`
	DoorNotes   string        `help:"How to get into the home. This is encrypted, and shared with the same people as the address."`
	MinNights   int           `help:"The minimum number of nights."`
	MaxNights   int           `help:"The maximum number of nights."`
	Draft       bool          `help:"Save the listing as a draft."`
	livingFlags
	privateFlag
	declareFlags
	safetyFlags
	cli.ForFlag
}

// listingPrivacy is in the help of the commands that publish. Adding a home prints it, because that comes first.
const listingPrivacy = rooms.ListingShown + "\n\n" + rooms.ListingStored

// Help says who can see a listing.
func (*ListingAddCmd) Help() string { return listingPrivacy }

// Run lists it.
func (c *ListingAddCmd) Run(e *cli.Env) error {
	c.Email = command.BareEmail(c.Email)
	if _, err := command.CheckEmail(c.Email); err != nil {
		return err
	}
	facts, err := c.facts(e)
	if err != nil {
		return err
	}
	return e.With(func(s *sqlite.Store, _ command.Me) error {
		owner, err := c.Person(e, s)
		if err != nil {
			return err
		}
		if facts.Supply == core.SupplyHome || c.Home != "" { // a trust's room is not in the lead's own home
			if facts.Home, err = home(e, s, c.Home, owner); err != nil {
				return err
			}
		}
		known, err := c.known(e, s, facts.Home)
		if err != nil {
			return err
		}
		receipt, err := e.Do(s, rooms.ListRoom{
			Facts: facts, Words: c.checked(e, rooms.RoomWords{
				Title: c.Title, Description: c.Description, HouseRules: c.Rules, Notes: c.livingFlags.over(rooms.Notes{}),
			}, facts.Supply, known),
			Contact: rooms.RoomContact{Phone: c.Phone, Email: c.Email, DoorNotes: c.DoorNotes},
			Safety:  c.safetyFlags.over(rooms.RoomSafety{}), Declared: c.declareFlags.over(core.Declaration{}),
			Week: c.Rent, Live: c.Rent > 0 && !c.Draft, For: owner,
		})
		if err != nil {
			return err
		}
		e.Say("%s", listingPrivacy)
		return PrintListingState(e, s, receipt.Began[0], envCaution)
	})
}

// providers says who provides the premises that are nobody's home.
var providers = map[core.Premises]core.Supply{
	core.LetOnLicence: core.SupplyTrust,
	core.LetOnTenancy: core.SupplyTrust,
	core.StudentHall:  core.SupplyUniversity,
}

// facts builds the room's facts from the flags.
func (c *ListingAddCmd) facts(e *cli.Env) (core.RoomFacts, error) {
	ref, err := e.Reference()
	if err != nil {
		return core.RoomFacts{}, err
	}
	outcode, _, _ := written.Postcode(c.Outcode)
	lat, lon, ok := ref.OutcodePosition(outcode)
	if !ok {
		return core.RoomFacts{}, core.Errorf(core.Invalid, "Settle cannot find the postcode %q. "+
			"Check the postcode and enter the first part, such as LS9.", cli.Line(cli.Clip(c.Outcode)))
	}
	area, warning, err := region.AreaFor(ref, outcode, c.Area)
	if err != nil {
		return core.RoomFacts{}, err
	}
	e.Warn(warning)
	f := core.RoomFacts{
		Outcode: outcode, Area: area, Features: c.Features, MinNights: c.MinNights, MaxNights: c.MaxNights,
		Cell: core.Cell{Lat: int32(math.Round(lat * 100)), Lon: int32(math.Round(lon * 100))},
	}
	f.Bed, f.Bathroom = cli.EnumByName(c.Bed, core.BedSofa), cli.EnumByName(c.Bathroom, core.BathroomPrivate)
	if f.Guests = c.Guests; f.Guests == 0 && f.Bed.Sleeps() > 1 {
		f.Guests = f.Bed.Sleeps()
	}
	f.Supply = providers[rooms.ParsePremises(c.Premises)]
	if f.Supply != core.SupplyHome && c.For != "" {
		return f, core.Errorf(core.Invalid, "This type of room belongs to an organisation, so it has no host. Leave out --for.")
	}
	f.Shared = cli.EnumByName(c.SharedSpace, core.SharedNo)
	if c.Furnished {
		f.Guards = core.Furnished
	}
	f.Included, err = rooms.ParseIncluded(c.Includes)
	return f, err
}

// home returns the home that was named, or else the owner's only one, if any. A zero owner is the user.
func home(e *cli.Env, s *sqlite.Store, typed string, owner core.ID) (core.ID, error) {
	rows, err := s.Homes(e.Ctx)
	if err != nil {
		return core.ID{}, err
	}
	if typed != "" {
		return cli.Pick("a home", typed, func(int) ([]core.ID, error) {
			return cli.Ids(rows, nil, func(r rooms.HomeRow) core.ID { return r.Home })
		})
	}
	var mine []core.ID
	for _, r := range rows {
		if owner.IsZero() && !r.Facts.Host.IsZero() || !owner.IsZero() && cmp.Or(r.Facts.Host, r.Owner) == owner {
			mine = append(mine, r.Home)
		}
	}
	switch len(mine) {
	case 0:
		return core.ID{}, nil
	case 1:
		return mine[0], nil
	}
	return core.ID{}, core.Errorf(core.Invalid, "There is more than one home. Use --home to choose one.")
}

// PrintListingState prints any remarks, then the listing's state.
func PrintListingState(e *cli.Env, s *sqlite.Store, id core.ID, remarks ...func(*cli.Env, *rooms.RoomDetail)) error {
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
		p.F("%s  %s: %s, %s\n", cli.Short(id), d.StateNow.Label(), cli.Line(rooms.RoomName(d.Title, d.HostName)), d.Week.Week())
	})
}

// RoomArg is the room that a command is about.
type RoomArg struct {
	Room string `arg:"" help:"The ID of the room. You can enter just the first 6 characters."`
}

func (r *RoomArg) act(e *cli.Env, theCommand func(id core.ID) command.Command) error {
	return r.change(e, func(d *rooms.RoomDetail) command.Command { return theCommand(d.ID) })
}

// change is act for a command that needs the room's current details.
func (r *RoomArg) change(e *cli.Env, command func(*rooms.RoomDetail) command.Command, remarks ...func(*cli.Env, *rooms.RoomDetail)) error {
	return e.WithID(e.Room, r.Room, func(s *sqlite.Store, id core.ID) error {
		if err := changeRoom(e, s, id, command); err != nil {
			return err
		}
		return PrintListingState(e, s, id, remarks...)
	})
}

func changeRoom(e *cli.Env, s *sqlite.Store, id core.ID, command func(*rooms.RoomDetail) command.Command) error {
	d, err := s.RoomDetail(e.Ctx, id)
	if err != nil {
		return err
	}
	if err := takeOver(e, s, &d); err != nil {
		return err
	}
	_, err = e.Do(s, command(&d))
	return err
}

// ListingPriceCmd sets the rent.
type ListingPriceCmd struct {
	RoomArg
	Rent     core.Pence `required:"" placeholder:"AMOUNT" help:"The weekly rent, such as £115 (or 11500 in pence)."`
	Includes string     `placeholder:"LIST" help:"What the rent includes, such as bills,meals. If the rent includes no extras, enter “nothing”. Default: no change."`
}

// Run sets it.
func (c *ListingPriceCmd) Run(e *cli.Env) error {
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

// ListingBlockCmd blocks nights.
type ListingBlockCmd struct {
	RoomArg
	datesFlags
}

// Run blocks them.
func (c *ListingBlockCmd) Run(e *cli.Env) error {
	return c.act(e, func(id core.ID) command.Command {
		return rooms.BlockDates{Room: id, Ranges: c.ranges()}
	})
}

// ListingOpenCmd opens nights again.
type ListingOpenCmd struct {
	RoomArg
	datesFlags
}

// Run opens them.
func (c *ListingOpenCmd) Run(e *cli.Env) error {
	return c.act(e, func(id core.ID) command.Command {
		return rooms.OpenDates{Room: id, Ranges: c.ranges()}
	})
}

// ListingReconfirmCmd reconfirms a listing.
type ListingReconfirmCmd struct{ RoomArg }

// Run records it.
func (c *ListingReconfirmCmd) Run(e *cli.Env) error {
	return c.act(e, func(id core.ID) command.Command { return rooms.ReconfirmRoom{Room: id} })
}

// ListingClaimCmd makes the user the host.
type ListingClaimCmd struct {
	RoomArg
	Home string `placeholder:"HOME" help:"The ID of the home. You can enter just the first 6 characters. Leave this out if there is only one home."`
	movedFlags
}

// Run claims it.
func (c *ListingClaimCmd) Run(e *cli.Env) error {
	return e.WithID(e.Room, c.Room, func(s *sqlite.Store, id core.ID) error {
		home, err := home(e, s, c.Home, core.ID{})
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
		return PrintListingState(e, s, id, envCaution)
	})
}

type (
	ListingLiveCmd    struct{ RoomArg }
	ListingPauseCmd   struct{ RoomArg }
	ListingRetireCmd  struct{ RoomArg }
	ListingSuspendCmd struct {
		RoomArg
		cli.ReasonFlag
	}
)

func (r *RoomArg) move(e *cli.Env, to core.RoomState, why core.Reason) error {
	return r.act(e, func(id core.ID) command.Command {
		return bookings.MoveRoom{Room: id, To: to, Reason: why}
	})
}

// Help says who can see a listing.
func (*ListingLiveCmd) Help() string { return listingPrivacy }

// Run publishes it.
func (c *ListingLiveCmd) Run(e *cli.Env) error { return c.move(e, core.RoomLive, 0) }

// Run hides it.
func (c *ListingPauseCmd) Run(e *cli.Env) error { return c.move(e, core.RoomPaused, 0) }

// Run ends it.
func (c *ListingRetireCmd) Run(e *cli.Env) error { return c.move(e, core.RoomRetired, 0) }

// Run suspends it.
func (c *ListingSuspendCmd) Run(e *cli.Env) error { return c.move(e, core.RoomSuspended, c.Reason) }
