package pack

import (
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
)

// A guest may need help because of a host, so a pack only gives a host under their room. It never says why, because the
// host may see it.

// isHost covers past and future hosts. It also goes by name and number, because a contact can be typed in.
func (p *Pack) isHost(m core.TeamMember) bool {
	return p.Journey.IsHost(m.Person) || p.hasHostsNumber(m.Contact) || p.anyHome(func(s stay) bool {
		if m.Person.IsZero() {
			return m.Name != "" && written.Fold(m.Name) == written.Fold(s.HostName)
		}
		return m.Person == s.room.HostPerson()
	})
}

func (p *Pack) hasHostsNumber(text string) bool {
	return slices.ContainsFunc(written.DialableNumber.FindAllString(text, -1), func(number string) bool {
		return p.anyHome(func(s stay) bool {
			return written.SameTelephone(number) == written.SameTelephone(written.DialableNumber.FindString(s.Phone))
		})
	})
}

func (p *Pack) anyHome(is func(stay) bool) bool {
	return slices.ContainsFunc(slices.Concat(p.stays, p.stoppedStays), func(s stay) bool { return s.inHome() && is(s) })
}

// hostsInTeam tells the lead who has been left out, which would otherwise look as if nobody had been named.
func (p *Pack) hostsInTeam() (all missingList) {
	for role, m := range p.Journey.Team {
		label := core.TeamRole(role).Label()
		all.add(m.Named && !m.Gone && !p.isUnsafe(m) && p.isHost(m), "host_as_contact", label,
			"The contact for “"+label+"” is one of their hosts, so the pack leaves them out. Choose someone else.")
	}
	return all
}

// rolesToAsk names those who a guest can turn to, starting with the lead. It is never empty.
func (p *Pack) rolesToAsk() (roles []string) {
	if p.canContact(p.lead()) {
		roles = append(roles, "your "+teamRoles[core.TeamLead])
	}
	if pastoral := p.Journey.Team[core.TeamPastoral]; pastoral.Named && p.canContact(pastoral) {
		roles = append(roles, "your "+teamRoles[core.TeamPastoral])
	}
	if roles == nil {
		return []string{anyManager}
	}
	return roles
}

const (
	anyManager = "a manager at work"
	// whoToAsk is replaced by the first of [Pack.rolesToAsk] in a topic's usual text.
	whoToAsk = "your recruitment lead"
)
