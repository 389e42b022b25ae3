package guestcmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// TeamCmd shows and names who answers for an arrival.
type TeamCmd struct {
	arrivalArg
	Lead            *string `placeholder:"PERSON" help:"The name or ID of the recruitment lead. To remove the person in this or any other role, leave the option empty, such as --lead \"\"."`
	Pastoral        *string `placeholder:"PERSON" help:"The name or ID of the person giving pastoral support."`
	Manager         *string `placeholder:"TEXT" help:"The manager's name and contact details."`
	Supervisor      *string `placeholder:"TEXT" help:"The supervisor's name and contact details."`
	PastoralOutside *string `placeholder:"TEXT" help:"The name of the person giving pastoral support, if they do not use Settle."`
	LeadContact     *string `placeholder:"TEXT" help:"How the new colleague can contact their lead."`
	PastoralContact *string `placeholder:"TEXT" help:"How the new colleague can contact the person giving pastoral support."`
	PassOn          bool    `help:"Let the leads at the person's new trust see their answers and private steps. Ask the person for permission first."`
	ShareWith       string  `placeholder:"PERSON" help:"Share earlier private answers and steps with a lead or pastoral contact who appointed themselves. Enter their name or ID."`
}

// Run names who is given, and shows the team.
func (c *TeamCmd) Run(e *cli.Env) error {
	return withJourneys(e, []string{c.Arrival}, func(s *sqlite.Store, j *arrivals.Journey) (all []command.Command, err error) {
		for role, given := range []struct{ person, name, contact *string }{
			{c.Lead, nil, c.LeadContact}, {c.Pastoral, c.PastoralOutside, c.PastoralContact}, {name: c.Manager}, {name: c.Supervisor},
		} {
			was, next := j.Team[role], arrivals.NameTeam{Arrival: j.Arrival, Role: core.TeamRole(role)}
			switch {
			case given.person != nil:
				if next.Person, err = cli.FindMember(e, s, *given.person); err != nil {
					return nil, err
				}
			case given.name != nil:
				next.Name = *given.name
			case given.contact != nil:
				next.Person, next.Name = was.Person, was.Name
			default:
				continue
			}
			if given.contact != nil {
				next.Contact = *given.contact
			} else if next.Person == was.Person && (!was.Person.IsZero() || next.Name == was.Name) {
				next.Contact = was.Contact
			}
			all = append(all, next)
		}
		if c.PassOn {
			all = append(all, arrivals.PassOnJourney{Arrival: j.Arrival})
		}
		if c.ShareWith != "" {
			with, err := cli.FindMember(e, s, c.ShareWith)
			return append(all, arrivals.ShareConfidences{Arrival: j.Arrival, With: with}), err
		}
		return all, nil
	}, func(j *arrivals.Journey) error { return showTeam(e, j) })
}

func showTeam(e *cli.Env, j *arrivals.Journey) error {
	type member struct {
		Person  string `json:"person,omitempty"`
		Name    string `json:"name"`
		Contact string `json:"contact,omitempty"`
		Gone    bool   `json:"gone,omitempty"`
	}
	out := map[string]any{"arrival": cli.IDText(j.Arrival)}
	var pairs []string
	for i, m := range j.Team {
		role := core.TeamRole(i)
		if out[role.String()] = nil; m.Named {
			out[role.String()] = member{cli.IDText(m.Person), m.Name, m.Contact, m.Gone}
		}
		pairs = append(pairs, role.Label(), j.TeamLabel(role))
	}
	var notShared []member
	for _, m := range j.NotShared {
		notShared = append(notShared, member{Person: cli.IDText(m.Person), Name: m.Name})
		out["not_shared_with"] = notShared
	}
	if err := warnNotShared(e, j); err != nil {
		return err
	}
	return e.Answer(out, func(p *cli.Paper) { cli.Pairs(p, pairs...) })
}

// warnNotShared says who cannot see an arrival's earlier confidences, and how a lead can share them.
func warnNotShared(e *cli.Env, j *arrivals.Journey) error {
	if len(j.NotShared) == 0 {
		return nil
	}
	me, err := e.Store.Me(e.Ctx)
	if err != nil {
		return err
	}
	for _, m := range j.NotShared {
		if e.Warn(arrivals.NotSharedWords(m, me.Person)); j.MayShareWith(m, me.Actor) {
			e.Say("To share them, run: %s", cli.ShellLine("team", cli.ShortID(j.Arrival), "--share-with", cli.ShortID(m.Person)))
		}
	}
	return nil
}
