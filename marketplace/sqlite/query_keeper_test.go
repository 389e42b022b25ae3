package sqlite_test

import (
	"context"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/oplog"
)

func TestWhereARequestStands(t *testing.T) {
	s, c := storetest.Found(t)
	ctx := context.Background()
	host := storetest.Invite(t, s, c, t.TempDir(), "Siân Rees", "RXX", core.RoleHost)
	storetest.Exchange(t, s, host)
	home := storetest.Do(t, host, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford"}).Began[0]
	today := core.DateOf(c.Time)
	room := storetest.Do(t, host, rooms.ListRoom{
		Facts: core.RoomFacts{
			Home: home, Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Bed: core.BedDouble,
			Bathroom: core.BathroomShared, Shared: core.SharedYes, Guests: 1, Guards: core.Furnished,
		},
		Words: rooms.RoomWords{Title: "Quiet double room"}, Week: 11000, Live: true,
		Safety: rooms.RoomSafety{VouchedBy: "Ann", NoGas: true, SmokeAlarm: today, COAlarm: today, Electrical: today},
	}).Began[0]
	storetest.Exchange(t, s, host)
	arrival := storetest.Do(t, s, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(c.Time.AddDate(0, 0, 35)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"},
	}).Began[0]
	booking := storetest.Do(t, s, bookings.RequestBooking{Room: room, Arrivals: []core.ID{arrival}, Dates: core.Range{From: today + 35, To: today + 63}}).Began[0]
	at := func(s *sqlite.Store) bookings.Turn {
		t.Helper()
		d, err := s.BookingDetail(ctx, booking)
		if err != nil {
			t.Fatal(err)
		}
		return d.Turn
	}
	c.Time = c.Time.Add(3 * time.Hour)
	now := core.InstantOf(c.Time)
	if got, want := at(s).Sentence(now), "Waiting for Siân Rees to answer."; got != want {
		t.Errorf("it says %q", got)
	}
	if err := s.SaveAddresses(ctx, []sqlite.Address{
		{Device: oplog.DeviceID(host.Device()), At: c.Time.Add(-2 * time.Hour)},
		{Device: oplog.DeviceID(host.Device()), Address: "10.0.0.1:7946", At: c.Time.Add(-24 * time.Hour)},
		{Device: oplog.DeviceID(s.Device()), At: c.Time},
	}); err != nil {
		t.Fatal(err)
	}
	if got, want := at(s).Sentence(now), "Waiting for Siân Rees to answer. Their computer was last connected 2 hours ago."; got != want {
		t.Errorf("it says %q", got)
	}
	storetest.Do(t, s, bookings.AcceptBooking{Booking: booking, Via: core.ViaPhone})
	if got, want := at(s).Sentence(now), "Waiting for the host’s computer, last connected 2 hours ago."; got != want {
		t.Errorf("it says %q", got)
	}
	storetest.Exchange(t, s, host)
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

func TestAGuestsPageSaysHowToReachTheComputerWithTheCalendar(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Clock.SetDay(p.Dates.From - 3)
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
	booking := p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates})
	storetest.Do(t, p.Founder, bookings.AcceptBooking{Booking: booking, Via: core.ViaPhone}) // while the host's computer is off
	storetest.Exchange(t, p.Founder, p.Lead)
	expect.Contains(t, textIn(p.Page(p.Lead).Tasks), "Ask Siân Rees to open Settle.")

	held := map[oplog.DeviceID][]oplog.Held{oplog.DeviceID(p.Founder.Device()): nil}
	expect.NoError(t, p.Lead.NoteReceipts(t.Context(), computer.ByHand, p.Clock.Time, held))
	expect.Contains(t, textIn(p.Page(p.Lead).Tasks), "Send Siân Rees a transfer file")
}
