package arrivals_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// In these plans Ada lands at 15:00 on day 0, and wants 10 nights.
var planDay = core.NewDate(2027, time.March, 10)

func planNights(from, to core.Date) core.Range {
	return core.Range{From: planDay + from, To: planDay + to}
}

func planOn(day core.Date) arrivals.JourneyInput {
	facts := core.ArrivalFacts{At: core.LondonTime(planDay, 15*time.Hour), Airport: "LHR", Nights: 10}
	return arrivals.JourneyInput{Arrival: &core.Arrival{Facts: facts}, Now: core.LondonTime(planDay+day, 9*time.Hour)}
}

func planBed(name byte, state core.BookingState, from, to core.Date) arrivals.JourneyBed {
	b := command.PlannedBed{Booking: core.ID{name}, Room: core.ID{name}, State: state, Dates: planNights(from, to)}
	if state == core.StateArrived {
		b.ArrivedOn = b.Dates.From
	}
	if state == core.StateAccepted {
		b.Deadline = core.StartOf(planDay + 100)
	}
	return arrivals.JourneyBed{PlannedBed: b}
}

func planHotel(in *arrivals.JourneyInput, from, to core.Date) {
	in.Arrival.Arranged = append(in.Arrival.Arranged, core.Arrangement{Gap: core.GapBed, Days: planNights(from, to)})
}

func planDriver(in *arrivals.JourneyInput, name byte, stopped bool) {
	pickup := core.PlannedPickup{Pairing: core.ID{name}, State: core.PairingAccepted, At: in.Arrival.Facts.At}
	in.Pairings = append(in.Pairings, arrivals.JourneyPairing{PlannedPickup: pickup, Kind: core.OfferPickup, Stopped: stopped})
}

func runName(r arrivals.Run) string {
	switch {
	case r.Bed != nil:
		return string(r.Bed.Booking[:1])
	case r.OwnHome:
		return "home"
	case r.Outside != nil:
		return "hotel"
	case r.Imported:
		return "imported"
	case r.Why == command.CauseUnavailable:
		return "lost"
	}
	return "none"
}

