// Package teamchoice lists the colleagues who can be given a role in the team of some arrivals.
package teamchoice

import (
	"context"
	"slices"

	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

// Data is the store.
type Data interface {
	safety.Source
	Members(ctx context.Context) ([]marketplace.MemberRow, error)
}

// Read returns the members whom [marketplace.NameTeam] accepts for all the arrivals, and whom none of those must avoid.
// The members at org come first. It fails if the user cannot change the team of one of the arrivals.
func Read(
	ctx context.Context, data Data, ref *assets.Reference, role marketplace.TeamRole, org string, arrivals ...marketplace.ID,
) ([]xwidget.Option, error) {
	members, err := data.Members(ctx)
	if err != nil {
		return nil, err
	}
	return safety.ReadAll(ctx, data, func(v marketplace.View) ([]xwidget.Option, error) {
		able, err := ableFor(v, members, role, arrivals)
		return standing.Candidates(ref, able, role, org), err
	})
}

func ableFor(v marketplace.View, members []marketplace.MemberRow, role marketplace.TeamRole, arrivals []marketplace.ID) ([]marketplace.MemberRow, error) {
	avoided, err := safety.AvoidedMembers(v)
	if err != nil {
		return nil, err
	}
	tried := map[string]bool{} // the rule goes by the trust, so one arrival from each is enough
	for _, id := range arrivals {
		arrival, err := v.Arrival(id)
		if err != nil {
			return nil, err
		}
		members = slices.DeleteFunc(members, func(m marketplace.MemberRow) bool { return slices.Contains(avoided[id], m.Person.ID) })
		if tried[arrival.Facts.Org] {
			continue
		}
		tried[arrival.Facts.Org] = true
		if members, err = accepted(v, members, marketplace.NameTeam{Arrival: id, Role: role}); err != nil {
			return nil, err
		}
	}
	return members, nil
}

func accepted(v marketplace.View, members []marketplace.MemberRow, trial marketplace.NameTeam) (kept []marketplace.MemberRow, _ error) {
	for _, m := range members {
		trial.Person = m.Person.ID
		_, err := trial.Decide(v)
		if err == nil {
			kept = append(kept, m)
		} else if code := marketplace.CodeOf(err); code != marketplace.Invalid && code != marketplace.Refused {
			return nil, err
		}
	}
	return kept, nil
}
