package sqlite_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestAHostIsOnlyToldThatTheStayHasEnded(t *testing.T) {
	for _, shown := range []core.BookingState{core.StateEndedEarly, core.StateCancelled} {
		h, ctx := newPlacement(t, core.RoleHost), t.Context()
		second := h.join("Nina Next", "RXX", core.RoleHost)
		home := storetest.Do(t, second, rooms.AddHome{LodgerLimit: 1, Address: "9 Other Road"}).Began[0]
		loft, day := storetest.Do(t, second, storetest.Listing(func(c *rooms.ListRoom) { c.Facts.Home = home })).Began[0], core.DateOf(h.c.Time)
		storetest.Exchange(t, h.lead, second)
		if shown == core.StateCancelled {
			h.guest, day = storetest.AddArrival(t, h.lead, h.c, "RXX"), day+40
			h.booking = storetest.Do(t, h.lead, bookings.RequestBooking{Room: h.room, Arrivals: []core.ID{h.guest}, Dates: core.Range{From: day, To: day + 26}}).Began[0]
			h.share()
			storetest.Do(t, h.host, bookings.AcceptBooking{Booking: h.booking})
			h.share()
			storetest.Do(t, h.lead, bookings.ConfirmBooking{Booking: h.booking})
		}
		storetest.Do(t, h.lead, safety.StopPlacements{Subject: h.room})
		next := storetest.Do(t, h.lead, bookings.RequestBooking{Room: loft, Arrivals: []core.ID{h.guest}, Dates: core.Range{From: day, To: day + 26}}).Began[0]
		storetest.Exchange(t, h.lead, second)
		storetest.Do(t, second, bookings.AcceptBooking{Booking: next})
		storetest.Exchange(t, h.lead, second)
		storetest.Do(t, h.lead, bookings.MoveBooking{Booking: h.booking, To: next})
		h.share()

		expect.Equal(t, storetest.Must(h.lead.BookingDetail(ctx, h.booking)).State, core.StateMoved)
		page := storetest.Must(h.host.BookingDetail(ctx, h.booking))
		expect.Equal(t, []any{page.State, page.Fold.State, page.Fold.MovedTo}, []any{shown, shown, core.ID{}})
		for state, want := range map[core.BookingState]int{shown: 1, core.StateMoved: 0} {
			expect.Len(t, storetest.Must(h.host.Bookings(ctx, bookings.BookingFilter{States: []core.BookingState{state}})), want)
		}
		_, refusal := h.host.Do(ctx, bookings.CancelBooking{Booking: h.booking})
		said := strings.ToLower(fmt.Sprint(h.pages(h.host), page.Steps, refusal))
		expect.Equal(t, strings.Contains(said, "see_booking"), shown == core.StateCancelled, "only a lead announces a departure")
		expect.Equal(t, strings.Contains(said, "moved") || strings.Contains(said, "another room"), false, said)
		expect.Equal(t, slices.ContainsFunc(storetest.Must(h.host.Notices(ctx, h.booking)), func(n notice.Notice) bool {
			return n.Stage == notice.Cancelled
		}), shown == core.StateCancelled, "a host who still expects the guest gets the usual cancellation")
	}
}

func TestAHostGetsNoAreasOrLastSeenTimes(t *testing.T) {
	h := newPlacement(t, core.RoleHost|core.RoleGuardian) // who sees other totals
	for s, sees := range map[*sqlite.Store]bool{h.lead: true, h.host: false} {
		for _, f := range []nights.Filter{{By: nights.ByArea | nights.ByMonth}, {Area: "Guildford"}} {
			_, err := s.Nights(t.Context(), f)
			expect.Equal(t, err == nil, sees)
		}
		expect.Len(t, storetest.Must(s.Nights(t.Context(), nights.Filter{})), 1)
		for _, c := range storetest.Must(s.Computers(t.Context())) {
			expect.Equal(t, c.SeenHidden, !sees && !c.Here)
			expect.Equal(t, c.Here || c.Seen.IsZero() == c.SeenHidden, true)
		}
	}
}

func TestABookingCanEndAfterItsArrivalIsUndone(t *testing.T) {
	h := newPlacement(t, core.RoleHost)
	storetest.Do(t, h.lead, bookings.UndoArrival{Booking: h.booking})
	storetest.Do(t, h.lead, bookings.CancelBooking{Booking: h.booking})
	expect.Equal(t, storetest.Must(h.lead.BookingDetail(t.Context(), h.booking)).State, core.StateCancelled)
}
