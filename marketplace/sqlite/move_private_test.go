package sqlite_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

func TestAHostIsOnlyToldThatTheStayHasEnded(t *testing.T) {
	for _, shown := range []m.BookingState{m.StateEndedEarly, m.StateCancelled} {
		h, ctx := newPlacement(t, m.RoleHost), t.Context()
		second := h.join("Nina Next", "RXX", m.RoleHost)
		home := do(t, second, m.AddHome{LodgerLimit: 1, Address: "9 Other Road"}).Began[0]
		loft, day := do(t, second, room(func(c *m.ListRoom) { c.Facts.Home = home })).Began[0], m.DateOf(h.c.now)
		even(t, h.lead, second)
		if shown == m.StateCancelled {
			h.guest, day = arrival(t, h.lead, h.c, "RXX"), day+40
			h.booking = do(t, h.lead, m.RequestBooking{Room: h.room, Arrivals: []m.ID{h.guest}, Dates: m.Range{From: day, To: day + 26}}).Began[0]
			h.share()
			do(t, h.host, m.AcceptBooking{Booking: h.booking})
			h.share()
			do(t, h.lead, m.ConfirmBooking{Booking: h.booking})
		}
		do(t, h.lead, safety.StopPlacements{Subject: h.room})
		next := do(t, h.lead, m.RequestBooking{Room: loft, Arrivals: []m.ID{h.guest}, Dates: m.Range{From: day, To: day + 26}}).Began[0]
		even(t, h.lead, second)
		do(t, second, m.AcceptBooking{Booking: next})
		even(t, h.lead, second)
		do(t, h.lead, m.MoveBooking{Booking: h.booking, To: next})
		h.share()

		expect.Equal(t, sure(h.lead.BookingDetail(ctx, h.booking)).State, m.StateMoved)
		page := sure(h.host.BookingDetail(ctx, h.booking))
		expect.Equal(t, []any{page.State, page.Fold.State, page.Fold.MovedTo}, []any{shown, shown, m.ID{}})
		for state, want := range map[m.BookingState]int{shown: 1, m.StateMoved: 0} {
			expect.Len(t, sure(h.host.Bookings(ctx, m.BookingFilter{States: []m.BookingState{state}})), want)
		}
		_, refusal := h.host.Do(ctx, m.CancelBooking{Booking: h.booking})
		said := strings.ToLower(fmt.Sprint(h.pages(h.host), page.Steps, refusal))
		expect.Equal(t, strings.Contains(said, "see_booking"), shown == m.StateCancelled, "only a lead announces a departure")
		expect.Equal(t, strings.Contains(said, "moved") || strings.Contains(said, "another room"), false, said)
		expect.Equal(t, slices.ContainsFunc(sure(h.host.Notices(ctx, h.booking)), func(n notice.Notice) bool {
			return n.Stage == notice.Cancelled
		}), shown == m.StateCancelled, "a host who still expects the guest gets the usual cancellation")
	}
}

func TestAHostGetsNoAreasOrLastSeenTimes(t *testing.T) {
	h := newPlacement(t, m.RoleHost|m.RoleVolunteer)
	for s, sees := range map[*sqlite.Store]bool{h.lead: true, h.host: false} {
		for _, f := range []m.NightsFilter{{By: m.ByArea | m.ByMonth}, {Area: "Guildford"}} {
			_, err := s.Nights(t.Context(), f)
			expect.Equal(t, err == nil, sees)
		}
		expect.Len(t, sure(s.Nights(t.Context(), m.NightsFilter{})), 1)
		for _, c := range sure(s.Computers(t.Context())) {
			expect.Equal(t, c.SeenHidden, !sees && !c.Here)
			expect.Equal(t, c.Here || c.Seen.IsZero() == c.SeenHidden, true)
		}
	}
}

func TestABookingCanEndAfterItsArrivalIsUndone(t *testing.T) {
	h := newPlacement(t, m.RoleHost)
	do(t, h.lead, m.UndoArrival{Booking: h.booking})
	do(t, h.lead, m.CancelBooking{Booking: h.booking})
	expect.Equal(t, sure(h.lead.BookingDetail(t.Context(), h.booking)).State, m.StateCancelled)
}
