package staycmd

import (
	"cmp"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup/offering"
	"settle.example/settle/marketplace/sqlite"
)

// declareFlags are what a host declares of a room.
type declareFlags struct {
	Premises string `enum:"unknown,main-home,converted-flat,annexe,second-home,student-hall,licence,tenancy" default:"unknown" help:"The type of home: main-home, converted-flat, annexe or second-home. For a room that an organisation provides, use student-hall, licence or tenancy."`
	Consents *bool  `negatable:"" help:"Confirm that your mortgage lender, freeholder or landlord has given you permission to rent out the room. This also confirms that you have told your insurer."`
}

// over applies the flags to the stored declaration.
func (f declareFlags) over(d core.Declaration) core.Declaration {
	if p := rooms.ParsePremises(f.Premises); p != core.PremisesUnknown && p != d.Premises {
		d.Premises, d.Since = p, 0
	}
	if f.Consents != nil {
		d.Consents = *f.Consents
	}
	return d
}

// safetyFlags are who vouches, and the safety checks.
type safetyFlags struct {
	VouchedBy  string    `placeholder:"NAME" help:"The name of someone at work who can vouch for you."`
	Gas        core.Date `year:"past" placeholder:"DATE" help:"The date of the last gas safety check. You must give your guest a copy of the record."`
	NoGas      bool      `help:"Confirm that there is no gas in the home."`
	Burner     *bool     `negatable:"" help:"Whether any room used as living space has a fuel-burning boiler, stove or fire. Default: yes if the home has gas."`
	SmokeAlarm core.Date `year:"past" placeholder:"DATE" help:"The date the smoke alarm was tested."`
	COAlarm    core.Date `year:"past" name:"co-alarm" placeholder:"DATE" help:"The date the carbon monoxide alarm was tested. Required if any room used as living space has a fuel-burning boiler, stove or fire."`
	Electrical core.Date `year:"past" placeholder:"DATE" help:"The date of the electrician's report. Required if the guest does not share any living space with you."`
}

// over applies the flags to the stored answers.
func (f safetyFlags) over(s rooms.RoomSafety) rooms.RoomSafety {
	s.VouchedBy, s.SmokeAlarm = cmp.Or(f.VouchedBy, s.VouchedBy), cmp.Or(f.SmokeAlarm, s.SmokeAlarm)
	s.COAlarm, s.Electrical = cmp.Or(f.COAlarm, s.COAlarm), cmp.Or(f.Electrical, s.Electrical)
	if f.NoGas || !f.Gas.IsZero() {
		s.Gas, s.NoGas, s.NoBurner = f.Gas, f.NoGas, s.NoBurner && !s.NoGas
	}
	if f.Burner != nil {
		s.Burner, s.NoBurner = *f.Burner, !*f.Burner
	}
	return s
}

// listingDeclareCmd changes what is declared of a room.
type listingDeclareCmd struct {
	roomArg
	declareFlags
	Since       core.Date `year:"past" placeholder:"DATE" help:"The date the type of home changed. Leave this out if it has never changed."`
	SharedSpace string    `enum:"unknown,shared,not_shared" default:"unknown" help:"Whether the guest shares a kitchen, bathroom or living room: shared or not_shared."`
	Furnished   bool      `help:"Confirm that the room is furnished."`
	cli.HouseholdFlags
	livingFlags
	privateFlag
	safetyFlags
}

// Run changes it.
func (c *listingDeclareCmd) Run(e *cli.Env) error {
	return e.WithID(e.Room, c.Room, func(s *sqlite.Store, id core.ID) error {
		corrections, titles, err := c.correctOtherRooms(e, s, id)
		if err != nil {
			return err
		}
		err = changeRoom(e, s, id, func(d *rooms.RoomDetail) command.Command {
			if corrections == nil {
				return c.command(e, d)
			}
			return command.Batch{Commands: append(corrections, c.command(e, d))}
		})
		if err != nil {
			return err
		}
		if titles != nil {
			e.Say("The date has also been corrected for %s, at the same address.", plural.And(titles))
		}
		return printListingState(e, s, id, sayLegalCautions, func(e *cli.Env, d *rooms.RoomDetail) { c.nameOtherRooms(e, s, d) })
	})
}

