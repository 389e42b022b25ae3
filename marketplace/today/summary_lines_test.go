package today_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/today"
)

// rowsOf writes out a summary as people see it, with "today:" before each row that is for today.
func rowsOf(a today.Agenda) (rows []string) {
	for _, t := range a.First {
		rows = append(rows, "today: "+t.Title)
	}
	for _, l := range a.Lines {
		if l.Only != nil {
			l.Title = l.Only.Title
		}
		if l.Urgent {
			l.Title = "today: " + l.Title
		}
		rows = append(rows, l.Title)
	}
	return rows
}

var forPeople = today.Query{Summary: true, Brief: true, Current: true}

func (h *home) rows() []string { return rowsOf(today.AgendaOf(h, &h.Rows, forPeople)) }

// toPhone adds a call to a buddy about a guest.
func (h *home) toPhone(person core.ID) *notice.Notice {
	n := byte(len(h.CallSheet))
	a := &notice.Agreement{ID: core.ID{3, n}, Arrival: core.ID{4, n}, Person: person, Org: "RXX", Help: core.OfferBuddy, Stage: notice.Confirmed}
	h.CallSheet = append(h.CallSheet, notice.Notice{Agreement: a, Call: "No email address is recorded for them."})
	return &h.CallSheet[n]
}

func TestThreeOfAKindAreNamedAndFourAreCounted(t *testing.T) {
	for name, c := range map[string]struct {
		add            func(h *home, id core.ID)
		named, counted string
	}{
		"steps": {
			func(h *home, id core.ID) {
				h.listJourney(id, -20).Steps = []arrivals.PlannedStep{lateStep("bank", "Open an account")}
			},
			"Bea: Open an account", "4 people have steps due",
		},
		"unheard guests": {func(h *home, id core.ID) { h.awaitCall(id, 20) }, "Nobody has heard from Bea", "Nobody has heard from 4 guests"},
		"calls":          {func(h *home, id core.ID) { h.toPhone(id) }, "Please phone the volunteer about helping Bea", "4 phone calls to make"},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHome(t)
			for i := range byte(3) {
				c.add(h, core.ID{9, i})
			}
			expect.Equal(t, h.rows(), []string{c.named, c.named, c.named})
			forScripts := today.AgendaOf(h, &h.Rows, today.Query{Summary: true}).Lines
			expect.Len(t, forScripts, 1)
			expect.Equal(t, forScripts[0].Count, 3)

			c.add(h, core.ID{9, 3})
			expect.Equal(t, h.rows(), []string{c.counted})
		})
	}
}

func TestManyCallsToFewPeopleAreNamed(t *testing.T) {
	h := newHome(t)
	for _, person := range []core.ID{h.sam.Person, h.sam.Person, h.sam.Person, h.maya.Person} {
		h.toPhone(person)
	}
	page := strings.Join(h.rows(), "\n")
	expect.Equal(t, strings.Count(page, "Please phone Sam"), 3)
	expect.Contains(t, page, "Please phone Maya")
}

func TestTodayNamesEveryoneUnlessAKindIsLarge(t *testing.T) {
	landing := func(people int, roles core.Roles) today.Agenda {
		l := newLead(t)
		l.roles = roles
		for i := range people {
			l.rows.Landings = append(l.rows.Landings, l.lands(fmt.Sprint("Guest ", i), at(0, 12+i)))
		}
		return l.agenda(forPeople)
	}
	few := landing(7, core.RoleLead)
	expect.Equal(t, []int{len(few.First), few.Urgent, few.ArrivingShown}, []int{7, 7, 7})
	expect.Len(t, landing(8, core.RoleLead).First, 4)
	expect.Len(t, landing(7, core.RoleCoordinator).First, 4, "the table of trusts needs the space")
}

func TestOnlyALineWithATaskForTodayIsUrgent(t *testing.T) {
	for days, want := range map[int]bool{5: true, 12: false} {
		l := newLead(t)
		for range 9 {
			l.withoutBed("Ada", at(days, 12), command.CauseNone)
		}
		expect.Equal(t, l.agenda(forPeople).Lines[0].Urgent, want, days)
	}
}

