package demo_test

import (
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/internal/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

func rolesShare(t *testing.T, dir string) {
	ctx, stores := t.Context(), map[marketplace.Roles]*sqlite.Store{}
	for _, role := range []marketplace.Roles{marketplace.RoleHost, marketplace.RoleVolunteer, marketplace.RoleLead} {
		stores[role] = open(t, setup.DemoFolder(dir, role), demoNow)
		me, err := stores[role].Me(ctx)
		expect.NoError(t, err)
		expect.Equal(t, me.Roles&^marketplace.RoleVolunteer, role&^marketplace.RoleVolunteer)
	}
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
