package standing

import (
	"context"
	"slices"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/safety"
)

// Data is what [Read] reads.
type Data interface {
	safety.Source
	Members(ctx context.Context) ([]query.MemberRow, error)
}

// Read returns the members whom [arrivals.NameTeam] accepts for all the arrivals, and whom none of those must avoid.
// The members at org come first. It fails if the user cannot change the team of one of the arrivals.
func Read(
	ctx context.Context, data Data, ref *assets.Reference, role core.TeamRole, org string, arrivals ...core.ID,
) ([]xwidget.Option, error) {
	members, err := data.Members(ctx)
	if err != nil {
		return nil, err
	}
	return safety.ReadAll(ctx, data, func(v command.View) ([]xwidget.Option, error) {
		able, err := ableFor(v, members, role, arrivals)
		return Candidates(ref, able, role, org), err
	})
}

func ableFor(v command.View, members []query.MemberRow, role core.TeamRole, theArrivals []core.ID) ([]query.MemberRow, error) {
	avoided, err := safety.AvoidedMembers(v)
	if err != nil {
		return nil, err
	}
	tried := map[string]bool{} // the rule goes by the trust, so one arrival from each is enough
	for _, id := range theArrivals {
		arrival, err := v.Arrival(id)
		if err != nil {
			return nil, err
		}
		members = slices.DeleteFunc(members, func(m query.MemberRow) bool { return slices.Contains(avoided[id], m.Person.ID) })
		if tried[arrival.Facts.Org] {
			continue
		}
		tried[arrival.Facts.Org] = true
		if members, err = teamchoiceAccepted(v, members, arrivals.NameTeam{Arrival: id, Role: role}); err != nil {
			return nil, err
		}
	}
	return members, nil
}

func teamchoiceAccepted(v command.View, members []query.MemberRow, trial arrivals.NameTeam) (kept []query.MemberRow, _ error) {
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
