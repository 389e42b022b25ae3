package bookings_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookings"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestAConflictStandsOverTheListWithTheBestOtherRoom(t *testing.T) {
	f := market()
	f.others = []marketplace.RoomHit{{Room: id(51), Title: "Garden room", Outcode: "GU2", Week: 9900, DistanceKM: 1}}
	d, s := open(t, f, asList)
	uitest.Wants(t, d.Page(), "Double booking: Maria Santos, Quiet double room near the hospital", "Jane Mercer confirmed the booking in time", "The closest match is “Garden room” in GU2, at £99.00 a week.")
	uitest.Lacks(t, d.Page(), "shown below")
	uitest.Press(t, d, "Request that room")
	c, ok := d.Done[0].(marketplace.RequestBooking)
	expect.Equal(t, ok, true)
	expect.Equal(t, c.Room, id(51))
	expect.Equal(t, c.Instead, id(8))
	uitest.Press(t, d, "View booking")
	if d.Routes[0] != ui.ToID(ui.PageBooking, id(8)) {
		t.Errorf("went to %v", d.Routes)
	}

	f.rows = append(f.rows, row(90, "Second Guest", "Loft room", marketplace.StateConflict, 30, 28, nil))
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Wants(t, d.Page(), "1 more double booking is shown below.")
	f.rows = f.rows[:1]
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Lacks(t, d.Page(), "Double booking:")

	host := uitest.New(t)
	host.Person.Roles = marketplace.RoleHost
	lost := market()
	lost.others = f.others
	for i := range lost.rows {
		lost.rows[i].Side, lost.rows[i].GuestOrg = marketplace.SideHost, "RTP"
	}
	host.Put(bookings.New(host, lost, ui.To(ui.PageBookings)))
	uitest.Wants(t, host.Page(), "Double booking:")
	uitest.Lacks(t, host.Page(), "Request that room")
	lost.lost = marketplace.Errorf(marketplace.NotFound, "Booking not found (yet).")
	host.Put(bookings.New(host, lost, ui.To(ui.PageBookings)))
	uitest.Lacks(t, host.Page(), "Double booking:", "could not be loaded")
}

func TestBookingsSayWhichComputerTheyWaitFor(t *testing.T) {
	f := market()
	seen := marketplace.InstantOf(now) - 7200
	f.turns = map[marketplace.ID]marketplace.Turn{}
	for _, r := range f.rows {
		if r.State == marketplace.StateRequested {
			f.turns[r.Booking] = marketplace.Turn{For: marketplace.WaitsForKeeper, Keeper: marketplace.KeeperRow{Hosts: true, Seen: seen}}
		}
	}
	d, _ := open(t, f, asList)
	uitest.Wants(t, d.Page(), "Waiting for the host’s computer")
}
