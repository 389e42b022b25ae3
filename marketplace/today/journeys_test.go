package today_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
	"settle.example/settle/marketplace/today"
)

// listJourney puts someone in the reader's care.
func (h *home) listJourney(arrival m.ID, landsInDays int) *m.Journey {
	j := &m.Journey{Arrival: arrival, Org: "RXX", Today: friday, Lands: at(landsInDays, 14), Begun: true, MayTick: true, Leads: true}
	h.Journeys = append(h.Journeys, taskrows.Journey{Journey: j, InCare: true})
	return j
}

func lateStep(key, title string) m.PlannedStep {
	return m.PlannedStep{JourneyStep: m.JourneyStep{Key: key, Title: title}, Status: m.StatusLate, Due: friday - 12, Chased: friday - 12}
}

func TestJourneyStepsThatAreDue(t *testing.T) {
	var j *m.Journey
	start := func(h *home) {
		j = h.listJourney(h.ada, -20)
		j.Steps = []m.PlannedStep{lateStep("bank", "Open an account"), lateStep("next_home", "Find a home")}
	}
	checkHome(t, start, homeCases{
		{"the oldest is named", asIs, "Ada: Open an account … 1 more step is due … [Mark as done]"},
		{"a required one first", func(*home) { j.Steps[1].Floor = true }, "Ada: Find a home"},
		{"in someone else's care", func(h *home) { h.Journeys[0].InCare = false }, nothing},
		{"not started", func(*home) { j.Begun = false }, nothing},
		{"many people", func(h *home) { h.Journeys = slices.Repeat(h.Journeys, 5) }, "2 more people have"},
		{"silence", func(*home) { j.Short, j.Contact = true, m.Contact{Since: friday - 12, Until: friday + 9} }, "Nobody has heard … Ada: Open an account"},
		{"only a home", func(*home) {
			j.Short, j.MustMoveOn, j.StayEnds, j.Steps = true, true, friday+2, j.Steps[1:]
		}, "from 17 January … never also due"},
	})
	counts := func(h *home) string { return page(today.AgendaOf(h, &h.Rows, today.Query{Journeys: true}).Journeys) }
	checkText(t, counts, start, homeCases{
		{"a lead's counts", asIs, "only include what is due now … never days late"},
		{"a coordinator's counts", asMaya, "RXX. 2 steps are 10 or more days late"},
		{"a waived step", func(h *home) {
			h.reader, j.Steps[0].Status, j.Steps[0].Floor = h.maya, m.StatusNotNeeded, true
		}, "1 required step was marked"},
		{"pastoral support", func(h *home) { h.reader, j.Steps, j.Leads = h.sam, nil, false }, "You are supporting 1 person"},
	})
}

func TestAnEmailFromAnArrival(t *testing.T) {
	sent := func(message m.ArrivalMessage) func(*home) {
		return func(h *home) { h.listJourney(h.ada, 9).Messages = []m.ArrivalMessage{message} }
	}
	checkHome(t, asIs, homeCases{
		{"good news", sent(m.ArrivalMessage{Topic: m.MessageWell, On: friday - 6}), "(arrival_says)"},
		{"old good news", sent(m.ArrivalMessage{Topic: m.MessageWell, On: friday - 7}), nothing},
		{"her own words", sent(m.ArrivalMessage{Topic: m.MessageWell, Words: "It is cold"}), "(arrival_asks) … “It is cold”"},
		{"a flight", sent(m.ArrivalMessage{Topic: m.MessageFlight}), "Read the email … does not change their flight"},
		{"a buddy", sent(m.ArrivalMessage{Topic: m.MessageBuddy}), "Reply to say that you are looking for a volunteer … [Find a buddy]"},
		{
			"her words after a match", sent(m.ArrivalMessage{Topic: m.MessageBuddy, Words: "I feel low", Matched: true}),
			"Read what … “I feel low” … has now accepted … never Find a buddy",
		},
		{"followed up", sent(m.ArrivalMessage{Topic: m.MessageMove, FollowedUp: true}), nothing},
	})
}

func TestSomeoneWhoChangesTrust(t *testing.T) {
	moving := func(h *home) { h.w.Arrival(h.ada).MovingTo = "RTP" }
	moved := func(h *home) {
		h.reader = h.w.Join("Nia", "RTP", m.RoleLead)
		h.w.Join("Cora", "RXX", m.RoleCoordinator|m.RoleLead).Do(m.MoveArrival{Arrival: h.ada, Org: "RTP"})
		h.arrival.Org, h.arrival.HasBuddy = "RTP", true
	}
	checkHome(t, func(h *home) { h.Moved = []m.ID{h.ada} }, homeCases{
		{"her old lead", moving, "moving from RXX to RTP … [Cancel the move]"},
		{"her new lead", func(h *home) {
			h.reader = h.w.Join("Nia", "RTP", m.RoleLead)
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
	noBed := func(h *home) { h.Journeys[0].Gaps = []m.Gap{h.listGap(m.GapBed, m.CauseCancelled).Gap} }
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
		{"no hosts are left", func(h *home) { h.askHosts().State = m.CallRanOut }, "Ada[Find a room]"},
		{"a stopped room comes first", func(h *home) {
			lost := h.listGap(m.GapBed, m.CauseUnavailable)
			lost.Nights = h.w.Stay(0, 5)
			h.Journeys[0].Lands, h.Journeys[0].Gaps = at(-20, 9), []m.Gap{lost.Gap}
		}, "Ada[Find a room]Bea"},
		{"nowhere to live next", func(h *home) {
			h.Journeys[0].Lands, h.Journeys[0].Steps = at(-20, 9), []m.PlannedStep{lateStep("next_home", "")}
		}, "Ada[Plan next home]Bea"},
	})
}

func TestALeadCannotListAnotherTrustsGaps(t *testing.T) {
	h := newHome(t)
	_, err := today.GapList(h, &h.Rows, m.GapFilter{Org: "RA2"})
	expect.Equal(t, m.CodeOf(err), m.Invalid)
	_, err = today.GapList(h, &h.Rows, m.GapFilter{Org: "RXX"})
	expect.NoError(t, err)
}