func TestAPlanAccountsForEachNight(t *testing.T) {
	unapproved := []command.Gap{guests.MisfitGap(command.CauseUnapproved, core.ID{'A'}, planNights(0, 10), command.EndOfTime)}
	staying := func(in *arrivals.JourneyInput) {
		in.Beds[0], in.Now = planBed('A', core.StateArrived, 0, 10), planOn(4).Now
	}
	for name, c := range map[string]struct {
		change func(*arrivals.JourneyInput)
		want   string
	}{
		"as booked":      {func(*arrivals.JourneyInput) {}, "A 0-10"},
		"only requested": {func(in *arrivals.JourneyInput) { in.Beds[0].State = core.StateRequested }, "none 0-10"},
		"suspended":      {func(in *arrivals.JourneyInput) { in.Beds[0].Out = command.CauseSuspended }, "none 0-10"},
		"a hotel first":  {func(in *arrivals.JourneyInput) { planHotel(in, 0, 3) }, "hotel 0-3, A 3-10"},
		"not approved":   {func(in *arrivals.JourneyInput) { in.Misfits = unapproved }, "lost 0-10"},
		"a later flight": {func(in *arrivals.JourneyInput) { in.Arrival.Facts.At += 2 * 86400 }, "A 2-10, none 10-12"},
		"stopped, with a hotel": {func(in *arrivals.JourneyInput) {
			in.Beds[0].Stopped = true
			planHotel(in, 0, 3)
		}, "hotel 0-3, lost 3-10"},
		"not approved after she moved in": {func(in *arrivals.JourneyInput) {
			staying(in)
			in.Misfits = unapproved
		}, "A 0-10"},
		"stopped after she moved in": {func(in *arrivals.JourneyInput) {
			staying(in)
			in.Beds[0].Stopped, in.Beds[0].StoppedOn = true, planDay+4
			planHotel(in, 0, 10) // which she never used
			planHotel(in, 4, 6)
		}, "A 0-4, hotel 4-6, lost 6-10"},
		"stopped, and then the host was removed": {func(in *arrivals.JourneyInput) {
			staying(in)
			in.Beds[0].Stopped, in.Beds[0].StoppedOn, in.Beds[0].Out = true, planDay+4, command.CauseGone
			planHotel(in, 0, 10) // which she never used
		}, "lost 4-10"},
		"a confirmed move": {func(in *arrivals.JourneyInput) {
			staying(in)
			in.Beds = append(in.Beds, planBed('B', core.StateConfirmed, 6, 10))
		}, "A 0-6, B 6-10"},
		"her own home": {func(in *arrivals.JourneyInput) {
			staying(in)
			in.Beds[0].State, in.Beds[0].LeftOn, in.Beds[0].Reason = core.StateEndedEarly, planDay+3, core.ReasonFoundOwnHome
		}, "A 0-3, home 3-999"},
		"a stopped room until her own home": {func(in *arrivals.JourneyInput) {
			in.Beds[0].Stopped, in.Arrival.Housing.From = true, planDay+6
		}, "lost 0-6, home 6-999"},
		"an imported stay": {func(in *arrivals.JourneyInput) {
			in.Beds, in.Imported, in.Now = nil, []core.Range{planNights(0, 4)}, planOn(4).Now
		}, "imported 0-4, none 4-10"},
	} {
		t.Run(name, func(t *testing.T) {
			in := planOn(-5)
			in.Beds = []arrivals.JourneyBed{planBed('A', core.StateConfirmed, 0, 10)}
			c.change(&in)
			p := arrivals.PlanOf(in)
			var runs []string
			for _, r := range p.Runs() {
				runs = append(runs, fmt.Sprintf("%s %d-%d", runName(r), r.Nights.From-planDay, min(r.Nights.To-planDay, 999)))
			}
			expect.Equal(t, strings.Join(runs, ", "), c.want)
		})
	}
}

func TestAPlansRunsGapsAndDestinationAgree(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		in := planOn(-5)
		for i := range rapid.IntRange(0, 4).Draw(t, "beds") {
			from := core.Date(rapid.IntRange(-2, 9).Draw(t, "from"))
			to := from + core.Date(rapid.IntRange(1, 12).Draw(t, "nights"))
			state := rapid.SampledFrom([]core.BookingState{core.StateDraft, core.StateRequested, core.StateAccepted, core.StateConfirmed, core.StateCancelled}).Draw(t, "state")
			if state == core.StateDraft {
				planHotel(&in, from, to)
				continue
			}
			b := planBed('A'+byte(i), state, from, to)
			b.Stopped = rapid.Bool().Draw(t, "stopped")
			in.Beds = append(in.Beds, b)
		}
		p := arrivals.PlanOf(in)
		for day := range core.Date(10) {
			night := planNights(day, day+1)
			runs := slices.DeleteFunc(p.Runs(), func(r arrivals.Run) bool { return !r.Nights.Overlaps(night) })
			lacks := slices.ContainsFunc(p.Gaps(), func(g command.Gap) bool {
				return g.Kind == core.GapBed && g.Holds.Has(in.Now) && g.Nights.Overlaps(night)
			})
			if len(runs) != 1 || runs[0].HasBed() == lacks || runs[0].Bed != nil && runs[0].Bed.Stopped {
				t.Fatalf("night %d has runs %+v, and a gap: %t", day, runs, lacks)
			}
			if going := p.Destination(in.Arrival.Facts.At); day == 0 && runName(going) != runName(runs[0]) {
				t.Fatalf("the driver goes to %s, but she sleeps at %s", runName(going), runName(runs[0]))
			}
		}
	})
}

