package sqlite_test

import (
	"context"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

func TestWhereARequestStands(t *testing.T) {
	s, c := found(t)
	ctx := context.Background()
	host := invite(t, s, c, t.TempDir(), "Siân Rees", "RXX", core.RoleHost)
	even(t, s, host)
	home := do(t, host, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford"}).Began[0]
	today := core.DateOf(c.now)
	room := do(t, host, rooms.ListRoom{
		Facts: core.RoomFacts{
			Home: home, Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Bed: core.BedDouble,
			Bathroom: core.BathroomShared, Shared: core.SharedYes, Guests: 1, Guards: core.Furnished,
		},
		Words: rooms.RoomWords{Title: "Quiet double room"}, Week: 11000, Live: true,
		Safety: rooms.RoomSafety{VouchedBy: "Ann", NoGas: true, SmokeAlarm: today, COAlarm: today, Electrical: today},
	}).Began[0]
	even(t, s, host)
	arrival := do(t, s, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(c.now.AddDate(0, 0, 35)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"},
	}).Began[0]
	booking := do(t, s, bookings.RequestBooking{Room: room, Arrivals: []core.ID{arrival}, Dates: core.Range{From: today + 35, To: today + 63}}).Began[0]
	at := func(s *sqlite.Store) bookings.Turn {
		t.Helper()
		d, err := s.BookingDetail(ctx, booking)
		if err != nil {
			t.Fatal(err)
		}
		return d.Turn
	}
	c.now = c.now.Add(3 * time.Hour)
	now := core.InstantOf(c.now)
	if got, want := at(s).Sentence(now), "Waiting for Siân Rees to answer."; got != want {
		t.Errorf("it says %q", got)
	}
	if err := s.SaveAddresses(ctx, []sqlite.Address{
		{Device: oplog.DeviceID(host.Device()), At: c.now.Add(-2 * time.Hour)},
		{Device: oplog.DeviceID(host.Device()), Address: "10.0.0.1:7946", At: c.now.Add(-24 * time.Hour)},
		{Device: oplog.DeviceID(s.Device()), At: c.now},
	}); err != nil {
		t.Fatal(err)
	}
	if got, want := at(s).Sentence(now), "Waiting for Siân Rees to answer. Their computer was last connected 2 hours ago."; got != want {
		t.Errorf("it says %q", got)
	}
	do(t, s, bookings.AcceptBooking{Booking: booking, Via: core.ViaPhone})
	if got, want := at(s).Sentence(now), "Waiting for the host’s computer, last connected 2 hours ago."; got != want {
		t.Errorf("it says %q", got)
	}
	even(t, s, host)
	got := at(host)
	expect.Equal(t, got.For, core.WaitsForGuest)
	expect.Equal(t, got.Keeper.Here, true)
	expect.Equal(t, got.HostHere, true)
	d, err := s.RoomDetail(ctx, room)
	expect.NoError(t, err)
	expect.Equal(t, d.KeptBy.Label(), "the host’s computer")
	expect.Equal(t, d.KeptBy.Seen, now)
	expect.Equal(t, d.KeptBy.Person, "Siân Rees")
}
