package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

func TestARoomThatNoLongerFits(t *testing.T) {
	checkHome(t, func(h *home) { h.listGap(core.GapMisfit, command.CauseNone).About = h.book() }, homeCases{
		{"her partner is coming", func(h *home) {
			h.needs(core.NeedCouple)
		}, "is too small … sleeps 1, but 2 people … never these needs"},
		{"she cannot use stairs", func(h *home) { h.needs(core.NeedStepFree) }, "does not cover these needs … never too small"},
	})
}

func (h *home) needs(needs core.Needs) {
	facts := h.w.Arrival(h.ada).Facts
	facts.Needs, h.arrival.Needs = needs, needs
	h.ruth.Do(arrivals.ChangeArrival{Arrival: h.ada, Facts: facts})
}

func TestAHostWhoAnswersInPersonIsAskedAboutALeadsAcceptance(t *testing.T) {
	start := func(h *home) {
		id := h.ruth.Request(h.sam.Room(), h.ada, fortnight)
		h.maya.Offline()
		h.maya.Do(bookings.AcceptBooking{Booking: id, Via: core.ViaPhone})
		h.reader, h.listBooking(core.StateAccepted).ID = h.sam, id
	}
	checkHome(t, start, homeCases{
		{"leads may answer", func(h *home) { h.maya.Online() }, nothing},
		{"they may not", func(h *home) {
			h.sam.Do(amend.SetContact{LeadsAnswer: core.SwitchOff})
			h.maya.Online()
		}, "Maya accepted this request for you … [Accept and share address]"},
	})
}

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

func TestTheOverviewDoesNotCountOnAStoppedDriver(t *testing.T) {
	h := newHome(t)
	h.listJourney(h.ada, 5)
	h.listJourney(otherID, 6)
	h.Safety.Displaced = []safety.Displaced{{Guests: []core.ID{h.ada}, Offer: h.w.Offer(h.sam.Offer())}}
	people := today.Overview(h, &h.Rows, today.OverviewFilter{})
	expect.Equal(t, people[0].Ready[arrivals.WantPickup].State, arrivals.ProvisionToCheck)
	expect.NotEqual(t, people[0].Ready[arrivals.WantBed].State, arrivals.ProvisionToCheck)
	expect.NotEqual(t, people[1].Ready[arrivals.WantPickup].State, arrivals.ProvisionToCheck)
}

func TestTheLineAboutBeds(t *testing.T) {
	line := func(h *home) string {
		l := today.AgendaOf(h, &h.Rows, today.Query{Summary: true}).Lines[0]
		return l.Title + "[" + l.Button + "]"
	}
	checkText(t, line, gap(core.GapBed, command.CauseCancelled), homeCases{
		{"far ahead", asIs, "1 person needs a bed[Find beds]"},
		{"soon", func(h *home) { h.Gaps[0].Nights.From = friday + 10 }, "in the next 3 weeks"},
		{"requested", func(h *home) { h.Requested = map[core.ID][]core.Range{h.ada: {fortnight}} }, "waiting for a host[View list]"},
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
