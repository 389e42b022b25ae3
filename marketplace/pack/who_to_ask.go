package pack

import (
	"strings"

	"settle.example/settle/marketplace/core"
)

const anyManager = "a manager at work"

// holderOf returns who a guest will take a role to mean. Without a named lead, that is whoever sends the pack.
func (p *Pack) holderOf(role core.TeamRole) core.TeamMember {
	switch {
	case role != core.TeamLead:
		return p.Journey.Team[role]
	case p.lead().Named:
		return p.lead()
	}
	return core.TeamMember{Person: p.me.Person}
}

// rolesToAsk names those who a guest can turn to, starting with the lead. It is never empty.
func (p *Pack) rolesToAsk() (roles []string) {
	if p.canContact(p.holderOf(core.TeamLead)) {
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

// redirected names someone else in one of Settle's sentences, if the guest cannot turn to their recruitment lead.
func (p *Pack) redirected(text string) string {
	if !strings.Contains(text, teamRoles[core.TeamLead]) || p.canContact(p.holderOf(core.TeamLead)) {
		return text
	}
	other := p.rolesToAsk()[0]
	return strings.NewReplacer(
		"your recruitment lead", other,
		"the recruitment lead", other,
		"Your recruitment lead", strings.ToUpper(other[:1])+other[1:],
	).Replace(text)
}

// aboutWork does the same for the usual advice about work, which names the guest's manager and pastoral contact.
func (p *Pack) aboutWork(advice string) string {
	if !p.canContact(p.Journey.Team[core.TeamPastoral]) {
		advice = strings.ReplaceAll(advice, " or your "+teamRoles[core.TeamPastoral], "")
	}
	if !p.canContact(p.Journey.Team[core.TeamManager]) {
		advice = strings.ReplaceAll(advice, "your manager", "another manager")
	}
	return advice
}

// mayReply reports whether the guest can be told to answer the person who sends a page or email.
func (p *Pack) mayReply() bool { return !p.hosts.has(p.me.Person) }
