package forms

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/safety"
)

// TeamData is what [ReadTeamOptions] reads.
type TeamData interface {
	safety.Source
	Members(ctx context.Context) ([]query.MemberRow, error)
}

// ReadTeamOptions returns the members whom [arrivals.NameTeam] accepts for all the arrivals, and whom none of those must avoid.
// The members at org come first. It fails if the user cannot change the team of one of the arrivals.
func ReadTeamOptions(
	ctx context.Context, data TeamData, ref *assets.Reference, role core.TeamRole, org string, arrivals ...core.ID,
) ([]xwidget.Option, error) {
	members, err := data.Members(ctx)
	if err != nil {
		return nil, err
	}
	return safety.ReadAll(ctx, data, func(v command.View) ([]xwidget.Option, error) {
		able, err := ableForRole(v, members, role, arrivals)
		return teamOptions(ref, able, role, org), err
	})
}

func ableForRole(v command.View, members []query.MemberRow, role core.TeamRole, ids []core.ID) ([]query.MemberRow, error) {
	avoided, err := safety.AvoidedMembers(v)
	if err != nil {
		return nil, err
	}
	tried := map[string]bool{} // the rule goes by the trust, so one arrival from each is enough
	for _, id := range ids {
		arrival, err := v.Arrival(id)
		if err != nil {
			return nil, err
		}
		members = slices.DeleteFunc(members, func(m query.MemberRow) bool { return slices.Contains(avoided[id], m.Person.ID) })
		if tried[arrival.Facts.Org] {
			continue
		}
		tried[arrival.Facts.Org] = true
		if members, err = acceptedForRole(v, members, arrivals.NameTeam{Arrival: id, Role: role}); err != nil {
			return nil, err
		}
	}
	return members, nil
}

func acceptedForRole(v command.View, members []query.MemberRow, trial arrivals.NameTeam) (kept []query.MemberRow, _ error) {
	for _, m := range members {
		trial.Person = m.Person.ID
		_, err := trial.Decide(v)
		if err == nil {
			kept = append(kept, m)
		} else if code := core.CodeOf(err); code != core.Invalid && code != core.Refused {
			return nil, err
		}
	}
	return kept, nil
}

// teamOptions returns who can be named for a role of an organisation's newcomer, its own people first. Values are ids.
func teamOptions(ref *assets.Reference, members []query.MemberRow, role core.TeamRole, org string) []xwidget.Option {
	var own, others []xwidget.Option
	for _, m := range slices.SortedFunc(slices.Values(members), func(x, y query.MemberRow) int { return strings.Compare(x.Name, y.Name) }) {
		p := m.Person
		o := xwidget.Option{Value: p.ID.String(), Label: m.Name}
		switch {
		case p.Roles == 0, m.AlwaysOn, role == core.TeamLead && !p.Roles.Has(core.RoleLead|core.RoleCoordinator):
		case p.Org == org:
			own = append(own, o)
		default:
			o.Note = assets.ShortOrgName(ref.OrganisationName(p.Org))
			others = append(others, o)
		}
	}
	return append(own, others...)
}
