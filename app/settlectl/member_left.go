package main

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/members/leaver"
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
func (c *memberLeftCmd) Run(e *env) error {
	return e.with(func(s *sqlite.Store, _ command.Me) (err error) {
		leave := leaver.Leave{Phone: c.Phone}
		if leave.Person, err = e.person(s, c.Person); err != nil {
			return err
		}
		if leave.Successor, err = (forFlag{c.Successor}).person(e, s); err != nil {
			return err
		}
		plan, err := safety.Read(e.ctx, s, leaver.PlanOf, leave)
		if err != nil {
			e.suggestSuccessors(s, leave.Person)
			return err
		}
		if standing, err := s.Delivery(e.ctx); err == nil && len(plan.Steps) > 0 {
			e.warn(standing.Route.BeforeLeaving())
		}
		if !c.DryRun {
			if _, err := s.Do(e.ctx, leave); err != nil {
				return err
			}
			e.remindOfFolder(s, computer.RemoveFolderAccess)
		}
		out := leftOut{leave.Person.String(), plan.Name, idText(leave.Successor), list(plan.Steps), list(plan.Warnings), c.DryRun}
		return e.answer(out, out.show)
	})
}

func (o *leftOut) show(p *paper) {
	switch {
	case len(o.Steps) == 0:
		p.f("Settle has already recorded that %s has left. Nothing has changed.\n", line(o.Name))
	case o.DryRun:
		p.f("Nothing has been saved. This is what will happen if you record that %s has left.\n", line(o.Name))
	default:
		p.f("You have recorded that %s has left.\n", line(o.Name))
	}
	for _, step := range o.Steps {
		p.f("- %s\n", line(step))
	}
	for _, warning := range o.Warnings {
		p.f("Note: %s\n", line(warning))
	}
}

// suggestSuccessors adds to a refusal, so it says nothing if a lookup fails.
func (e *env) suggestSuccessors(s *sqlite.Store, person core.ID) {
	const shown = 10
	choices, _ := safety.Read(e.ctx, s, leaver.ChoicesFor, person)
	rows, _ := s.Members(e.ctx)
	var names []string
	for _, r := range rows {
		if len(names) < shown && slices.Contains(choices.Successors, r.Person.ID) {
			names = append(names, short(r.Person.ID)+" ("+line(r.Name)+")")
		}
	}
	if names != nil {
		e.say("You could use --successor with: %s.", strings.Join(names, ", "))
	}
}

// adviseOnLeaver points to "member left" once a lead or coordinator has no computer.
func (e *env) adviseOnLeaver(r *query.MemberRow) {
	active := slices.ContainsFunc(r.Devices, func(d core.Device) bool { return !d.Revoked })
	if !active && r.Person.Roles.Has(core.RoleLead|core.RoleCoordinator) {
		e.say("That was %s’s last computer. If they have left, hand over their work by running: "+
			"settlectl member left %s --successor PERSON", line(r.Name), short(r.Person.ID))
	}
}

// warnOfAccess says whose access an invitation gives, or that a new member has the name of an existing one.
func (e *env) warnOfAccess(s *sqlite.Store, me command.Me, c members.InvitePerson, invited core.ID) error {
	rows, err := s.Members(e.ctx)
	for _, r := range rows {
		if advice := command.AccessAdvice(me.Roles, r.Person.Roles); r.Person.ID == invited && advice != "" {
			e.say("%s", advice)
		}
		switch {
		case r.Person.ID == c.Person && !r.This:
			e.say("This invitation gives access as %s (%s; %s). Before you send it, check that it was really them who asked. "+
				"Phone them on a number that you already have.", line(r.Name), r.Person.Org, strings.Join(r.Person.Roles.Names(), ", "))
		case c.Person.IsZero() && r.Person.ID != invited && r.Person.Org == c.Org && strings.EqualFold(r.Name, strings.TrimSpace(c.Name)):
			e.say("There is already a member called %s at %s, and this invitation adds a second one. If they are the same person, run: "+
				"settlectl member left %s. Then invite them with --for %s.", line(r.Name), r.Person.Org, short(invited), short(r.Person.ID))
		}
	}
	return err
}
