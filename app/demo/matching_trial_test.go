//go:build trials

package demo_test

import (
	"fmt"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func matching(t *testing.T, s *sqlite.Store) {
	ctx := t.Context()
	shown := func(answer any, err error) string {
		expect.NoError(t, err)
		return fmt.Sprint(answer)
	}
	pickups := shown(match.Read(ctx, s, match.Propose, match.Choice{Kind: core.OfferPickup}))
	expect.Contains(t, pickups, "Nobody is offering pickups from Gatwick on Sundays")
	expect.Contains(t, pickups, "Sharing the car with Emily Reyes and Gift Zulu")
	expect.Contains(t, shown(match.Read(ctx, s, match.Propose, match.Choice{Kind: core.OfferBuddy})), "Speaks Malayalam")
	expect.Contains(t, shown(match.Read(ctx, s, match.Colleagues, "")), "Mentor: Abigail Nkosi")

	searches, err := match.Read(ctx, s, match.Searches, nil)
	expect.NoError(t, err)
	states := map[string]bookings.CallState{}
	for _, search := range searches {
		states[search.Name] = search.State
	}
	expect.Len(t, searches, 3)
	expect.Equal(t, states["Rosalie Tan"], bookings.CallAsking)
	expect.Equal(t, states["Harpreet Sandhu"], bookings.CallRanOut)
	expect.Equal(t, states["Meera Krishnan"], bookings.CallAccepted)

	open, err := s.Pairings(ctx, volunteers.PairingFilter{Open: true, Limit: 100})
	expect.NoError(t, err)
	for what, is := range map[string]func(volunteers.PairingRow) bool{
		"a wish to move":       func(p volunteers.PairingRow) bool { return !p.WantsToMove.IsZero() },
		"the user as a driver": func(p volunteers.PairingRow) bool { return p.Volunteer == "Megan Ellis" && p.Destination != "" },
		"the user as a buddy": func(p volunteers.PairingRow) bool {
			return p.Volunteer == "Megan Ellis" && p.Week(core.DateOf(demoNow)) == 4
		},
	} {
		if !slices.ContainsFunc(open, is) {
			t.Errorf("no pairing shows %s", what)
		}
	}
}