// correctOtherRooms returns the changes to the rooms in the same house that have a date which is being corrected, and their titles.
func (c *listingDeclareCmd) correctOtherRooms(e *cli.Env, s *sqlite.Store, id core.ID) (all []command.Command, titles []string, _ error) {
	d, err := s.RoomDetail(e.Ctx, id)
	if err != nil {
		return nil, nil, err
	}
	others, err := offering.SameHouse(e.Ctx, s, &d)
	for _, other := range others {
		was := other.SafetyAnswers()
		if is := offering.CorrectChecks(d.SafetyAnswers(), c.safetyFlags.over(d.SafetyAnswers()), was); is != was {
			all = append(all, rooms.ChangeRoom{Room: other.ID, Facts: other.Facts, Safety: &is, Was: &other})
			titles = append(titles, "“"+cli.OneLine(other.Title)+"”")
		}
	}
	return all, titles, err
}

// nameOtherRooms says which rooms in the same house lack the new dates.
func (c *listingDeclareCmd) nameOtherRooms(e *cli.Env, s *sqlite.Store, d *rooms.RoomDetail) {
	given := rooms.RoomSafety{Gas: c.Gas, Electrical: c.Electrical, SmokeAlarm: c.SmokeAlarm, COAlarm: c.COAlarm}
	if given == (rooms.RoomSafety{}) {
		return
	}
	others, err := offering.SameHouse(e.Ctx, s, d)
	if err != nil { // the change has been saved
		e.Warn("Settle could not check for other rooms at this address. " + core.Sentence(err))
	}
	for i, other := range others {
		if _, behind := offering.ShareChecks(rooms.RoomSafety{}, given, &others[i]); behind {
			e.Say("“%s” is at the same address, and does not have these dates. To add them, use the same options with: settlectl listing declare %s",
				cli.OneLine(other.Title), cli.ShortID(other.ID))
		}
	}
}

func (c *listingDeclareCmd) command(e *cli.Env, d *rooms.RoomDetail) command.Command {
	declared := c.declareFlags.over(d.Declared())
	declared.Since = cmp.Or(c.Since, declared.Since)
	change := rooms.ChangeRoom{Room: d.ID, Facts: d.Facts, Declared: &declared}
	change.Facts.Shared = cmp.Or(cli.EnumByName(c.SharedSpace, core.SharedNo), d.Facts.Shared)
	if notes := c.livingFlags.over(d.Household); notes != d.Household {
		notes = c.checked(e, rooms.RoomWords{HouseholdNotes: notes}, d.Facts.Supply, giveaway.Known{Address: d.Address, DoorNotes: d.DoorNotes}).HouseholdNotes
		change.Words = &rooms.RoomWords{Title: d.Title, Description: d.Description, HouseRules: d.Rules, HouseholdNotes: notes}
	}
	if c.Furnished {
		change.Facts.Guards |= core.Furnished
	}
	if h := &change.Facts.Household; c.Adults > 0 {
		h.Adults, h.Children = int(c.Adults), int(c.Children)
	}
	if c.safetyFlags != (safetyFlags{}) || declared.Consents && !d.Owner.IsZero() && d.Facts.Guards&core.Vouched == 0 &&
		!d.SafetyAnswers().SmokeAlarm.IsZero() {
		safety := c.safetyFlags.over(d.SafetyAnswers())
		if !d.Owner.IsZero() {
			safety.VouchedBy = cmp.Or(safety.VouchedBy, rooms.VouchedByTrust)
		}
		change.Safety = &safety
	}
	return change
}

// sayLegalCautions tells a host what the law says of their room, and what they have yet to declare.
func sayLegalCautions(e *cli.Env, d *rooms.RoomDetail) {
	today := core.DateOf(e.Time())
	for _, n := range d.Cautions(today) {
		e.Say("%s", n.Text)
	}
	if len(d.Cautions(today)) > 0 {
		e.Warn(rooms.StaleRuleNote(today))
	}
	var flags []string
	if d.Declared().Premises == core.PremisesUnknown {
		e.Say("Record what type of home the room is in. If it is not the host’s main home, the guest may be a tenant.")
		flags = append(flags, "--premises "+d.Facts.Supply.Premises()[0].String())
	}
	if d.Facts.Supply == core.SupplyHome && !d.Declared().Consents {
		e.Say("%s", rooms.RuleText(today, "consents"))
		flags = append(flags, "--consents")
	}
	if len(flags) > 0 {
		e.Say("Check that the options in this command are correct for the room, then run it: settlectl listing declare %s %s", cli.ShortID(d.ID), strings.Join(flags, " "))
	}
}
