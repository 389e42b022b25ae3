//go:build trials

package demo_test

import (
	"fmt"
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/sqlite"
)

func rolesShare(t *testing.T, dir string) {
	ctx, stores := t.Context(), map[marketplace.Roles]*sqlite.Store{}
	for _, role := range []marketplace.Roles{
		marketplace.RoleHost, marketplace.RoleVolunteer, marketplace.RoleLead, marketplace.RoleCoordinator,
	} {
		stores[role] = open(t, setup.DemoFolder(dir, role), demoNow)
		me, err := stores[role].Me(ctx)
		expect.NoError(t, err)
		expect.Equal(t, me.Roles, role)
	}
	incidents(t, stores[marketplace.RoleCoordinator])
	leadHasWork(t, stores[marketplace.RoleLead])
	matches, err := stores[marketplace.RoleVolunteer].Pairings(ctx, marketplace.PairingFilter{Open: true})
	expect.NoError(t, err)
	expect.Len(t, matches, 2)

	host, lead := stores[marketplace.RoleHost], stores[marketplace.RoleLead]
	asked, err := host.Bookings(ctx, marketplace.BookingFilter{States: []marketplace.BookingState{marketplace.StateRequested}})
	expect.NoError(t, err)
	expect.Len(t, asked, 1)
	_, err = host.Do(ctx, marketplace.AcceptBooking{Booking: asked[0].Booking})
	expect.NoError(t, err)
	for _, store := range []*sqlite.Store{host, lead} {
		expect.NoError(t, setup.ShareDemo(ctx, store, sqlite.Options{Now: func() time.Time { return demoNow }}))
	}
	_, err = lead.Do(ctx, marketplace.ConfirmBooking{Booking: asked[0].Booking})
	expect.NoError(t, err)
}

func leadHasWork(t *testing.T, lead *sqlite.Store) {
	ctx := t.Context()
	buddies, err := match.Read(ctx, lead, match.Propose, match.Choice{Kind: marketplace.OfferBuddy})
	expect.NoError(t, err)
	expect.Len(t, buddies.Matched, 2)

	waiting, err := lead.Arrivals(ctx, marketplace.ArrivalFilter{Text: "Ancy Cherian", WithoutBed: true})
	expect.NoError(t, err)
	expect.Len(t, waiting, 1)
	hers, err := pack.Read(ctx, lead, waiting[0].Arrival, demoNow)
	expect.NoError(t, err)
	expect.Contains(t, fmt.Sprint(hers), "international.team@example.org")
	expect.Contains(t, fmt.Sprint(hers), "Moira Fenwick")
}