func TestAHostWhoGetsAGuestTonightIsForToday(t *testing.T) {
	const tonight, later = "today: Please phone Sam about Ada’s stay, which starts tonight", "Please phone Sam … never today: Please"
	var call *notice.Notice
	start := func(h *home) {
		h.reader = h.maya
		call = h.toPhone(h.sam.Person)
		call.ID, call.Arrival, call.Org = h.book(), h.ada, "RA2"
		room, _ := h.Booking(call.ID)
		call.Room, call.Dates = room.ID, core.Range{From: friday, To: friday + 14}
	}
	checkText(t, func(h *home) string { return strings.Join(h.rows(), "\n") }, start, homeCases{
		{"confirmed", asIs, tonight},
		{"the move is recorded", func(*home) { call.Stage, call.Staying = notice.Over, true }, tonight},
		{"the guest has another task today", func(h *home) { h.awaitCall(h.ada, 1).Steps[0].Turn = h.maya.Person }, "today: Check that Ada … " + tonight},
		{"not answered", func(*home) { call.Stage, call.Key.Kind = notice.Asked, command.TaskAnswerRequest }, "today: Please phone Sam to ask if Ada can stay"},
		{"next week", func(*home) { call.Dates.From += 7 }, later + " … about Ada’s stay … never tonight"},
		{"the guest has left, perhaps for their safety", func(*home) { call.LeftEarly = true }, later},
	})
}

func TestACallSaysWhy(t *testing.T) {
	var call *notice.Notice
	checkHome(t, func(h *home) { call = h.toPhone(h.sam.Person) }, homeCases{
		{"a request", func(*home) { call.Key.Kind = command.TaskAnswerPairing }, "Sam to ask if they can support Bea as their buddy."},
		{"a cancellation", func(*home) { call.Stage = notice.Cancelled }, "Sam because the plans for Bea have changed."},
		{"the script", func(*home) { call.Arrives = friday }, "Tell them"},
		{"in the window", func(h *home) { call.Arrives, h.query.NoScripts = friday, true }, "No email address … never Tell them"},
		{"someone who is stopped", func(*home) { call.ForCoordinator = true }, "to contact Sam. … never Bea"},
	})
}

func TestPeopleWhoWaitForHelpAreNamed(t *testing.T) {
	waits := func(h *home, guest core.ID, kinds ...core.OfferKind) {
		j := h.listJourney(guest, -20)
		for _, kind := range kinds {
			j.Help = append(j.Help, arrivals.WantedHelp{Kind: kind, State: arrivals.HelpNeeded, Due: friday - 1})
		}
	}
	others := func(n byte) func(*home) {
		return func(h *home) {
			for i := range n {
				waits(h, core.ID{9, i}, core.OfferMentor)
			}
		}
	}
	checkHome(t, func(h *home) { waits(h, h.ada, core.OfferBuddy, core.OfferBank) }, homeCases{
		{"one", asIs, "Ada is waiting for a volunteer. Ada needs someone to support them as their buddy and help them open a bank account."},
		{"three", others(2), "Ada, Bea and Bea are waiting for volunteers … Bea needs someone to mentor them."},
		{"four", others(3), "4 people are waiting for help … Mentor … never Ada"},
		{"the reader is not their lead", func(h *home) { h.Journeys[0].Leads = false }, nothing},
	})
}

func TestADeadlineAtTheEndOfADayHasNoTime(t *testing.T) {
	request := func(deadline core.Instant) func(*home) {
		return func(h *home) {
			h.Bookings = []today.Booking{{ID: someID, Arrival: h.ada, HostOrg: "RXX", State: core.StateRequested, Deadline: deadline}}
		}
	}
	checkHome(t, asIs, homeCases{
		{"midnight", request(at(6, 0) - 1), "by 20 January 2027, or … never 23:59"},
		{"midday", request(at(5, 12)), "by 20 January 2027, 12:00, or"},
	})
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
