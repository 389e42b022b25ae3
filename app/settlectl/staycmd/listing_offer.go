package staycmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/signup/offering"
	"settle.example/settle/marketplace/sqlite"
)

// listingOfferCmd sends a short offer of a room to the host's trust.
type listingOfferCmd struct {
	Postcode string     `required:"" help:"The postcode of your home. The listing only shows the first part."`
	Rent     core.Pence `required:"" placeholder:"AMOUNT" help:"The weekly rent, such as £115 (or 11500 in pence)."`
	Includes string     `placeholder:"LIST" help:"What the rent includes, such as bills,internet,meals. The rent cap is higher if bills or meals are included."`
	Area     string     `help:"The rental area. Default: the area for the postcode."`
	From     core.Date  `placeholder:"DATE" help:"The first night that the room is available. Default: today."`
	Until    core.Date  `placeholder:"DATE" help:"The date by which guests must leave. Default: no end date."`
	Address  string     `xor:"where" help:"Your house number, street and town. Settle encrypts the address."`
	Home     string     `xor:"where" placeholder:"HOME" help:"The ID of a home that you have already added. Use this instead of --address."`
	Phone    *string    `help:"Your phone number. Your guest gets it with the address. Default: the one in your contact details."`
	Email    *string    `help:"Your email address. Default: the one in your contact details."`
	cli.HouseholdFlags
	cli.AnotherRoomFlag
}

// Help says who can see a listing.
func (*listingOfferCmd) Help() string { return listingPrivacy }

// Run sends it, and shows what is left to do.
func (c *listingOfferCmd) Run(e *cli.Env) error {
	c.PassAnswer(e)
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
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		if c.Home != "" {
			if offer.Home, err = findHome(e, s, c.Home, core.ID{}); err != nil {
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

// listingChecklistCmd shows what is left before a room's first guest.
type listingChecklistCmd struct{ roomArg }

// Run shows it.
func (c *listingChecklistCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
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
				"To see its details, run: settlectl room %s", cli.ShortID(id))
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
		p.Printf("%s  %s: %s, %s\n\n", cli.ShortID(id), d.StateNow.Label(), cli.OneLine(rooms.RoomName(d.Title, d.HostName)), d.Week.Week())
		for _, item := range items {
			p.Printf("%-6s %s\n", map[bool]string{true: "Done", false: "To do"}[item.Done], item.Title)
			if item.Command != "" {
				p.Printf("       %s\n", item.Command)
			}
		}
		p.Printf("\n%s\n%s\n", cli.OneLine(trust.Sent), trust.Next)
	})
}

func stepLine(step offering.Step, r *core.Room) string {
	room := cli.ShortID(r.ID)
	return map[offering.Step]string{
		offering.StepAddress:    cli.ShellLine("listing address --room", room, "--address ADDRESS"),
		offering.StepRent:       cli.ShellLine("listing price", room, "--rent AMOUNT"),
		offering.StepHome:       cli.ShellLine("listing declare", room, "--premises TYPE --shared-space shared|not_shared --furnished --adults N --children N"),
		offering.StepSafety:     cli.ShellLine("listing declare", room, "--smoke-alarm DATE --gas DATE --co-alarm DATE (or --no-gas)"),
		offering.StepPermission: cli.ShellLine("listing declare", room, cli.If(offering.NeedsColleague(r), "--vouched-by NAME ")+"--consents"),
		offering.StepPublish:    cli.ShellLine("listing live", room),
	}[step]
}

// takeOverRoom claims a room that leads listed for the user, who is about to change it or answer for it.
func takeOverRoom(e *cli.Env, s *sqlite.Store, d *rooms.RoomDetail) error {
	me, err := s.Me(e.Ctx)
	if err != nil || d.Mine || !offering.ListedFor(&d.Room, me.Actor) {
		return err
	}
	if _, err = e.Do(s, offering.Claim{Room: d.ID}); err == nil {
		e.Say("You now manage this room, and answer its requests yourself.")
	}
	return err
}

// listingAddHostCmd adds the member that a room is waiting for.
type listingAddHostCmd struct {
	Room string `arg:"" help:"The room's ID."`
}

// Run adds them.
func (c *listingAddHostCmd) Run(e *cli.Env) error {
	return e.WithID(e.Room, c.Room, func(s *sqlite.Store, id core.ID) error {
		if _, err := e.Do(s, imports.AddAwaitedHost{Room: id}); err != nil {
			return err
		}
		e.Say("The room is linked to its host. A lead can record their checks.")
		return printListingState(e, s, id, sayLegalCautions)
	})
}
