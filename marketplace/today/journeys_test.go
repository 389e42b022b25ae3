package today_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

// listJourney puts someone in the reader's care.
func (h *home) listJourney(arrival core.ID, landsInDays int) *arrivals.Journey {
	j := &arrivals.Journey{Arrival: arrival, Org: "RXX", Today: friday, Lands: at(landsInDays, 14), Begun: true, MayTick: true, Leads: true}
	h.Journeys = append(h.Journeys, today.Journey{Journey: j, InCare: true})
	return j
}

func lateStep(key, title string) arrivals.PlannedStep {
	return arrivals.PlannedStep{JourneyStep: arrivals.JourneyStep{Key: key, Title: title}, Status: arrivals.StatusLate, Due: friday - 12, Chased: friday - 12}
}

func TestJourneyStepsThatAreDue(t *testing.T) {
	var j *arrivals.Journey
	start := func(h *home) {
		j = h.listJourney(h.ada, -20)
		j.Steps = []arrivals.PlannedStep{lateStep("bank", "Open an account"), lateStep("next_home", "Find a home")}
	}
	checkHome(t, start, homeCases{
		{"the oldest is named", asIs, "Ada: Open an account … 1 more step is due … [Mark as done]"},
		{"a required one first", func(*home) { j.Steps[1].Floor = true }, "Ada: Find a home"},
		{"in someone else's care", func(h *home) { h.Journeys[0].InCare = false }, nothing},
		{"not started", func(*home) { j.Begun = false }, nothing},
		{"many people", func(h *home) { h.Journeys = slices.Repeat(h.Journeys, 5) }, "2 more people have"},
		{"silence", func(*home) { j.Short, j.Contact = true, arrivals.Contact{Since: friday - 12, Until: friday + 9} }, "Nobody has heard … Ada: Open an account"},
		{"only a home", func(*home) {
			j.Short, j.MustMoveOn, j.StayEnds, j.Steps = true, true, friday+2, j.Steps[1:]
		}, "from 17 January … never also due"},
	})
	counts := func(h *home) string { return page(today.AgendaOf(h, &h.Rows, today.Query{Journeys: true}).Journeys) }
	checkText(t, counts, start, homeCases{
		{"a lead's counts", asIs, "only include what is due now … never days late"},
		{"a coordinator's counts", asMaya, "RXX. 2 steps are 10 or more days late"},
		{"a waived step", func(h *home) {
			h.reader, j.Steps[0].Status, j.Steps[0].Floor = h.maya, arrivals.StatusNotNeeded, true
		}, "1 required step was marked"},
		{"pastoral support", func(h *home) { h.reader, j.Steps, j.Leads = h.sam, nil, false }, "You are supporting 1 person"},
	})
}

func TestAnEmailFromAnArrival(t *testing.T) {
	sent := func(message arrivals.ArrivalMessage) func(*home) {
		return func(h *home) { h.listJourney(h.ada, 9).Messages = []arrivals.ArrivalMessage{message} }
	}
	checkHome(t, asIs, homeCases{
		{"good news", sent(arrivals.ArrivalMessage{Topic: arrivals.MessageWell, On: friday - 6}), "(arrival_says)"},
		{"old good news", sent(arrivals.ArrivalMessage{Topic: arrivals.MessageWell, On: friday - 7}), nothing},
		{"her own words", sent(arrivals.ArrivalMessage{Topic: arrivals.MessageWell, Words: "It is cold"}), "(arrival_asks) … “It is cold”"},
		{"a flight", sent(arrivals.ArrivalMessage{Topic: arrivals.MessageFlight}), "Read the email … does not change their flight"},
		{"a buddy", sent(arrivals.ArrivalMessage{Topic: arrivals.MessageBuddy}), "Reply to say that you are looking for a volunteer … [Find a buddy]"},
		{
			"her words after a match", sent(arrivals.ArrivalMessage{Topic: arrivals.MessageBuddy, Words: "I feel low", Matched: true}),
			"Read what … “I feel low” … has now accepted … never Find a buddy",
		},
		{"followed up", sent(arrivals.ArrivalMessage{Topic: arrivals.MessageMove, FollowedUp: true}), nothing},
	})
}

