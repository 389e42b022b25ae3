package sqlite_test

import (
	"context"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// TestRoomOfAHostWhoWasLetInWrongly is kept with its guest on every computer, though nobody can say any more whose it is.
func TestRoomOfAHostWhoWasLetInWrongly(t *testing.T) {
	ctx := context.Background()
	founder, c := found(t)
	reg := invite(t, founder, c, t.TempDir(), "Reg Marsh", "RA2", core.RoleRegistrar)
	even(t, founder, reg)
	host := invite(t, reg, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	even(t, reg, host)
	room := live(t, host, c, 0)
	even(t, reg, host)
	even(t, founder, reg)
	today := core.DateOf(c.now)
	id := do(t, founder, bookings.RequestBooking{
		Room: room, Arrivals: []core.ID{theArrival(t, founder, c, "RA2")}, Dates: core.Range{From: today + 40, To: today + 50},
	}).Began[0]
	even(t, founder, host)
	do(t, host, bookings.AcceptBooking{Booking: id})
	even(t, founder, host)
	do(t, founder, bookings.ConfirmBooking{Booking: id})
	last := uint64(1)
	do(t, founder, members.RevokeDevice{Device: reg.Device(), Reason: core.ReasonLost, LastGood: &last})
	even(t, founder, host)
	expect.Equal(t, digest(t, host), digest(t, founder))
	expect.Equal(t, sure(founder.RoomDetail(ctx, room)).State, core.RoomSuspended)
	expect.Equal(t, sure(founder.BookingDetail(ctx, id)).State, core.StateConfirmed)
	expect.Len(t, sure(founder.Bookings(ctx, bookings.BookingFilter{})), 1)
	for name, s := range map[string]*sqlite.Store{"founder": founder, "host": host} {
		if report, err := s.Verify(ctx, nil); err != nil || len(report.Problems) > 0 {
			t.Errorf("at the %s: %v %v", name, err, report.Problems)
		}
	}
	do(t, founder, rooms.TakeKeeper{Room: room})
	do(t, founder, bookings.CancelBooking{Booking: id, Reason: core.ReasonSafety})
	even(t, founder, host)
}
