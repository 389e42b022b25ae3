package staycmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/app/settlectl/guestcmd"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/rooms/offering"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// ListingOfferCmd sends a short offer of a room to the host's trust.
type ListingOfferCmd struct {
	Postcode string     `required:"" help:"The postcode of your home. Other members only see the first part."`
	Rent     core.Pence `required:"" placeholder:"AMOUNT" help:"The weekly rent, such as £115 (or 11500 in pence)."`
	Includes string     `placeholder:"LIST" help:"What the rent includes, such as bills,internet,meals. The rent cap is higher if bills or meals are included."`
	Area     string     `help:"The rental area. Default: the area for the postcode."`
	From     core.Date  `placeholder:"DATE" help:"The first night that the room is available. Default: today."`
	Until    core.Date  `placeholder:"DATE" help:"The date by which guests must leave. Default: no end date."`
	Address  string     `xor:"where" help:"Your house number, street and town. Settle encrypts the address."`
	Home     string     `xor:"where" placeholder:"HOME" help:"The ID of a home that you have already added. Use this instead of --address."`
	Phone    *string    `help:"Your phone number. Your guest gets it with the address. Default: the one in your contact details."`
	Email    *string    `help:"Your email address. Default: the one in your contact details."`
	guestcmd.HouseholdFlags
}

// Help says who can see a listing.
func (*ListingOfferCmd) Help() string { return listingPrivacy }

// Run sends it, and shows what is left to do.
func (c *ListingOfferCmd) Run(e *cli.Env) error {
	included, err := rooms.ParseIncluded(c.Includes)
	if err != nil {
		return err
	}
	ref, err := e.Reference()
	if err != nil {
		return err
	}
	offer := offering.Offer{
		Street: c.Address, Postcode: c.Postcode, Area: c.Area, Week: c.Rent, Included: included, From: c.From, Until: c.Until,
		Phone: c.Phone, Email: c.Email, Adults: int(c.Adults), Children: int(c.Children),
	}
	return e.With(func(s *sqlite.Store, _ command.Me) error {
		if c.Home != "" {
			if offer.Home, err = home(e, s, c.Home, core.ID{}); err != nil {
				return err
			}
		}
		receipt, err := e.Do(s, offer)
		if err != nil {
			return err
		}
		outcode, _, _ := written.Postcode(c.Postcode)
		_, warning, _ := region.AreaFor(ref, outcode, c.Area) // the offer has passed the same check
		e.Warn(warning)
		e.Say("%s\n\n%s", offering.Earnings(c.Rent, core.DateOf(e.Time())), listingPrivacy)
		return printChecklist(e, s, receipt.Began[0])
	})
}

// ListingChecklistCmd shows what is left before a room's first guest.
type ListingChecklistCmd struct{ RoomArg }

// Run shows it.
func (c *ListingChecklistCmd) Run(e *cli.Env) error {
	return e.With(func(s *sqlite.Store, me command.Me) error {
		id, err := e.Room(s, c.Room)
		if err != nil {
			return err
		}
		d, err := s.RoomDetail(e.Ctx, id)
		if err != nil {
			return err
		}
		if me.Person.IsZero() || d.HostPerson() != me.Person {
			return core.Errorf(core.NotAllowed, "Only the host of this room has a checklist. "+
				"To see its details, run: settlectl room %s", cli.Short(id))
		}
		return printChecklist(e, s, id)
	})
}

type checklistItemOut struct {
	Step    offering.Step `json:"step"`
	Title   string        `json:"title"`
	Done    bool          `json:"done"`
	Command string        `json:"command,omitempty"`
}

func printChecklist(e *cli.Env, s *sqlite.Store, id core.ID) error {
	d, err := s.RoomDetail(e.Ctx, id)
	if err != nil {
		return err
	}
	own, err := safety.ReadAll(e.Ctx, s, offering.OwnApproval)
	if err != nil {
		return err
	}
	var items []checklistItemOut
	for _, item := range offering.ChecklistOf(&d.Room, d.Reprice, core.DateOf(e.Time())) {
		out := checklistItemOut{Step: item.Step, Title: item.Title, Done: item.Done}
		if !item.Done && !item.Waiting {
			out.Command = stepLine(item.Step, &d.Room)
		}
		items = append(items, out)
	}
	trust := offering.ProgressOf(&d, own)
	return e.Answer(struct {
		Room     string             `json:"room"`
		State    string             `json:"state"`
		Sent     bool               `json:"sent"`
		Approved bool               `json:"approved"`
		Items    []checklistItemOut `json:"items"`
	}{id.String(), d.StateNow.String(), !d.OfferedAt.IsZero() || !d.Owner.IsZero(), trust.Approved, items}, func(p *cli.Paper) {
		p.F("%s  %s: %s, %s\n\n", cli.Short(id), d.StateNow.Label(), cli.Line(rooms.RoomName(d.Title, d.HostName)), d.Week.Week())
		for _, item := range items {
			p.F("%-6s %s\n", map[bool]string{true: "Done", false: "To do"}[item.Done], item.Title)
			if item.Command != "" {
				p.F("       %s\n", item.Command)
			}
		}
		p.F("\n%s\n%s\n", cli.Line(trust.Sent), trust.Next)
	})
}

