package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
	"settle.example/settle/marketplace/today"
)

func TestNoBedComesBeforePaperwork(t *testing.T) {
	for _, days := range []int{-20, -2, 5, 15} {
		l := newLead(t)
		for i := range byte(6) {
			l.withoutBed("Ada", at(days, 12), m.CauseNone)
			l.rows.Bookings = append(l.rows.Bookings, taskrows.Booking{
				Arrival: m.ID{9, i}, HostOrg: "RXX", State: m.StateConfirmed, NeedsCheck: true, Dates: m.Range{From: friday, To: friday + 28},
			})
		}
		a := today.AgendaOf(landlord{l}, &l.rows, today.Query{Summary: true})
		expect.Equal(t, []m.TaskKind{a.Lines[0].Kind, a.Lines[1].Kind}, []m.TaskKind{m.TaskPlaceArrival, m.TaskRightToRent})
		expect.Equal(t, a.First[0].Kind == m.TaskPlaceArrival, days < 7)
	}
}

func TestSomeoneWhoHasJustLandedWithoutABedComesBeforeThoseWhoHaveOne(t *testing.T) {
	l := newLead(t)
	ada, ben := l.withoutBed("Ada", at(-1, 12), m.CauseNone), l.withoutBed("Ben", at(0, 22), m.CauseNone)
	cy := l.lands("Cy", at(0, 14))
	l.rows.Landings = []taskrows.Landing{cy, ben}
	first := l.agenda(today.Query{Summary: true}).First
	expect.Equal(t, []m.ID{first[0].About, first[1].About, first[2].About}, []m.ID{ben.Arrival, ada.Arrival, cy.Arrival})
}

func TestAnUnrecordedArrivalAndItsPickupAreOneTask(t *testing.T) {
	for state, pickups := range map[m.BookingState]int{m.StateConfirmed: 0, m.StateArrived: 1} {
		l, ada := newLead(t), m.ID{1}
		l.rows.Bookings = []taskrows.Booking{{Arrival: ada, GuestOrg: "RXX", State: state, Dates: m.Range{From: friday - 5, To: friday + 9}}}
		l.rows.Pairings = []taskrows.Pairing{{Arrival: ada, Kind: m.OfferPickup, State: m.PairingAccepted, At: at(-5, 9)}}
		expect.Equal(t, l.agenda(today.Query{Kind: m.TaskFinishPairing}).TotalTasks, pickups)
		expect.Equal(t, l.agenda(today.Query{Kind: m.TaskMarkArrived}).TotalTasks, 1-pickups)
	}
}

func TestSilenceAndACatchUpAreOneTask(t *testing.T) {
	for _, c := range []struct {
		step          string
		heard         m.Date
		silent, steps int
	}{{"checkin_28", friday - 12, 1, 0}, {"checkin_28", friday, 0, 1}, {"checkin_1", friday - 12, 1, 1}, {"osce_sat", friday - 12, 1, 1}} {
		l := newLead(t)
		l.rows.Journeys = []taskrows.Journey{{InCare: true, Journey: &m.Journey{
			Org: "RXX", Today: friday, Begun: true, Short: true, Contact: m.Contact{Since: c.heard, Until: friday + 60},
			Steps: []m.PlannedStep{stepDue(c.step, 3)},
		}}}
		expect.Equal(t, l.agenda(today.Query{Kind: m.TaskNoContact, Current: true}).TotalTasks, c.silent)
		expect.Equal(t, l.agenda(today.Query{Kind: m.TaskJourneySteps, Current: true}).TotalTasks, c.steps)
	}
}

func TestAStayThatEndsWithinAWeekWithNoNextHomeIsForToday(t *testing.T) {
	for ends, urgent := range map[m.Date]int{friday - 60: 0, friday - 8: 1, friday - 1: 1, friday + 6: 1, friday + 7: 0} {
		l := newLead(t)
		l.rows.Journeys = []taskrows.Journey{{InCare: true, Journey: &m.Journey{
			Org: "RXX", Today: friday, Begun: true, Short: true, StayEnds: ends, MustMoveOn: true,
			Steps: []m.PlannedStep{{JourneyStep: m.JourneyStep{Key: "next_home"}, Due: friday - 20, Chased: friday - 20}},
		}}}
		expect.Equal(t, l.agenda(today.Query{Urgent: true}).TotalTasks, urgent)
		expect.Equal(t, l.agenda(today.Query{Kind: m.TaskJourneySteps}).TotalTasks, 0)
	}
}

func TestLateChecksComeAfterHomesAndBeforeJourneySteps(t *testing.T) {
	l := newLead(t)
	for i, days := range []m.Date{-10, -10, -10, -10, -10, 10} {
		l.rows.Bookings = append(l.rows.Bookings, taskrows.Booking{
			Arrival: m.ID{9, byte(i)}, HostOrg: "RXX", State: m.StateArrived, NeedsCheck: true, Dates: m.Range{From: friday + days, To: friday + 28},
		})
		l.rows.Journeys = append(l.rows.Journeys, taskrows.Journey{InCare: true, Journey: &m.Journey{
			Arrival: m.ID{9, byte(i)}, Org: "RXX", Today: friday, Begun: true, Short: true, StayEnds: friday + days, MustMoveOn: days < 0,
			Steps: []m.PlannedStep{lateStep("next_home", "")},
		}})
	}
	lines := today.AgendaOf(landlord{l}, &l.rows, today.Query{Summary: true}).Lines
	expect.Equal(t, lines[0].Title, "5 people have no next home recorded")
	expect.Equal(t, lines[1].Title, "5 right to rent checks are overdue, and 1 more is due")
	expect.Equal(t, today.AgendaOf(landlord{l}, &l.rows, today.Query{Kind: m.TaskRightToRent}).Title, lines[1].Title)
	expect.Equal(t, lines[2].Kind, m.TaskJourneySteps)
}

func TestALaterMissingBedComesBeforeTodaysLandingWithoutHidingIt(t *testing.T) {
	for days, named := range map[int]int{-20: 3, 5: 3, 15: 0} {
		l := newLead(t)
		for range 6 {
			l.withoutBed("Ada", at(days, 12), m.CauseNone)
		}
		l.rows.Landings = []taskrows.Landing{l.lands("Cy", at(0, 14))}
		a := l.agenda(today.Query{Summary: true})
		expect.Len(t, a.First, named+1)
		expect.Equal(t, today.IsLanding(a.First[named].Kind), true)
		expect.Equal(t, a.BelowBeds, 1)
		expect.Equal(t, a.Lines[0].NoBed, true)
	}
}
