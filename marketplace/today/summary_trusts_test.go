package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/today"
)

// asOverseer makes the reader a coordinator at Ruth's trust.
func asOverseer(h *home) {
	h.reader, h.OtherLeads = h.w.Join("Judith", "RXX", core.RoleCoordinator), map[string][]core.ID{"RXX": {h.ruth.Person}}
}

func briefPage(h *home) string {
	a := today.AgendaOf(h, &h.Rows, today.Query{Summary: true, Brief: true, Limit: 50})
	text := page(a.Tasks)
	for _, l := range a.Lines {
		text += l.Title + "\n"
	}
	for _, trust := range a.Trusts {
		text += trust.Name + ": " + trust.Detail + "\n"
	}
	return text
}

func TestWhatACoordinatorLeavesToLeads(t *testing.T) {
	const left, kept = "RXX: 1 routine task is … never Ada", "Ada … never routine"
	checkText(t, briefPage, func(h *home) {
		asOverseer(h)
		gap := command.Gap{Kind: core.GapBed, Nights: core.Range{From: friday + 7, To: friday + 30}}
		h.Gaps = []today.Gap{{Gap: gap, Landing: today.Landing{Arrival: h.ada, At: at(-20, 9)}, Org: "RXX"}}
	}, homeCases{
		{"no bed in a week", asIs, left},
		{"no bed in 6 days", func(h *home) { h.Gaps[0].Nights.From-- }, kept},
		{"the trust has no lead", func(h *home) { h.OtherLeads = map[string][]core.ID{"RA2": {someID}} }, kept},
		{"she is a lead too", func(h *home) { h.reader = h.w.Join("Meg", "RXX", core.RoleCoordinator|core.RoleLead) }, kept},
		{"a stay is ending", func(h *home) {
			j := h.listJourney(otherID, -20)
			j.MustMoveOn, j.StayEnds, h.Journeys[0].InCare = true, friday+2, false
		}, "RXX: 1 person has no next home recorded. 1 routine task"},
		{"late steps share the line", func(h *home) {
			h.listJourney(h.ada, -20).Steps = []arrivals.PlannedStep{lateStep("bank", "Open an account")}
		}, "RXX: 2 routine tasks are waiting for a lead. 1 step is 10 or more days late."},
	})
	checkText(t, briefPage, func(h *home) {
		asOverseer(h)
		h.Bookings = []today.Booking{{ID: someID, Arrival: h.ada, HostOrg: "RXX", State: core.StateRequested, Dates: fortnight, Deadline: at(5, 9)}}
	}, homeCases{
		{"a request", asIs, left},
		{"it expires today", func(h *home) { h.Bookings[0].Deadline = at(0, 17) }, kept},
		{"for next week", func(h *home) { h.Bookings[0].Dates.From = friday + 6 }, kept},
		{"for her own room", func(h *home) { h.Bookings[0].Host = h.reader.Person }, kept},
		{"a double booking", func(h *home) { h.Bookings[0].State = core.StateConflict }, kept},
	})
}

func TestAnUnapprovedHostIsNeverRoutine(t *testing.T) {
	h := newHome(t)
	asOverseer(h)
	for cause, want := range map[command.GapCause]int{command.CauseUnapproved: 0, command.CauseChanged: 0, command.CauseLeaving: 1} {
		gap := command.Gap{Kind: core.GapMisfit, Cause: cause, Nights: fortnight}
		h.Gaps = []today.Gap{{Gap: gap, Landing: today.Landing{Arrival: h.ada, At: at(35, 9)}, Org: "RXX"}}
		expect.Equal(t, today.AgendaOf(h, &h.Rows, today.Query{Brief: true, Trust: "RXX"}).TotalTasks, want)
	}
}

func TestARequestToPhoneAboutHasOneLine(t *testing.T) {
	checkText(t, briefPage, func(h *home) {
		h.Bookings = []today.Booking{{ID: someID, HostOrg: "RXX", State: core.StateRequested, Dates: fortnight, Deadline: at(5, 9)}}
		h.CallSheet = []notice.Notice{{Agreement: &notice.Agreement{ID: someID}, Call: "They have no email."}}
		h.CallSheet[0].Key.Kind = command.TaskAnswerRequest
	}, homeCases{
		{"before the call", asIs, "1 phone call … never needs an answer"},
		{"after it", func(h *home) { h.CallSheet = nil }, "1 room request needs an answer"},
	})
}
