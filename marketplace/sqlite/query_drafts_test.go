package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
)

// TestAHostSeesNoUnsentDrafts has a lead draft a request for a room whose host sits at another computer.
func TestAHostSeesNoUnsentDrafts(t *testing.T) {
	s, c := found(t)
	host := invite(t, s, c, t.TempDir(), "Siân Rees", "RXX", core.RoleHost)
	even(t, s, host)
	r := lodging(t, host)
	even(t, s, host)
	guest := do(t, s, nurse(date(2026, 12, 7), "Zara", "Nwosu")).Began[0]
	dates := core.Range{From: date(2026, 12, 7), To: date(2027, 1, 4)}
	draft := do(t, s, bookings.DraftBooking{Room: r, Arrivals: []core.ID{guest}, Dates: dates}).Began[0]
	even(t, s, host)
	sees := func(s query.Queries) (listed, counted, open int) {
		for _, f := range []bookings.BookingFilter{{}, {Mine: true}, {Room: r}, {States: []core.BookingState{core.StateDraft}}, {Sort: "guest"}} {
			listed += len(must[[]bookings.BookingRow](t)(s.Bookings(ctx, f)))
			counted += must[int](t)(s.CountBookings(ctx, f))
		}
		rows := must[[]rooms.RoomRow](t)(s.Rooms(ctx, rooms.RoomFilter{}))
		return listed, counted, rows[0].Open
	}
	if listed, counted, open := sees(host); listed != 0 || counted != 0 || open != 0 {
		t.Errorf("the host sees the draft: %d listed, %d counted, %d open", listed, counted, open)
	}
	if listed, counted, _ := sees(s); listed != 5 || counted != 5 {
		t.Errorf("the lead does not see it everywhere: %d listed, %d counted", listed, counted)
	}
	if d := must[rooms.RoomDetail](t)(host.RoomDetail(ctx, r)); len(d.Busy) != 0 {
		t.Errorf("the calendar shows it: %+v", d.Busy)
	}
	expect.Len(t, must[query.Today](t)(host.Today(ctx)).Tasks, 0) // the host is not asked
	if _, err := host.BookingDetail(ctx, draft); core.CodeOf(err) != core.NotFound {
		t.Errorf("the host opens it: %v", err)
	}
	do(t, s, bookings.RequestBooking{Booking: draft})
	even(t, s, host)
	if listed, _, open := sees(host); listed != 4 || open != 1 {
		t.Errorf("once it is sent the host sees %d and %d open", listed, open)
	}
}
