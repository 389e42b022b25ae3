package rooms_test

import (
	"context"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// TestEveryStoreKeepsTheRoomOfAHostWhoWasLetInWrongly is kept with its guest on every computer, though nobody can say any more whose it is.
func TestEveryStoreKeepsTheRoomOfAHostWhoWasLetInWrongly(t *testing.T) {
	ctx := context.Background()
	founder, c := storetest.Found(t)
	reg := storetest.Invite(t, founder, c, t.TempDir(), "Reg Marsh", "RA2", core.RoleRegistrar)
	storetest.Exchange(t, founder, reg)
	host := storetest.Invite(t, reg, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	storetest.Exchange(t, reg, host)
	room := storetest.AddRoom(t, host, c, 0)
	storetest.Exchange(t, reg, host)
	storetest.Exchange(t, founder, reg)
	today := core.DateOf(c.Time)
	id := storetest.Do(t, founder, bookings.RequestBooking{
		Room: room, Arrivals: []core.ID{storetest.AddArrival(t, founder, c, "RA2")}, Dates: core.Range{From: today + 40, To: today + 50},
	}).Began[0]
	storetest.Exchange(t, founder, host)
	storetest.Do(t, host, bookings.AcceptBooking{Booking: id})
	storetest.Exchange(t, founder, host)
	storetest.Do(t, founder, bookings.ConfirmBooking{Booking: id})
	last := uint64(1)
	storetest.Do(t, founder, members.RevokeDevice{Device: reg.Device(), Reason: core.ReasonLost, LastGood: &last})
	storetest.Exchange(t, founder, host)
	expect.Equal(t, storetest.Digest(t, host), storetest.Digest(t, founder))
	expect.Equal(t, storetest.Must(founder.RoomDetail(ctx, room)).State, core.RoomSuspended)
	expect.Equal(t, storetest.Must(founder.BookingDetail(ctx, id)).State, core.StateConfirmed)
	expect.Len(t, storetest.Must(founder.Bookings(ctx, bookings.BookingFilter{})), 1)
	for name, s := range map[string]*sqlite.Store{"founder": founder, "host": host} {
		if report, err := s.Verify(ctx, nil); err != nil || len(report.Problems) > 0 {
			t.Errorf("at the %s: %v %v", name, err, report.Problems)
		}
	}
	storetest.Do(t, founder, rooms.TakeKeeper{Room: room})
	storetest.Do(t, founder, bookings.CancelBooking{Booking: id, Reason: core.ReasonSafety})
	storetest.Exchange(t, founder, host)
}

// TestLostKeeperTurnsUpAgain takes a calendar over, gives its nights to another, and hears then what the lost computer
// had promised: both sides see the conflict, and what else is free.
func TestLostKeeperTurnsUpAgain(t *testing.T) {
	ctx := context.Background()
	founder, c := storetest.Found(t)
	host := storetest.Invite(t, founder, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	storetest.Exchange(t, founder, host)
	room, near := storetest.AddRoom(t, host, c, 0), storetest.AddRoom(t, host, c, 1)
	storetest.AddRoom(t, host, c, 40)
	storetest.Exchange(t, founder, host)
	today := core.DateOf(c.Time)
	dates := core.Range{From: today + 40, To: today + 50}
	first := storetest.Do(t, founder, bookings.RequestBooking{Room: room, Arrivals: []core.ID{storetest.AddArrival(t, founder, c, "RA2")}, Dates: dates}).Began[0]
	second := storetest.Do(t, founder, bookings.RequestBooking{Room: room, Arrivals: []core.ID{storetest.AddArrival(t, founder, c, "RA2")}, Dates: dates}).Began[0]
	storetest.Exchange(t, founder, host)
	storetest.Do(t, host, bookings.AcceptBooking{Booking: first})
	storetest.Do(t, founder, rooms.TakeKeeper{Room: room})
	storetest.Do(t, founder, bookings.AcceptBooking{Booking: second})
	storetest.Exchange(t, founder, host)
	for name, s := range map[string]*sqlite.Store{"founder": founder, "host": host} {
		lost, err := s.BookingDetail(ctx, first)
		if err != nil || lost.State != core.StateConflict {
			t.Errorf("at the %s the lost promise is %v (%v)", name, lost.State, err)
		}
		if kept, err := s.BookingDetail(ctx, second); err != nil || kept.State != core.StateAccepted {
			t.Errorf("at the %s the other is %v (%v)", name, kept.State, err)
		}
		others, err := s.Alternatives(ctx, first)
		expect.NoError(t, err, name)
		expect.Len(t, others, 2, name)
		expect.Equal(t, others[0].Room, near, name)
	}
	if _, err := host.Do(ctx, bookings.AcceptBooking{Booking: first}); err == nil {
		t.Error("a booking in conflict was accepted again")
	}
}
