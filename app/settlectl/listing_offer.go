package main

import (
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

// listingOfferCmd sends a short offer of a room to the host's trust.
type listingOfferCmd struct {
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
	householdFlags
}

// Help says who can see a listing.
func (*listingOfferCmd) Help() string { return listingPrivacy }

// Run sends it, and shows what is left to do.
func (c *listingOfferCmd) Run(e *env) error {
	included, err := rooms.ParseIncluded(c.Includes)
	if err != nil {
		return err
	}
	ref, err := e.reference()
	if err != nil {
		return err
	}
	offer := offering.Offer{
		Street: c.Address, Postcode: c.Postcode, Area: c.Area, Week: c.Rent, Included: included, From: c.From, Until: c.Until,
		Phone: c.Phone, Email: c.Email, Adults: int(c.Adults), Children: int(c.Children),
	}
	return e.with(func(s *sqlite.Store, _ command.Me) error {
		if c.Home != "" {
			if offer.Home, err = e.home(s, c.Home, core.ID{}); err != nil {
				return err
			}
		}
		receipt, err := e.do(s, offer)
		if err != nil {
			return err
		}
		outcode, _, _ := written.Postcode(c.Postcode)
		_, warning, _ := region.AreaFor(ref, outcode, c.Area) // the offer has passed the same check
		e.warn(warning)
		e.say("%s\n\n%s", offering.Earnings(c.Rent, core.DateOf(e.time())), listingPrivacy)
		return e.printChecklist(s, receipt.Began[0])
	})
}

// listingChecklistCmd shows what is left before a room's first guest.
type listingChecklistCmd struct{ roomArg }

// Run shows it.
func (c *listingChecklistCmd) Run(e *env) error {
	return e.with(func(s *sqlite.Store, me command.Me) error {
		id, err := e.room(s, c.Room)
		if err != nil {
			return err
		}
		d, err := s.RoomDetail(e.ctx, id)
		if err != nil {
			return err
		}
		if me.Person.IsZero() || d.HostPerson() != me.Person {
			return core.Errorf(core.NotAllowed, "Only the host of this room has a checklist. "+
				"To see its details, run: settlectl room %s", short(id))
		}
		return e.printChecklist(s, id)
	})
}

type checklistItemOut struct {
	Step    offering.Step `json:"step"`
	Title   string        `json:"title"`
	Done    bool          `json:"done"`
	Command string        `json:"command,omitempty"`
}

func (e *env) printChecklist(s *sqlite.Store, id core.ID) error {
	d, err := s.RoomDetail(e.ctx, id)
	if err != nil {
		return err
	}
	own, err := safety.ReadAll(e.ctx, s, offering.OwnApproval)
	if err != nil {
		return err
	}
	var items []checklistItemOut
	for _, item := range offering.ChecklistOf(&d.Room, d.Reprice, core.DateOf(e.time())) {
		out := checklistItemOut{Step: item.Step, Title: item.Title, Done: item.Done}
		if !item.Done && !item.Waiting {
			out.Command = stepLine(item.Step, &d.Room)
		}
		items = append(items, out)
	}
	trust := offering.ProgressOf(&d, own)
	return e.answer(struct {
		Room     string             `json:"room"`
		State    string             `json:"state"`
		Sent     bool               `json:"sent"`
		Approved bool               `json:"approved"`
		Items    []checklistItemOut `json:"items"`
	}{id.String(), d.StateNow.String(), !d.OfferedAt.IsZero() || !d.Owner.IsZero(), trust.Approved, items}, func(p *paper) {
		p.f("%s  %s: %s, %s\n\n", short(id), d.StateNow.Label(), line(rooms.RoomName(d.Title, d.HostName)), d.Week.Week())
		for _, item := range items {
			p.f("%-6s %s\n", map[bool]string{true: "Done", false: "To do"}[item.Done], item.Title)
			if item.Command != "" {
				p.f("       %s\n", item.Command)
			}
		}
		p.f("\n%s\n%s\n", line(trust.Sent), trust.Next)
	})
}

func stepLine(step offering.Step, r *core.Room) string {
	room := short(r.ID)
	return map[offering.Step]string{
		offering.StepAddress:    words("listing address --room", room, "--address ADDRESS"),
		offering.StepRent:       words("listing price", room, "--rent AMOUNT"),
		offering.StepHome:       words("listing declare", room, "--premises TYPE --shared-space shared|not_shared --furnished --adults N --children N"),
		offering.StepSafety:     words("listing declare", room, "--smoke-alarm DATE --gas DATE --co-alarm DATE (or --no-gas)"),
		offering.StepPermission: words("listing declare", room, known(offering.NeedsColleague(r), "--vouched-by NAME ")+"--consents"),
		offering.StepPublish:    words("listing live", room),
	}[step]
}

// takeOver claims a room that leads listed for the user, who is about to change it or answer for it.
func (e *env) takeOver(s *sqlite.Store, d *rooms.RoomDetail) error {
	me, err := s.Me(e.ctx)
	if err != nil || d.Mine || !offering.ListedFor(&d.Room, me.Actor) {
		return err
	}
	if _, err = e.do(s, offering.Claim{Room: d.ID}); err == nil {
		e.say("You now manage this room, and answer its requests yourself.")
	}
	return err
}

// answerAsHost is simply for accepting or declining a request.
func (b *bookingArg) answerAsHost(e *env, theCommand func(core.ID) command.Command) error {
	return b.act(e, func(s *sqlite.Store, id core.ID) (command.Command, error) {
		return theCommand(id), e.prepareToAnswer(s, id)
	})
}

// prepareToAnswer leaves it to the answer to say what is wrong with the booking.
func (e *env) prepareToAnswer(s *sqlite.Store, id core.ID) error {
	if booking, room, err := e.stay(s, id); err == nil && booking.State == core.StateRequested {
		if err := e.takeOver(s, room); err != nil {
			return err
		}
		if booking, _, err = e.stay(s, id); err == nil && booking.AwaitsGuest {
			e.say("The guest’s needs and any note from their lead have not reached this computer. " +
				"Read the booking after the lead’s computer has connected, or phone the lead.")
		}
	}
	return nil
}

// listingAddHostCmd adds the member that a room is waiting for.
type listingAddHostCmd struct {
	Room string `arg:"" help:"The room's ID."`
}

// Run adds them.
func (c *listingAddHostCmd) Run(e *env) error {
	return e.withID(e.room, c.Room, func(s *sqlite.Store, id core.ID) error {
		if _, err := e.do(s, imports.AddAwaitedHost{Room: id}); err != nil {
			return err
		}
		e.say("The room is linked to its host. A lead can record their checks.")
		return e.printListingState(s, id, e.caution)
	})
}

// memberAddVolunteerCmd adds the member that some offers are waiting for.
type memberAddVolunteerCmd struct {
	Email   string `arg:"" help:"The volunteer's email address."`
	Discard bool   `help:"Erase their offers instead."`
}

// Run adds them.
func (c *memberAddVolunteerCmd) Run(e *env) error {
	return e.with(func(s *sqlite.Store, _ command.Me) error {
		if _, err := e.do(s, imports.AddAwaitedVolunteer(*c)); err != nil {
			return err
		}
		said := "The volunteer has been added with their offers. A lead can record their checks."
		if c.Discard {
			said = "The offer has been discarded."
		}
		return e.answer(map[string]bool{"added": !c.Discard}, func(p *paper) { p.f("%s\n", said) })
	})
}
