package today_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

// awaitCall adds a guest whose first call was due some days ago, and who is booked for 10 more nights.
func (h *home) awaitCall(guest core.ID, daysAgo core.Date) *arrivals.Journey {
	j, call := h.listJourney(guest, -int(daysAgo)-1), lateStep(catchup.First, "Phone them")
	call.Due, call.Chased = friday-daysAgo, friday-daysAgo
	j.Followed, j.HostedUntil, j.Steps = true, friday+10, []arrivals.PlannedStep{call}
	return j
}

func TestAGuestStaysOnHomeUntilSomeoneHearsFromThem(t *testing.T) {
	const unheard, call = "Nobody has heard from Ada", "Ada … never Nobody has heard"
	due := func(daysAgo core.Date, edit func(*arrivals.Journey)) func(*home) {
		return func(h *home) { edit(h.awaitCall(h.ada, daysAgo)) }
	}
	silent := func(*arrivals.Journey) {}
	gone := func(j *arrivals.Journey) { j.HostedUntil = friday - 15 }
	colleagues := func(j *arrivals.Journey) { j.Steps[0].Turn = otherID }
	checkHome(t, func(h *home) { h.query.Current = true }, homeCases{
		{"14 days late", due(14, silent), call},
		{"15 days late", due(15, silent), unheard},
		{"heard from", due(15, func(j *arrivals.Journey) { j.Heard = friday - 15 }), nothing},
		{"the stay ended 14 days ago", due(40, func(j *arrivals.Journey) { j.HostedUntil = friday - 14 }), unheard},
		{"it ended 15 days ago", due(40, gone), nothing},
		{"after an unanswered call", due(40, func(j *arrivals.Journey) { gone(j); j.Tries.Count = 1 }), unheard},
		{"another lead's guest, in their turn", func(h *home) {
			h.reader = h.sam
			colleagues(h.awaitCall(h.ada, 15))
		}, nothing},
		{"a colleague's call today", due(0, colleagues), nothing},
		{"a colleague's call yesterday", due(1, colleagues), call},
	})
}

func TestAfter14DaysOnlyBadNewsMakesACallUrgent(t *testing.T) {
	tried := func(daysAgo core.Date, until core.Date) func(*home) {
		return func(h *home) {
			j := h.awaitCall(h.ada, daysAgo)
			j.Tries.Count, j.HostedUntil = 1, until
		}
	}
	checkHome(t, func(h *home) { h.query.Urgent = true }, homeCases{
		{"silence for 14 days", func(h *home) { h.awaitCall(h.ada, 14) }, "Check that Ada"},
		{"only silence", func(h *home) { h.awaitCall(h.ada, 15) }, nothing},
		{"a recent unanswered call", tried(14, friday), "Check that Ada"},
		{"an old one", tried(15, friday), "Nobody has heard from Ada"},
		{"long after the stay", tried(40, friday-15), nothing},
	})
}

func TestManyUnheardGuestsShareOneLine(t *testing.T) {
	summary := func(h *home) (text string) {
		for _, l := range today.AgendaOf(h, &h.Rows, today.Query{Summary: true, Brief: true}).Lines {
			text += fmt.Sprintf("%s: %d", l.Title, l.Count)
			if l.Only != nil {
				text += ", opens " + l.Only.Title
			}
			text += "\n"
		}
		return text
	}
	urgent := func(j *arrivals.Journey) { j.Tries.Count = 2 }
	checkText(t, summary, asIs, homeCases{
		{"one", func(h *home) { h.awaitCall(h.ada, 20) }, "1, opens Nobody has heard from Ada"},
		{"two", func(h *home) { h.awaitCall(h.ada, 20); h.awaitCall(otherID, 30) }, "opens Nobody has heard from Ada … opens Nobody has heard from Bea"},
		{"four, and one who is named above", func(h *home) {
			urgent(h.awaitCall(h.ada, 30))
			for i := range byte(4) {
				h.awaitCall(core.ID{9, i}, 20)
			}
		}, "Nobody has heard from 5 guests (including 1 named above): 5 … never opens"},
		{"all are named above", func(h *home) { urgent(h.awaitCall(h.ada, 20)) }, nothing},
		{"recent calls are named above", func(h *home) { h.awaitCall(h.ada, 9); h.awaitCall(otherID, 10) }, nothing},
	})
}

func TestAGuestWhoHadNotMovedInMayBeMissing(t *testing.T) {
	for said, isUrgent := range map[core.Date]bool{friday - 17: false, friday - 16: true} { // they landed 16 days ago
		h := newHome(t)
		bed := arrivals.JourneyBed{PlannedBed: command.PlannedBed{Booking: someID, State: core.StateConfirmed, Dates: core.Range{From: friday - 16, To: friday + 10}}}
		j, err := arrivals.JourneyOf(arrivals.JourneyInput{System: h.w.System(), Now: morning, Arrival: h.w.Arrival(h.ada), Beds: []arrivals.JourneyBed{bed}})
		expect.NoError(t, err)
		awaited := h.awaitCall(h.ada, 15)
		j.Lands, j.Steps, j.Begun, j.Leads = awaited.Lands, awaited.Steps, true, true
		h.Journeys = []today.Journey{{Journey: &j, InCare: true}}
		h.NotMovedIn, h.query.Urgent = map[core.NotMovedIn]core.Date{{Org: "RXX", Booking: someID}: said}, true
		expect.Equal(t, len(h.agenda().Tasks) > 0, isUrgent, said)
	}
}
