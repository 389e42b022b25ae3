//go:build trials

package app

import (
	"os"
	"strings"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/firstrun"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

func TestEveryControlOnEveryScreenHasALabel(t *testing.T) {
	d, ctx := newDesktop(t), t.Context()
	invitation, _ := d.inviteByFile()
	first := d.emptyFolder()
	for _, button := range []string{"Join with an invitation", "Set up a new system", "Restore a backup"} {
		first.Open()
		d.wantLabels("the start page")
		d.press(button)
		d.wantLabels(button)
	}
	d.receive(invitation)
	d.wantLabels("the invitation")
	d.show(opened{}, marketplace.Errorf(marketplace.Locked, "Locked."))
	d.wantLabels("the locked page")
	firstrun.NewWaiting(d.window, d.work, firstrun.Invitation{}, first)
	d.wantLabels("joining")

	d.putDemo()
	first.Open()
	d.wantLabels("the demo")
	ids := strings.NewReplacer(
		"{room}", firstOf[marketplace.RoomRow](t)(d.store.Rooms(ctx, marketplace.RoomFilter{})).Room.String(),
		"{booking}", firstOf[marketplace.BookingRow](t)(d.store.Bookings(ctx, marketplace.BookingFilter{})).Booking.String(),
		"{arrival}", firstOf[marketplace.ArrivalRow](t)(d.store.Arrivals(ctx, marketplace.ArrivalFilter{})).Arrival.String(),
		"{incident}", firstOf[safety.Incident](t)(safety.ReadAll(ctx, d.store, safety.Incidents)).ID.String(),
		"{offer}", firstOf[marketplace.OfferRow](t)(d.store.Offers(ctx, marketplace.OfferFilter{})).Offer.String())
	screens, err := os.ReadFile("../scripts/screens.txt")
	expect.NoError(t, err)
	unvisited := d.screens()
	for line := range strings.Lines(string(screens) + "\ncompare demo compare") {
		columns := strings.Fields(line)
		if len(columns) < 3 || columns[0] == "#" || columns[2] == "-" {
			continue
		}
		route, err := ui.ParseRoute(ids.Replace(columns[2]))
		expect.NoError(t, err)
		d.shell.Go(route)
		d.wantLabels(columns[0])
		delete(unvisited, route.Page)
	}
	for page := range unvisited {
		t.Errorf("%s is not in scripts/screens.txt", page)
	}
}
