package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

func TestNoBedComesBeforePaperwork(t *testing.T) {
	for _, days := range []int{-20, -2, 5, 15} {
		l := newLead(t)
		for i := range byte(6) {
			l.withoutBed("Ada", at(days, 12), command.CauseNone)
			l.rows.Bookings = append(l.rows.Bookings, today.Booking{
				Arrival: core.ID{9, i}, HostOrg: "RXX", State: core.StateConfirmed, NeedsCheck: true, Dates: core.Range{From: friday, To: friday + 28},
			})
		}
		a := today.AgendaOf(landlord{l}, &l.rows, today.Query{Summary: true})
		expect.Equal(t, []core.TaskKind{a.Lines[0].Kind, a.Lines[1].Kind}, []core.TaskKind{command.TaskPlaceArrival, command.TaskRightToRent})
		expect.Equal(t, a.First[0].Kind == command.TaskPlaceArrival, days < 7)
	}
}

func TestSomeoneWhoHasJustLandedWithoutABedComesBeforeThoseWhoHaveOne(t *testing.T) {
	l := newLead(t)
	ada, ben := l.withoutBed("Ada", at(-1, 12), command.CauseNone), l.withoutBed("Ben", at(0, 22), command.CauseNone)
	cy := l.lands("Cy", at(0, 14))
	l.rows.Landings = []today.Landing{cy, ben}
	first := l.agenda(today.Query{Summary: true}).First
	expect.Equal(t, []core.ID{first[0].About, first[1].About, first[2].About}, []core.ID{ben.Arrival, ada.Arrival, cy.Arrival})
}

func TestAnUnrecordedArrivalAndItsPickupAreOneTask(t *testing.T) {
	for state, pickups := range map[core.BookingState]int{core.StateConfirmed: 0, core.StateArrived: 1} {
		l, ada := newLead(t), core.ID{1}
		l.rows.Bookings = []today.Booking{{Arrival: ada, GuestOrg: "RXX", State: state, Dates: core.Range{From: friday - 5, To: friday + 9}}}
		l.rows.Pairings = []today.Pairing{{Arrival: ada, Kind: core.OfferPickup, State: core.PairingAccepted, At: at(-5, 9)}}
		expect.Equal(t, l.agenda(today.Query{Kind: command.TaskFinishPairing}).TotalTasks, pickups)
		expect.Equal(t, l.agenda(today.Query{Kind: command.TaskMarkArrived}).TotalTasks, 1-pickups)
	}
}

func TestSilenceAndACatchUpAreOneTask(t *testing.T) {
	for _, c := range []struct {
		step          string
		heard         core.Date
		silent, steps int
	}{{"checkin_28", friday - 12, 1, 0}, {"checkin_28", friday, 0, 1}, {"checkin_1", friday - 12, 1, 1}, {"osce_sat", friday - 12, 1, 1}} {
		l := newLead(t)
		l.rows.Journeys = []today.Journey{{InCare: true, Journey: &arrivals.Journey{
			Org: "RXX", Today: friday, Begun: true, Short: true, Contact: arrivals.Contact{Since: c.heard, Until: friday + 60},
			Steps: []arrivals.PlannedStep{stepDue(c.step, 3)},
		}}}
		expect.Equal(t, l.agenda(today.Query{Kind: arrivals.TaskNoContact, Current: true}).TotalTasks, c.silent)
		expect.Equal(t, l.agenda(today.Query{Kind: arrivals.TaskJourneySteps, Current: true}).TotalTasks, c.steps)
	}
}

func TestAStayThatEndsWithinAWeekWithNoNextHomeIsForToday(t *testing.T) {
	for ends, urgent := range map[core.Date]int{friday - 60: 0, friday - 8: 1, friday - 1: 1, friday + 6: 1, friday + 7: 0} {
		l := newLead(t)
		l.rows.Journeys = []today.Journey{{InCare: true, Journey: &arrivals.Journey{
			Org: "RXX", Today: friday, Begun: true, Short: true, StayEnds: ends, MustMoveOn: true,
			Steps: []arrivals.PlannedStep{{JourneyStep: arrivals.JourneyStep{Key: "next_home"}, Due: friday - 20, Chased: friday - 20}},
		}}}
		expect.Equal(t, l.agenda(today.Query{Urgent: true}).TotalTasks, urgent)
		expect.Equal(t, l.agenda(today.Query{Kind: arrivals.TaskJourneySteps}).TotalTasks, 0)
	}
}

func TestLateChecksComeAfterHomesAndBeforeJourneySteps(t *testing.T) {
	l := newLead(t)
	for i, days := range []core.Date{-10, -10, -10, -10, -10, 10} {
		l.rows.Bookings = append(l.rows.Bookings, today.Booking{
			Arrival: core.ID{9, byte(i)}, HostOrg: "RXX", State: core.StateArrived, NeedsCheck: true, Dates: core.Range{From: friday + days, To: friday + 28},
		})
		l.rows.Journeys = append(l.rows.Journeys, today.Journey{InCare: true, Journey: &arrivals.Journey{
			Arrival: core.ID{9, byte(i)}, Org: "RXX", Today: friday, Begun: true, Short: true, StayEnds: friday + days, MustMoveOn: days < 0,
			Steps: []arrivals.PlannedStep{lateStep("next_home", "")},
		}})
	}
	lines := today.AgendaOf(landlord{l}, &l.rows, today.Query{Summary: true}).Lines
	expect.Equal(t, lines[0].Title, "5 people have no next home recorded")
	expect.Equal(t, lines[1].Title, "5 right to rent checks are overdue, and 1 more is due")
	expect.Equal(t, today.AgendaOf(landlord{l}, &l.rows, today.Query{Kind: command.TaskRightToRent}).Title, lines[1].Title)
	expect.Equal(t, lines[2].Kind, arrivals.TaskJourneySteps)
}

func TestALaterMissingBedComesBeforeTodaysLandingWithoutHidingIt(t *testing.T) {
	for days, named := range map[int]int{-20: 3, 5: 3, 15: 0} {
		l := newLead(t)
		for range 6 {
			l.withoutBed("Ada", at(days, 12), command.CauseNone)
		}
		l.rows.Landings = []today.Landing{l.lands("Cy", at(0, 14))}
		a := l.agenda(today.Query{Summary: true})
		expect.Len(t, a.First, named+1)
		expect.Equal(t, today.IsLanding(a.First[named].Kind), true)
		expect.Equal(t, a.BelowBeds, 1)
		expect.Equal(t, a.Lines[0].NoBed, true)
	}
}
