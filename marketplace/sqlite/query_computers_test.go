package sqlite_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

func TestComputersSayWhenTheyJoinedAndWereSeen(t *testing.T) {
	ctx := context.Background()
	s, c := found(t)
	c.now = c.now.Add(time.Hour)
	host := invite(t, s, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	even(t, s, host)
	if err := s.SaveAddresses(ctx, []sqlite.Address{{Device: oplog.DeviceID(host.Device()), AlwaysOn: true, At: c.now.Add(-2 * time.Hour)}}); err != nil {
		t.Fatal(err)
	}
	me, err := host.Me(ctx)
	if err != nil {
		t.Fatal(err)
	}
	rows, err := s.Computers(ctx)
	expect.NoError(t, err)
	expect.Len(t, rows, 2)
	expect.Equal(t, rows[0].Here, true)
	expect.Equal(t, rows[0].Device, s.Device())
	now := core.InstantOf(c.now)
	r := rows[1] // its newest entry is later than the meeting
	expect.Equal(t, r.Device, host.Device())
	expect.Equal(t, r.Person, me.Person)
	expect.Equal(t, r.AlwaysOn, true)
	expect.Equal(t, r.Here, false)
	expect.Equal(t, r.Revoked, false)
	expect.Equal(t, r.Joined, now)
	expect.Equal(t, r.Seen, now)
	for want, row := range map[string]query.ComputerRow{"This computer": rows[0], "Last connected 2 hours ago": rows[1], "Has not connected yet": {}} {
		if got := row.SeenAt(now + 7200); got != want {
			t.Errorf("it says %q, want %q", got, want)
		}
	}
	all, err := s.WrittenBefore(ctx, host.Device(), now+1)
	if err != nil || all == 0 {
		t.Fatalf("it wrote %d entries (%v)", all, err)
	}
	c.now = c.now.Add(time.Hour)
	do(t, host, rooms.AddHome{LodgerLimit: 1, Address: "2 Mill Lane, Guildford"})
	even(t, s, host)
	if n, err := s.WrittenBefore(ctx, host.Device(), now+1800); err != nil || n != all {
		t.Errorf("before the last hour it wrote %d entries, want %d (%v)", n, all, err)
	}
	if n, err := s.WrittenBefore(ctx, host.Device(), now-1800); err != nil || n != 0 {
		t.Errorf("before it joined it wrote %d entries (%v)", n, err)
	}
	do(t, s, members.RevokeDevice{Device: host.Device()})
	rows, err = s.Computers(ctx)
	expect.NoError(t, err)
	expect.Equal(t, rows[1].Revoked, true)
}

func TestAComputerCountsAsLostUntilItIsFound(t *testing.T) {
	ctx := context.Background()
	s, c := found(t)
	lost := invite(t, s, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	sold := invite(t, s, c, t.TempDir(), "Farah Khan", "RA2", core.RoleHost)
	even(t, s, lost)
	even(t, s, sold)
	do(t, s, members.RevokeDevice{Device: lost.Device(), Reason: core.ReasonLost})
	do(t, s, members.RevokeDevice{Device: sold.Device()})
	check := func(want core.DeviceID) (person core.ID) {
		t.Helper()
		rows, err := s.Computers(ctx)
		expect.NoError(t, err)
		expect.Len(t, rows, 3)
		for _, r := range rows {
			expect.Equal(t, r.Lost, r.Device == want)
			if r.Lost {
				person = r.Person
			}
		}
		return person
	}
	_, err := s.Invite(ctx, members.InvitePerson{Person: check(lost.Device()), Found: true})
	expect.NoError(t, err)
	check(core.DeviceID{})
}

func TestKeptRoomsAndTurns(t *testing.T) {
	ctx := context.Background()
	s, c := found(t)
	host := invite(t, s, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	even(t, s, host)
	room, other := live(t, host, c, 0), live(t, host, c, 1)
	live(t, s, c, 2)
	even(t, s, host)
	kept := func() int {
		t.Helper()
		rows, err := s.KeptRooms(ctx, host.Device())
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range rows {
			if r.Room != room && r.Room != other || r.Title != "Quiet double room" {
				t.Errorf("it keeps %+v", r)
			}
		}
		return len(rows)
	}
	if got := kept(); got != 2 {
		t.Errorf("it keeps %d rooms", got)
	}
	today := core.DateOf(c.now)
	booking := do(t, s, bookings.RequestBooking{Room: room, Arrivals: []core.ID{theArrival(t, s, c, "RA2")}, Dates: core.Range{From: today + 40, To: today + 50}}).Began[0]
	turns, err := s.Turns(ctx, []core.ID{booking, {9}})
	if err != nil || len(turns) != 1 || turns[booking].For != core.WaitsForHost {
		t.Errorf("it stands at %+v (%v)", turns, err)
	}
	do(t, s, bookings.AcceptBooking{Booking: booking, Via: core.ViaPhone})
	if turns, err = s.Turns(ctx, []core.ID{booking}); err != nil || turns[booking].Sentence(core.InstantOf(c.now)) != "Waiting for the host’s computer, which has not connected yet." {
		t.Errorf("then it stands at %+v (%v)", turns, err)
	}
	do(t, s, rooms.TakeKeeper{Room: room})
	if got := kept(); got != 1 {
		t.Errorf("after one was taken over it keeps %d rooms", got)
	}
	if turns, err = s.Turns(ctx, []core.ID{booking}); err != nil || turns[booking].For != core.WaitsForGuest {
		t.Errorf("at last it stands at %+v (%v)", turns, err)
	}
	node := invite(t, s, c, t.TempDir(), "The node", "RA2", core.RoleHost)
	carry(t, node, s)
	do(t, s, rooms.HandKeeper{Room: room, To: node.Device()})
	rows, err := s.KeptRooms(ctx, node.Device()) // it was given a calendar and has not heard of it
	expect.NoError(t, err)
	expect.Len(t, rows, 1)
	expect.Equal(t, rows[0].Room, room)
	if rows, err := s.KeptRooms(ctx, s.Device()); err != nil || slices.ContainsFunc(rows, func(r rooms.RoomRow) bool { return r.Room == room }) {
		t.Errorf("whoever gave it away still keeps it (%v)", err)
	}
}
