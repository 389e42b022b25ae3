//go:build trials

package demo_test

import (
	"fmt"
	"testing"
	"time"

	"settle.example/settle/app/demo"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func rolesShare(t *testing.T, dir string) {
	ctx, stores := t.Context(), map[core.Roles]*sqlite.Store{}
	for _, role := range []core.Roles{
		core.RoleHost, core.RoleVolunteer, core.RoleLead, core.RoleCoordinator,
	} {
		stores[role] = open(t, demo.Folder(dir, role), demoNow)
		me, err := stores[role].Me(ctx)
		expect.NoError(t, err)
		expect.Equal(t, me.Roles, role)
	}
	incidents(t, stores[core.RoleCoordinator])
	leadHasWork(t, stores[core.RoleLead])
	matches, err := stores[core.RoleVolunteer].Pairings(ctx, volunteers.PairingFilter{Open: true})
	expect.NoError(t, err)
	expect.Len(t, matches, 2)

	host, lead := stores[core.RoleHost], stores[core.RoleLead]
	asked, err := host.Bookings(ctx, bookings.BookingFilter{States: []core.BookingState{core.StateRequested}})
	expect.NoError(t, err)
	expect.Len(t, asked, 1)
	_, err = host.Do(ctx, bookings.AcceptBooking{Booking: asked[0].Booking})
	expect.NoError(t, err)
	for _, store := range []*sqlite.Store{host, lead} {
		expect.NoError(t, demo.Share(ctx, store, sqlite.Options{Now: func() time.Time { return demoNow }}))
	}
	_, err = lead.Do(ctx, bookings.ConfirmBooking{Booking: asked[0].Booking})
	expect.NoError(t, err)
}

func leadHasWork(t *testing.T, lead *sqlite.Store) {
	ctx := t.Context()
	buddies, err := match.Read(ctx, lead, match.Propose, match.Choice{Kind: core.OfferBuddy})
	expect.NoError(t, err)
	expect.Len(t, buddies.Matched, 2)

	waiting, err := lead.Arrivals(ctx, guests.ArrivalFilter{Text: "Ancy Cherian", WithoutBed: true})
	expect.NoError(t, err)
	expect.Len(t, waiting, 1)
	hers, err := pack.Read(ctx, lead, waiting[0].Arrival, demoNow)
	expect.NoError(t, err)
	expect.Contains(t, fmt.Sprint(hers), "international.team@example.org")
	expect.Contains(t, fmt.Sprint(hers), "Moira Fenwick")
}
