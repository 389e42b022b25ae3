package staycmd

import (
	"cmp"
	"math"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// listingHomeCmd adds a home.
type listingHomeCmd struct {
	Address string `required:"" help:"The address of the home. It is shared with the guest's recruitment leads and the coordinators when a request is accepted."`
	Lodgers int    `default:"1" help:"The maximum number of lodgers in the home at one time."`
	Shared  bool   `help:"Record that someone else also gets rental income from this home. This halves your tax-free limit under the Rent a Room Scheme."`
	cli.ForFlag
}

// Run adds it.
func (c *listingHomeCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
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
		e.Warn(rooms.StaleRuleNote(today))
		return e.Answer(struct {
			Home string `json:"home"`
		}{receipt.Began[0].String()}, func(p *cli.Paper) { p.Printf("Added the home: %s\n", receipt.Began[0]) })
	})
}

// listingAddCmd lists a room.
type listingAddCmd struct {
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
	cli.AnotherRoomFlag
}

// listingPrivacy is in the help of the commands that publish. Adding a home prints it, because that comes first.
const listingPrivacy = rooms.ListingShown + "\n\n" + rooms.ListingStored

// Help says who can see a listing.
func (*listingAddCmd) Help() string { return listingPrivacy }

// Run lists it.
func (c *listingAddCmd) Run(e *cli.Env) error {
	c.PassAnswer(e)
	c.Email = members.BareEmail(c.Email)
	if _, err := members.CheckEmail(c.Email); err != nil {
		return err
	}
	facts, err := c.facts(e)
	if err != nil {
		return err
	}
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		owner, err := c.Person(e, s)
		if err != nil {
			return err
		}
		if facts.Supply == core.SupplyHome || c.Home != "" { // a trust's room is not in the lead's own home
			if facts.Home, err = findHome(e, s, c.Home, owner); err != nil {
				return err
			}
		}
		known, err := c.known(e, s, facts.Home)
		if err != nil {
			return err
		}
		checks, err := c.checks(e, s, facts.Supply)
		if err != nil {
			return err
		}
		receipt, err := e.Do(s, rooms.ListRoom{
			Facts: facts, Words: c.checked(e, rooms.RoomWords{
				Title: c.Title, Description: c.Description, HouseRules: c.Rules, HouseholdNotes: c.livingFlags.over(rooms.HouseholdNotes{}),
			}, facts.Supply, known),
			Contact: rooms.RoomContact{Phone: c.Phone, Email: c.Email, DoorNotes: c.DoorNotes},
			Safety:  checks, Declared: c.declareFlags.over(core.Declaration{}),
			Week: c.Rent, Live: c.Rent > 0 && !c.Draft, For: owner,
		})
		if err != nil {
			return err
		}
		e.Say("%s", listingPrivacy)
		return printListingState(e, s, receipt.Began[0], sayLegalCautions)
	})
}

// providers says who provides the premises that are nobody's home.
var providers = map[core.Premises]core.Supply{
	core.LetOnLicence: core.SupplyTrust,
	core.LetOnTenancy: core.SupplyTrust,
	core.StudentHall:  core.SupplyUniversity,
}

// facts builds the room's facts from the flags.
func (c *listingAddCmd) facts(e *cli.Env) (core.RoomFacts, error) {
	ref, err := e.Reference()
	if err != nil {
		return core.RoomFacts{}, err
	}
	outcode, _, _ := written.Postcode(c.Outcode)
	lat, lon, ok := ref.OutcodePosition(outcode)
	if !ok {
		return core.RoomFacts{}, core.Errorf(core.Invalid, "Settle cannot find the postcode %q. "+
			"Check the postcode and enter the first part, such as LS9.", cli.OneLine(cli.Clip(c.Outcode)))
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

// findHome returns the home that was named, or else the owner's only one, if any. A zero owner is the user.
func findHome(e *cli.Env, s *sqlite.Store, typed string, owner core.ID) (core.ID, error) {
	rows, err := s.Homes(e.Ctx)
	if err != nil {
		return core.ID{}, err
	}
	if typed != "" {
		return cli.Pick("a home", typed, func(int) ([]core.ID, error) {
			return cli.IDs(rows, nil, func(r rooms.HomeRow) core.ID { return r.Home })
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

// checks needs no colleague's name where the trust checks every host before approving them.
func (c *listingAddCmd) checks(e *cli.Env, s *sqlite.Store, supply core.Supply) (rooms.RoomSafety, error) {
	checks := c.safetyFlags.over(rooms.RoomSafety{})
	policy, err := safety.ReadAll(e.Ctx, s, safety.PolicyOf)
	if policy.Required && supply == core.SupplyHome {
		checks.VouchedBy = cmp.Or(checks.VouchedBy, rooms.VouchedByTrust)
	}
	return checks, err
}
