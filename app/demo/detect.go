package demo

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// Made reports whether Build made the system, in this version or an earlier one. Anyone can give a practice system the
// demo's name, so it also looks for the demo's first cap, which stays in the history.
func Made(ctx context.Context, s *sqlite.Store, me command.Me) (bool, error) {
	if !me.Rehearsal || me.System != demoSystem {
		return false, nil
	}
	caps, err := s.CapPolicies(ctx)
	if err != nil || len(caps) == 0 {
		return false, err
	}
	first := slices.MinFunc(caps, func(a, b rooms.CapPolicy) int { return a.At.Time().Compare(b.At.Time()) })
	return first.Percent == demoCap, nil
}
