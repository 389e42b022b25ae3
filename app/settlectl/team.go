package main

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/sqlite"
)

// teamCmd shows and names who answers for an arrival.
type teamCmd struct {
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
func (c *teamCmd) Run(e *env) error {
	return e.withJourneys([]string{c.Arrival}, func(s *sqlite.Store, j *arrivals.Journey) (all []command.Command, err error) {
		for role, given := range []struct{ person, name, contact *string }{
			{c.Lead, nil, c.LeadContact}, {c.Pastoral, c.PastoralOutside, c.PastoralContact}, {name: c.Manager}, {name: c.Supervisor},
		} {
			was, next := j.Team[role], arrivals.NameTeam{Arrival: j.Arrival, Role: core.TeamRole(role)}
			switch {
			case given.person != nil:
				if next.Person, err = e.colleague(s, *given.person); err != nil {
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
			with, err := e.colleague(s, c.ShareWith)
			return append(all, arrivals.ShareConfidences{Arrival: j.Arrival, With: with}), err
		}
		return all, nil
	}, e.showTeam)
}

// colleague finds a member by name or id; nobody for an empty text.
func (e *env) colleague(s *sqlite.Store, typed string) (id core.ID, err error) {
	members, err := s.Members(e.ctx)
	members = slices.DeleteFunc(members, func(m query.MemberRow) bool { return !strings.EqualFold(m.Name, strings.TrimSpace(typed)) })
	switch {
	case err != nil || typed == "":
		return id, err
	case len(members) == 1:
		return members[0].Person.ID, nil
	case strings.Trim(strings.ToLower(typed), "0123456789abcdef") != "":
		return id, core.Errorf(core.Invalid, "Settle found %d members called %q. "+
			"Enter a full name or an ID from settlectl members.", len(members), clip(typed))
	}
	return e.person(s, typed)
}

func (e *env) showTeam(j *arrivals.Journey) error {
	type member struct {
		Person  string `json:"person,omitempty"`
		Name    string `json:"name"`
		Contact string `json:"contact,omitempty"`
		Gone    bool   `json:"gone,omitempty"`
	}
	out := map[string]any{"arrival": idText(j.Arrival)}
	var pairs []string
	for i, m := range j.Team {
		role := core.TeamRole(i)
		if out[role.String()] = nil; m.Named {
			out[role.String()] = member{idText(m.Person), m.Name, m.Contact, m.Gone}
		}
		pairs = append(pairs, role.Label(), j.TeamLabel(role))
	}
	var notShared []member
	for _, m := range j.NotShared {
		notShared = append(notShared, member{Person: idText(m.Person), Name: m.Name})
		out["not_shared_with"] = notShared
	}
	if err := e.warnNotShared(j); err != nil {
		return err
	}
	return e.answer(out, func(p *paper) { lines(p, pairs...) })
}
