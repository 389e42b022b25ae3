package today_test

import (
	"testing"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestAReopenedBookingWaitsForTheHostsComputer(t *testing.T) {
	var id core.ID
	start := func(h *home) {
		id = h.book()
		h.w.AdvanceTo(fortnight.From + 2)
		h.ruth.Do(bookings.MarkArrived{Booking: id, On: fortnight.From})
		h.ruth.Do(bookings.MarkLeft{Booking: id})
		h.sam.Offline()
		h.ruth.Do(bookings.UndoDeparture{Booking: id})
		h.row.State = core.StateEndedEarly
	}
	checkHome(t, start, homeCases{
		{"the gap", func(h *home) { h.listGap(core.GapBed, command.CauseLeft).About = id }, "are not held yet … waiting to reopen"},
		{"the news", func(h *home) {
			b := h.listBooking(core.StateEndedEarly)
			b.ID, b.NewsAt = id, h.w.Instant()
		}, "has not been reopened"},
	})
}

func TestALeadIsOfferedTheQuickestRepair(t *testing.T) {
	checkHome(t, asIs, homeCases{
		{"the same driver", func(h *home) {
			h.listGap(core.GapPickup, command.CauseMoved).About = h.ruth.Ask(h.sam.Offer(), h.ada)
			h.w.Arrival(h.ada).Facts.At = at(36, 6)
		}, "Check that the driver can still come … [Ask the driver again]"},
		{"taking over a booking", func(h *home) {
			h.arrival.Booking, h.Moved, h.reader = h.book(), []core.ID{h.ada}, h.w.Join("Nia", "RTP", core.RoleLead)
			h.w.Join("Cora", "RXX", core.RoleCoordinator|core.RoleLead).Do(arrivals.MoveArrival{Arrival: h.ada, Org: "RTP"})
			h.w.AdvanceTo(fortnight.From + 2)
			h.sam.Do(bookings.MarkArrived{Booking: h.arrival.Booking, On: fortnight.From})
		}, "take over the booking"},
	})
}