func TestWhoMeetsHer(t *testing.T) {
	taxi := func(in *arrivals.JourneyInput, day core.Date) {
		in.Arrival.Arranged = []core.Arrangement{{Gap: core.GapPickup, Days: planNights(day, day+1)}}
	}
	for name, c := range map[string]struct {
		change func(*arrivals.JourneyInput)
		want   string
	}{
		"a driver":               {func(in *arrivals.JourneyInput) { planDriver(in, 'D', false) }, ""},
		"a stopped driver":       {func(in *arrivals.JourneyInput) { planDriver(in, 'D', true) }, "No pickup"},
		"a taxi":                 {func(in *arrivals.JourneyInput) { taxi(in, 0) }, ""},
		"a taxi for another day": {func(in *arrivals.JourneyInput) { taxi(in, -1) }, "Flight changed"},
		"a taxi for another time": {func(in *arrivals.JourneyInput) {
			taxi(in, 0)
			in.Arrival.LandsSince = in.Now
		}, "Flight changed"},
		"a stopped driver who is replaced": {func(in *arrivals.JourneyInput) {
			planDriver(in, 'D', true)
			planDriver(in, 'E', false)
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			in, got := planOn(-30), ""
			c.change(&in)
			p := arrivals.PlanOf(in)
			for _, g := range p.Gaps() {
				if g.OfPickup() && g.Shows.Has(in.Now) {
					got += g.Words()
				}
			}
			expect.Equal(t, got, c.want)
		})
	}
}

func TestALandingOnlyAffectsTheFirstHost(t *testing.T) {
	in := planOn(-5)
	in.Beds = []arrivals.JourneyBed{planBed('A', core.StateConfirmed, 3, 10)}
	p := arrivals.PlanOf(in)
	expect.Equal(t, p.SleepsElsewhereFirst(planDay+3), false)
	planHotel(&in, 0, 3)
	expect.Equal(t, p.SleepsElsewhereFirst(planDay+3), true)
	in.Arrival.Facts.At += 4 * 86400 // she misses the hotel
	expect.Equal(t, p.SleepsElsewhereFirst(planDay+3), false)
}

func TestAGuestWhoIsBeingMovedIsNotAskedToGiveUpEitherRoom(t *testing.T) {
	for _, stopped := range []bool{false, true} {
		in := planOn(4)
		in.Beds = []arrivals.JourneyBed{planBed('A', core.StateArrived, 0, 10), planBed('B', core.StateConfirmed, 4, 10)}
		in.Beds[0].Stopped = stopped
		p := arrivals.PlanOf(in)
		expect.Equal(t, slices.ContainsFunc(p.Gaps(), func(g command.Gap) bool { return g.Kind == core.GapDouble }), !stopped)
	}
}

func TestADriverHearsWhenAnotherBedReplacesTheFirst(t *testing.T) {
	in := planOn(-5)
	in.Beds = []arrivals.JourneyBed{planBed('A', core.StateCancelled, 0, 10), planBed('B', core.StateConfirmed, 0, 10)}
	in.Beds[0].Accepted, in.Beds[0].Ended, in.Beds[1].Accepted = 100, 300, 400
	p := arrivals.PlanOf(in)
	expect.Equal(t, p.Redirected(in.Arrival.Facts.At, 200), 400)
	expect.Equal(t, p.Redirected(in.Arrival.Facts.At, 350), 0)
}

func TestAStoppedNextRoomDoesNotShortenThePresentStay(t *testing.T) {
	in := planOn(4)
	in.Beds = []arrivals.JourneyBed{planBed('A', core.StateArrived, 0, 10), planBed('B', core.StateConfirmed, 6, 10)}
	in.Beds[1].Stopped = true
	p := arrivals.PlanOf(in)
	first := p.Runs()[0]
	expect.Equal(t, runName(first), "A")
	expect.Equal(t, first.Nights, planNights(0, 10))
}