func TestSomeoneWhoChangesTrust(t *testing.T) {
	moving := func(h *home) { h.w.Arrival(h.ada).MovingTo = "RTP" }
	moved := func(h *home) {
		h.reader = h.w.Join("Nia", "RTP", core.RoleLead)
		h.w.Join("Cora", "RXX", core.RoleCoordinator|core.RoleLead).Do(arrivals.MoveArrival{Arrival: h.ada, Org: "RTP"})
		h.arrival.Org, h.arrival.HasBuddy = "RTP", true
	}
	checkHome(t, func(h *home) { h.Moved = []core.ID{h.ada} }, homeCases{
		{"her old lead", moving, "moving from RXX to RTP … [Cancel the move]"},
		{"her new lead", func(h *home) {
			h.reader = h.w.Join("Nia", "RTP", core.RoleLead)
			moving(h)
		}, "Do not add them again"},
		{"a coordinator", func(h *home) {
			moving(h)
			asMaya(h)
		}, "[Finish the move]"},
		{"a host", func(h *home) {
			moving(h)
			asSam(h)
		}, nothing},
		{"once she has moved", moved, "has moved to RTP from RXX … bookings and matches continue"},
	})
}

func TestWhoIsInTheOverview(t *testing.T) {
	var filter today.OverviewFilter
	start := func(h *home) {
		filter = today.OverviewFilter{}
		h.listJourney(h.ada, 9)
		h.listJourney(otherID, 5)
	}
	grid := func(h *home) (text string) {
		for _, p := range today.Overview(h, &h.Rows, filter) {
			text += p.Name + "[" + p.Act.Label + "]"
		}
		return text
	}
	noBed := func(h *home) { h.Journeys[0].Gaps = []command.Gap{h.listGap(core.GapBed, command.CauseCancelled).Gap} }
	checkText(t, grid, start, homeCases{
		{"the soonest first", asIs, "Bea[View arrival]Ada"},
		{"nobody lacks anything", func(*home) { filter.Lacking = true }, nothing},
		{"a missing bed, once", func(h *home) {
			noBed(h)
			h.journey, filter.Lacking = h.Journeys[0].Journey, true
		}, "Ada[Find a room] … never ]Ada"},
		{"a gap without a journey in care", func(h *home) {
			noBed(h)
			h.journey, h.Journeys = h.Journeys[0].Journey, nil
		}, "Ada[Find a room]"},
		{"hosts are being asked", func(h *home) { h.askHosts() }, "Ada[View arrival]"},
		{"no hosts are left", func(h *home) { h.askHosts().State = bookings.CallRanOut }, "Ada[Find a room]"},
		{"a stopped room comes first", func(h *home) {
			lost := h.listGap(core.GapBed, command.CauseUnavailable)
			lost.Nights = h.w.Stay(0, 5)
			h.Journeys[0].Lands, h.Journeys[0].Gaps = at(-20, 9), []command.Gap{lost.Gap}
		}, "Ada[Find a room]Bea"},
		{"nowhere to live next", func(h *home) {
			h.Journeys[0].Lands, h.Journeys[0].Steps = at(-20, 9), []arrivals.PlannedStep{lateStep("next_home", "")}
		}, "Ada[Plan next home]Bea"},
	})
}

func TestALeadCannotListAnotherTrustsGaps(t *testing.T) {
	h := newHome(t)
	_, err := today.GapList(h, &h.Rows, arrivals.GapFilter{Org: "RA2"})
	expect.Equal(t, core.CodeOf(err), core.Invalid)
	_, err = today.GapList(h, &h.Rows, arrivals.GapFilter{Org: "RXX"})
	expect.NoError(t, err)
}
