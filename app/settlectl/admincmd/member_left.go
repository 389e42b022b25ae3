package admincmd

import (
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// memberLeftCmd records that someone has left.
type memberLeftCmd struct {
	Person    string `arg:"" help:"The ID of the person who has left. You can enter just the first 6 characters."`
	Successor string `placeholder:"PERSON" help:"The ID of the colleague who will take over. You need this if the person was responsible for arrivals or bookings."`
	Phone     string `placeholder:"TEXT" help:"A work phone number for the successor, which all members can see. Default: packs use the number in the successor’s contact details."`
	DryRun    bool   `help:"Show what will happen without saving anything."`
}

// leftOut is what recording a departure does.
type leftOut struct {
	Person    string   `json:"person"`
	Name      string   `json:"name"`
	Successor string   `json:"successor,omitempty"`
	Steps     []string `json:"steps"`
	Warnings  []string `json:"warnings"`
	DryRun    bool     `json:"dry_run"`
}

// Run prints the plan, and carries it out.
func (c *memberLeftCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) (err error) {
		leave := leaver.Leave{Phone: c.Phone}
		if leave.Person, err = e.Person(s, c.Person); err != nil {
			return err
		}
		if leave.Successor, err = (cli.ForFlag{For: c.Successor}).Person(e, s); err != nil {
			return err
		}
		plan, err := safety.Read(e.Ctx, s, leaver.PlanOf, leave)
		if err != nil {
			suggestSuccessors(e, s, leave.Person)
			return err
		}
		if standing, err := s.Delivery(e.Ctx); err == nil && len(plan.Steps) > 0 {
			e.Warn(standing.Route.BeforeLeaving())
		}
		if !c.DryRun {
			if _, err := s.Do(e.Ctx, leave); err != nil {
				return err
			}
			cli.RemindOfFolder(e, s)
		}
		out := leftOut{leave.Person.String(), plan.Name, cli.IDText(leave.Successor), cli.OrEmpty(plan.Steps), cli.OrEmpty(plan.Warnings), c.DryRun}
		return e.Answer(out, out.show)
	})
}

func (o *leftOut) show(p *cli.Paper) {
	switch {
	case len(o.Steps) == 0:
		p.Printf("Settle has already recorded that %s has left. Nothing has changed.\n", cli.OneLine(o.Name))
	case o.DryRun:
		p.Printf("Nothing has been saved. This is what will happen if you record that %s has left.\n", cli.OneLine(o.Name))
	default:
		p.Printf("You have recorded that %s has left.\n", cli.OneLine(o.Name))
	}
	for _, step := range o.Steps {
		p.Printf("- %s\n", cli.OneLine(step))
	}
	for _, warning := range o.Warnings {
		p.Printf("Note: %s\n", cli.OneLine(warning))
	}
}

// suggestSuccessors adds to a refusal, so it says nothing if a lookup fails.
func suggestSuccessors(e *cli.Env, s *sqlite.Store, person core.ID) {
	const shown = 10
	choices, _ := safety.Read(e.Ctx, s, leaver.ChoicesFor, person)
	rows, _ := s.Members(e.Ctx)
	var names []string
	for _, r := range rows {
		if len(names) < shown && slices.Contains(choices.Successors, r.Person.ID) {
			names = append(names, cli.ShortID(r.Person.ID)+" ("+cli.OneLine(r.Name)+")")
		}
	}
	if names != nil {
		e.Say("You could use --successor with: %s.", strings.Join(names, ", "))
	}
}

// adviseOnLeaver points to "member left" once a lead or coordinator has no computer.
func adviseOnLeaver(e *cli.Env, r *query.MemberRow) {
	active := slices.ContainsFunc(r.Devices, func(d core.Device) bool { return !d.Revoked })
	if !active && r.Person.Roles.Has(core.RoleLead|core.RoleCoordinator) {
		e.Say("That was %s’s last computer. If they have left, hand over their work by running: "+
			"settlectl member left %s --successor PERSON", cli.OneLine(r.Name), cli.ShortID(r.Person.ID))
	}
}

// warnOfAccess says whose access an invitation gives, or that a new member has the name of an existing one.
func warnOfAccess(e *cli.Env, s *sqlite.Store, me command.Me, c members.InvitePerson, invited core.ID) error {
	rows, err := s.Members(e.Ctx)
	for _, r := range rows {
		if advice := members.AccessAdvice(me.Roles, r.Person.Roles); r.Person.ID == invited && advice != "" {
			e.Say("%s", advice)
		}
		switch {
		case r.Person.ID == c.Person && !r.This:
			e.Say("This invitation gives access as %s (%s; %s). Before you send it, check that it was really them who asked. "+
				"Phone them on a number that you already have.", cli.OneLine(r.Name), r.Person.Org, strings.Join(r.Person.Roles.Names(), ", "))
		case c.Person.IsZero() && r.Person.ID != invited && r.Person.Org == c.Org && strings.EqualFold(r.Name, strings.TrimSpace(c.Name)):
			e.Say("There is already a member called %s at %s, and this invitation adds a second one. If they are the same person, run: "+
				"settlectl member left %s. Then invite them with --for %s.", cli.OneLine(r.Name), r.Person.Org, cli.ShortID(invited), cli.ShortID(r.Person.ID))
		}
	}
	return err
}
