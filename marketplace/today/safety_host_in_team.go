package today

import (
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

const taskHostInTeam core.TaskKind = "host_in_team"

// findHostsInTeams finds the guests whose own host is in their team, so their pack has nobody to give for that role.
func (r *reader) findHostsInTeams() {
	for _, l := range r.rows.Lodgers {
		team := []core.TeamMember{core.TeamLead: {Person: l.Lead}, core.TeamPastoral: {Person: l.Pastoral}}
		if j := r.journeyOf(l.Arrival); j != nil {
			team = j.Team[:]
		}
		inTeam := slices.ContainsFunc(team, func(m core.TeamMember) bool { return m.Person == l.Host && !m.Gone })
		alreadyAsked := slices.ContainsFunc(r.rows.Safety.Avoided, func(held arrivals.NameTeam) bool {
			return held.Arrival == l.Arrival && team[held.Role].Person == l.Host
		})
		if inTeam && !alreadyAsked && r.standsInFor(l.Host, l.Org) {
			r.add(task{kind: taskHostInTeam, about: l.Arrival, arrival: l.Arrival}, func() text { return r.hostInTeamText(l, team) })
		}
	}
}

// standsInFor reports whether the reader is another lead at a trust, or a coordinator where there is no other.
func (r *reader) standsInFor(host core.ID, org string) bool {
	if host == r.me.Person || !r.mayActFor(org) {
		return false
	}
	for id, p := range r.sys.Persons {
		isLead := r.sys.IsLeadAt(core.Actor{Person: id, Org: p.Org, Roles: p.Roles}, org, r.today)
		if isLead && id != host && r.sys.Reachable(id) {
			return r.sys.IsLeadAt(r.me, org, r.today)
		}
	}
	return true
}

func (r *reader) hostInTeamText(l Lodger, team []core.TeamMember) (t text) {
	var roles []string
	for i, member := range team {
		if member.Person != l.Host {
			continue
		}
		change := arrivals.NameTeam{Arrival: l.Arrival, Role: core.TeamRole(i)}
		role := strings.ToLower(change.Role.Label())
		roles = append(roles, role)
		t.ways = append(t.ways, command.Way{Label: "Change " + role, Do: change, Open: true})
	}
	t.title = r.PersonName(l.Host) + " is " + r.ArrivalName(l.Arrival) + "’s host, and also their " + plural.And(roles)
	t.detail = "A guest needs someone else to call if they feel unsafe at home. Choose another person, and tell the guest."
	if l.HasLeft {
		t.title = r.PersonName(l.Host) + " was " + r.ArrivalName(l.Arrival) + "’s host, and is still their " + plural.And(roles)
		t.detail = "A guest needs a contact who has never been their host. Choose another person, and tell the guest."
	}
	return t
}