func stepLine(step offering.Step, r *core.Room) string {
	room := cli.Short(r.ID)
	return map[offering.Step]string{
		offering.StepAddress:    cli.Words("listing address --room", room, "--address ADDRESS"),
		offering.StepRent:       cli.Words("listing price", room, "--rent AMOUNT"),
		offering.StepHome:       cli.Words("listing declare", room, "--premises TYPE --shared-space shared|not_shared --furnished --adults N --children N"),
		offering.StepSafety:     cli.Words("listing declare", room, "--smoke-alarm DATE --gas DATE --co-alarm DATE (or --no-gas)"),
		offering.StepPermission: cli.Words("listing declare", room, cli.Known(offering.NeedsColleague(r), "--vouched-by NAME ")+"--consents"),
		offering.StepPublish:    cli.Words("listing live", room),
	}[step]
}

// takeOver claims a room that leads listed for the user, who is about to change it or answer for it.
func takeOver(e *cli.Env, s *sqlite.Store, d *rooms.RoomDetail) error {
	me, err := s.Me(e.Ctx)
	if err != nil || d.Mine || !offering.ListedFor(&d.Room, me.Actor) {
		return err
	}
	if _, err = e.Do(s, offering.Claim{Room: d.ID}); err == nil {
		e.Say("You now manage this room, and answer its requests yourself.")
	}
	return err
}

// answerAsHost is [bookingArg.simply] for accepting or declining a request.
func (b *bookingArg) answerAsHost(e *cli.Env, theCommand func(core.ID) command.Command) error {
	return b.act(e, func(s *sqlite.Store, id core.ID) (command.Command, error) {
		return theCommand(id), prepareToAnswer(e, s, id)
	})
}

// prepareToAnswer leaves it to the answer to say what is wrong with the booking.
func prepareToAnswer(e *cli.Env, s *sqlite.Store, id core.ID) error {
	if booking, room, err := stay(e, s, id); err == nil && booking.State == core.StateRequested {
		if err := takeOver(e, s, room); err != nil {
			return err
		}
		if booking, _, err = stay(e, s, id); err == nil && booking.AwaitsGuest {
			e.Say("The guest’s needs and any note from their lead have not reached this computer. " +
				"Read the booking after the lead’s computer has connected, or phone the lead.")
		}
	}
	return nil
}

// ListingAddHostCmd adds the member that a room is waiting for.
type ListingAddHostCmd struct {
	Room string `arg:"" help:"The room's ID."`
}

// Run adds them.
func (c *ListingAddHostCmd) Run(e *cli.Env) error {
	return e.WithID(e.Room, c.Room, func(s *sqlite.Store, id core.ID) error {
		if _, err := e.Do(s, imports.AddAwaitedHost{Room: id}); err != nil {
			return err
		}
		e.Say("The room is linked to its host. A lead can record their checks.")
		return PrintListingState(e, s, id, envCaution)
	})
}

// MemberAddVolunteerCmd adds the member that some offers are waiting for.
type MemberAddVolunteerCmd struct {
	Email   string `arg:"" help:"The volunteer's email address."`
	Discard bool   `help:"Erase their offers instead."`
}

// Run adds them.
func (c *MemberAddVolunteerCmd) Run(e *cli.Env) error {
	return e.With(func(s *sqlite.Store, _ command.Me) error {
		if _, err := e.Do(s, imports.AddAwaitedVolunteer(*c)); err != nil {
			return err
		}
		said := "The volunteer has been added with their offers. A lead can record their checks."
		if c.Discard {
			said = "The offer has been discarded."
		}
		return e.Answer(map[string]bool{"added": !c.Discard}, func(p *cli.Paper) { p.F("%s\n", said) })
	})
}
