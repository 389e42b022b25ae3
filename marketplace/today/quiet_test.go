package today_test

import (
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// reasons writes each task as "kind/quiet".
func reasons(h *home) (text string) {
	for _, t := range h.agenda().Tasks {
		text += fmt.Sprintf("%s/%s: %s\n", t.Kind, t.Quiet, t.Title)
	}
	return text
}

func stepDue(key string, daysAgo core.Date) arrivals.PlannedStep {
	s := lateStep(key, key)
	s.Due, s.Chased = friday-daysAgo, friday-daysAgo
	return s
}

func TestWhichStepsAreQuiet(t *testing.T) {
	var j *arrivals.Journey
	start := func(h *home) {
		j = h.listJourney(h.ada, -30)
		j.Short = true
	}
	due := func(steps ...arrivals.PlannedStep) func(*home) { return func(*home) { j.Steps = steps } }
	checkText(t, reasons, start, homeCases{
		{"14 days late", due(stepDue("bank", 14)), "/: Ada: bank"},
		{"an old step hides no new one", due(stepDue("bank", 15), stepDue("gp", 0)), "/old: Ada: bank … /: Ada: gp"},
		{"a visa depends on it", due(stepDue("osce_sat", 90)), "/: Ada: osce_sat"},
		{"a wish", due(stepDue("buddy_named", 40)), "/: Ada: buddy_named"},
		{"before the call", due(stepDue("induction", 16), stepDue("checkin_28", -1)), "/not_yet: Ada: induction"},
		{"in the call", due(stepDue("induction", 17), stepDue("checkin_28", 0)), "/covered: Ada: induction … /: Catch up with Ada"},
		{"an old call covers nothing", due(stepDue("induction", 1), stepDue("checkin_28", 15)), "/: Ada: induction … /old: Catch up"},
		{"someone else's call", func(h *home) {
			j.Steps = []arrivals.PlannedStep{stepDue("induction", 1), stepDue("checkin_28", 0)}
			j.Steps[1].Turn = h.sam.Person
		}, "/: Ada: induction … never Catch up"},
		{"2 unanswered calls", func(*home) { j.Steps, j.Tries.Count = []arrivals.PlannedStep{stepDue("checkin_1", 29)}, 2 }, "/: Check that Ada"},
	})
}

func TestAPackWaitsForANewRoomUntilTheLastWeek(t *testing.T) {
	var j *arrivals.Journey
	start := func(h *home) {
		j = h.listJourney(h.ada, 8)
		j.Steps = []arrivals.PlannedStep{stepDue(core.StepPack, 0), stepDue("welcome_call", 0)}
		j.Steps[0].Changed = "the bed has changed"
		b := &core.Booking{ID: someID, State: core.StateConfirmed, Facts: core.BookingFacts{GuestOrg: "RXX"}}
		h.Safety.Displaced = []safety.Displaced{{Org: "RXX", Guests: []core.ID{h.ada}, Room: &core.Room{}, Booking: b, Nights: fortnight}}
		h.Rehousing = map[core.ID]today.Rehousing{someID: {Guests: []core.ID{h.ada}}}
	}
	checkText(t, reasons, start, homeCases{
		{"8 days before", asIs, "/covered: Ada: pack_sent … /: Ada: welcome_call"},
		{"7 days before", func(*home) { j.Lands = core.LandingOn(friday + 7) }, "/: Ada: pack_sent"},
		{"another trust finds the room", func(h *home) { h.Safety.Displaced[0].Org = "RTP" }, "/: Ada: pack_sent"},
		{"a room is confirmed", func(h *home) { h.Rehousing[someID] = today.Rehousing{Confirmed: otherID} }, "/: Ada: pack_sent"},
	})
	checkHome(t, start, homeCases{{"the task for the room says so", asIs, "Their pack still gives the old room"}})
}

func TestAGuestWhoIsStillThereIsMovedFirst(t *testing.T) {
	h := newHome(t)
	for i, ends := range []core.Date{friday - 20, friday + 5} {
		b := &core.Booking{ID: core.ID{byte(i + 1)}, State: core.StateArrived, Dates: core.Range{From: ends - 28, To: ends}, ArrivedOn: ends - 28}
		h.Safety.Displaced = append(h.Safety.Displaced,
			safety.Displaced{Org: "RXX", Guests: []core.ID{h.ada}, Room: &core.Room{}, Booking: b, Nights: core.Range{From: friday, To: friday + 1}})
	}
	h.Rehousing = map[core.ID]today.Rehousing{{1}: {Guests: []core.ID{h.ada}}, {2}: {Guests: []core.ID{h.ada}}}
	tasks := h.agenda().Tasks
	expect.Equal(t, tasks[0].About, core.ID{2})
	expect.Contains(t, tasks[1].Detail, "may have left")
}

func TestWhenANextHomeIsQuiet(t *testing.T) {
	ends := func(inDays core.Date, next core.NextHome) func(*home) {
		return func(h *home) {
			j := h.listJourney(h.ada, -60)
			j.MustMoveOn, j.StayEnds, j.Home = true, friday+inDays, next
		}
	}
	looking := core.NextHome{State: core.HomeLooking}
	checkText(t, reasons, asIs, homeCases{
		{"not asked", ends(14, core.NextHome{}), "no_next_home/:"},
		{"looking", ends(6, looking), "no_next_home/not_yet"},
		{"looking with 5 days left", ends(5, looking), "no_next_home/:"},
		{"no guarantor", ends(10, core.NextHome{State: core.HomeLooking, Guarantor: core.GuarantorRefused}), "no_next_home/:"},
		{"still looking", ends(-30, looking), "no_next_home/:"},
		{"never recorded", ends(-15, core.NextHome{}), "no_next_home/old"},
	})
	urgent := func(h *home) { h.query.Urgent = true }
	checkText(t, reasons, urgent, homeCases{
		{"urgent for 14 days", ends(-14, looking), "no_next_home"},
		{"and no longer", ends(-15, looking), nothing},
		{"below an unhappy guest", func(h *home) {
			ends(-1, looking)(h)
			h.Safety.UnhappyGuests, h.query.Limit = []safety.GivenAnswers{{}}, 1
		}, "unhappy_guest"},
	})
}

func TestWhenARightToRentCheckIsQuiet(t *testing.T) {
	from := func(days core.Date) func(*home) {
		return func(h *home) {
			dates := core.Range{From: friday + days, To: friday + days + 28}
			h.Bookings = []today.Booking{{ID: someID, Arrival: h.ada, HostOrg: "RXX", State: core.StateConfirmed, NeedsCheck: true, Dates: dates}}
		}
	}
	checkText(t, reasons, asIs, homeCases{
		{"before they land", from(1), "right_to_rent/not_yet"},
		{"at the door", from(0), "right_to_rent/:"},
		{"late in the stay", from(-27), "right_to_rent/: … mark_arrived/old"},
		{"long after it", from(-43), "right_to_rent/old"},
		{"the host is always asked", func(h *home) {
			from(5)(h)
			h.reader, h.Bookings[0].Host = h.sam, h.sam.Person
		}, "right_to_rent/:"},
	})
}

func TestEveryTaskIsOnOneListAndNoCoverIsQuiet(t *testing.T) {
	h := newHome(t)
	rapid.Check(t, func(t *rapid.T) {
		days := func(name string) core.Date { return core.Date(rapid.IntRange(-20, 40).Draw(t, name)) }
		h.Journeys = nil
		j := h.listJourney(h.ada, -30)
		j.Short, j.MustMoveOn = rapid.Bool().Draw(t, "short"), rapid.Bool().Draw(t, "moves on")
		j.StayEnds, j.Tries.Count = friday-days("ended"), rapid.IntRange(0, 2).Draw(t, "tries")
		j.Home.State = core.HomeState(rapid.IntRange(0, 2).Draw(t, "home"))
		for _, key := range []string{"checkin_1", "induction", "guardian_met", "checkin_28", "next_home", "bank", "osce_sat", "checkin_182"} {
			j.Steps = append(j.Steps, stepDue(key, days(key)))
		}
		list := func(q today.Query) today.Agenda {
			q.Every, q.Summary, q.Limit = true, true, 50
			return today.AgendaOf(h, &h.Rows, q)
		}
		current, covered := list(today.Query{Current: true}), list(today.Query{Quiet: command.QuietCovered}).TotalTasks
		expect.Equal(t, current.TotalTasks+current.NotYet+current.Old+covered, list(today.Query{}).TotalTasks)
		expect.Equal(t, current.Separate, current.TotalTasks)
		expect.Equal(t, slices.ContainsFunc(current.First, func(task command.Task) bool { return task.Quiet != "" }), false)
		if covered > 0 {
			expect.Contains(t, page(current.Tasks), "[Record call]")
		}
	})
}
