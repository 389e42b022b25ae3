package marketplace

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
)

// In these plans Ada lands at 15:00 on day 0, and wants 10 nights.
var planDay = NewDate(2027, time.March, 10)

func planNights(from, to Date) Range { return Range{planDay + from, planDay + to} }

func planOn(day Date) JourneyInput {
	facts := ArrivalFacts{At: londonTime(planDay, 15*time.Hour), Airport: "LHR", Nights: 10}
	return JourneyInput{Arrival: &Arrival{Facts: facts}, Now: londonTime(planDay+day, 9*time.Hour)}
}

func planBed(name byte, state BookingState, from, to Date) JourneyBed {
	b := PlannedBed{Booking: ID{name}, Room: ID{name}, State: state, Dates: planNights(from, to)}
	if state == StateArrived {
		b.ArrivedOn = b.Dates.From
	}
	if state == StateAccepted {
		b.Deadline = startOf(planDay + 100)
	}
	return JourneyBed{PlannedBed: b}
}

func planHotel(in *JourneyInput, from, to Date) {
	in.Arrival.Arranged = append(in.Arrival.Arranged, Arrangement{Gap: GapBed, Days: planNights(from, to)})
}

func planDriver(in *JourneyInput, name byte, stopped bool) {
	pickup := PlannedPickup{Pairing: ID{name}, State: PairingAccepted, At: in.Arrival.Facts.At}
	in.Pairings = append(in.Pairings, JourneyPairing{PlannedPickup: pickup, Kind: OfferPickup, Stopped: stopped})
}

func runName(r Run) string {
	switch {
	case r.Bed != nil:
		return string(r.Bed.Booking[:1])
	case r.OwnHome:
		return "home"
	case r.Outside != nil:
		return "hotel"
	case r.Imported:
		return "imported"
	case r.Why == CauseUnavailable:
		return "lost"
	}
	return "none"
}

func TestAPlanAccountsForEachNight(t *testing.T) {
	unapproved := []Gap{misfit(CauseUnapproved, ID{'A'}, planNights(0, 10), endOfTime)}
	staying := func(in *JourneyInput) { in.Beds[0], in.Now = planBed('A', StateArrived, 0, 10), planOn(4).Now }
	for name, c := range map[string]struct {
		change func(*JourneyInput)
		want   string
	}{
		"as booked":      {func(*JourneyInput) {}, "A 0-10"},
		"only requested": {func(in *JourneyInput) { in.Beds[0].State = StateRequested }, "none 0-10"},
		"suspended":      {func(in *JourneyInput) { in.Beds[0].Out = CauseSuspended }, "none 0-10"},
		"a hotel first":  {func(in *JourneyInput) { planHotel(in, 0, 3) }, "hotel 0-3, A 3-10"},
		"not approved":   {func(in *JourneyInput) { in.Misfits = unapproved }, "lost 0-10"},
		"a later flight": {func(in *JourneyInput) { in.Arrival.Facts.At += 2 * 86400 }, "A 2-10, none 10-12"},
		"stopped, with a hotel": {func(in *JourneyInput) {
			in.Beds[0].Stopped = true
			planHotel(in, 0, 3)
		}, "hotel 0-3, lost 3-10"},
		"not approved after she moved in": {func(in *JourneyInput) {
			staying(in)
			in.Misfits = unapproved
		}, "A 0-10"},
		"stopped after she moved in": {func(in *JourneyInput) {
			staying(in)
			in.Beds[0].Stopped, in.Beds[0].StoppedOn = true, planDay+4
			planHotel(in, 0, 10) // which she never used
			planHotel(in, 4, 6)
		}, "A 0-4, hotel 4-6, lost 6-10"},
		"stopped, and then the host was removed": {func(in *JourneyInput) {
			staying(in)
			in.Beds[0].Stopped, in.Beds[0].StoppedOn, in.Beds[0].Out = true, planDay+4, CauseGone
			planHotel(in, 0, 10) // which she never used
		}, "lost 4-10"},
		"a confirmed move": {func(in *JourneyInput) {
			staying(in)
			in.Beds = append(in.Beds, planBed('B', StateConfirmed, 6, 10))
		}, "A 0-6, B 6-10"},
		"her own home": {func(in *JourneyInput) {
			staying(in)
			in.Beds[0].State, in.Beds[0].LeftOn, in.Beds[0].Reason = StateEndedEarly, planDay+3, ReasonFoundOwnHome
		}, "A 0-3, home 3-999"},
		"a stopped room until her own home": {func(in *JourneyInput) {
			in.Beds[0].Stopped, in.Arrival.Housing.From = true, planDay+6
		}, "lost 0-6, home 6-999"},
		"an imported stay": {func(in *JourneyInput) {
			in.Beds, in.Imported, in.Now = nil, []Range{planNights(0, 4)}, planOn(4).Now
		}, "imported 0-4, none 4-10"},
	} {
		t.Run(name, func(t *testing.T) {
			in := planOn(-5)
			in.Beds = []JourneyBed{planBed('A', StateConfirmed, 0, 10)}
			c.change(&in)
			p := PlanOf(in)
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
			from := Date(rapid.IntRange(-2, 9).Draw(t, "from"))
			to := from + Date(rapid.IntRange(1, 12).Draw(t, "nights"))
			state := rapid.SampledFrom([]BookingState{StateDraft, StateRequested, StateAccepted, StateConfirmed, StateCancelled}).Draw(t, "state")
			if state == StateDraft {
				planHotel(&in, from, to)
				continue
			}
			b := planBed('A'+byte(i), state, from, to)
			b.Stopped = rapid.Bool().Draw(t, "stopped")
			in.Beds = append(in.Beds, b)
		}
		p := PlanOf(in)
		for day := range Date(10) {
			night := planNights(day, day+1)
			runs := slices.DeleteFunc(p.Runs(), func(r Run) bool { return !r.Nights.Overlaps(night) })
			lacks := slices.ContainsFunc(p.Gaps(), func(g Gap) bool { return g.Kind == GapBed && g.Holds.Has(in.Now) && g.Nights.Overlaps(night) })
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
	taxi := func(in *JourneyInput, day Date) {
		in.Arrival.Arranged = []Arrangement{{Gap: GapPickup, Days: planNights(day, day+1)}}
	}
	for name, c := range map[string]struct {
		change func(*JourneyInput)
		want   string
	}{
		"a driver":               {func(in *JourneyInput) { planDriver(in, 'D', false) }, ""},
		"a stopped driver":       {func(in *JourneyInput) { planDriver(in, 'D', true) }, "No pickup"},
		"a taxi":                 {func(in *JourneyInput) { taxi(in, 0) }, ""},
		"a taxi for another day": {func(in *JourneyInput) { taxi(in, -1) }, "Flight changed"},
		"a taxi for another time": {func(in *JourneyInput) {
			taxi(in, 0)
			in.Arrival.LandsSince = in.Now
		}, "Flight changed"},
		"a stopped driver who is replaced": {func(in *JourneyInput) {
			planDriver(in, 'D', true)
			planDriver(in, 'E', false)
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			in, got := planOn(-30), ""
			c.change(&in)
			p := PlanOf(in)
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
	in.Beds = []JourneyBed{planBed('A', StateConfirmed, 3, 10)}
	p := PlanOf(in)
	expect.Equal(t, p.SleepsElsewhereFirst(planDay+3), false)
	planHotel(&in, 0, 3)
	expect.Equal(t, p.SleepsElsewhereFirst(planDay+3), true)
	in.Arrival.Facts.At += 4 * 86400 // she misses the hotel
	expect.Equal(t, p.SleepsElsewhereFirst(planDay+3), false)
}

func TestAGuestWhoIsBeingMovedIsNotAskedToGiveUpEitherRoom(t *testing.T) {
	for _, stopped := range []bool{false, true} {
		in := planOn(4)
		in.Beds = []JourneyBed{planBed('A', StateArrived, 0, 10), planBed('B', StateConfirmed, 4, 10)}
		in.Beds[0].Stopped = stopped
		p := PlanOf(in)
		expect.Equal(t, slices.ContainsFunc(p.Gaps(), func(g Gap) bool { return g.Kind == GapDouble }), !stopped)
	}
}

func TestAStayThatEndsNeedsANextHomeWhateverTheSteps(t *testing.T) {
	for name, c := range map[string]struct {
		day  Date
		home NextHome
		want bool
	}{
		"too early to chase":   {day: 25},
		"2 weeks to go":        {day: 26, want: true},
		"19 days after":        {day: 59, want: true},
		"long ago":             {day: 100},
		"still looking":        {100, NextHome{State: HomeLooking}, true},
		"a home in time":       {38, NextHome{State: HomeFound, From: planDay + 40}, false},
		"a home too late":      {38, NextHome{State: HomeFound, From: planDay + 45}, true},
		"needs no help at all": {38, NextHome{State: HomeNotNeeded}, false},
	} {
		in := planOn(c.day)
		in.System, in.Beds, in.Arrival.journey.home = &System{}, []JourneyBed{planBed('A', StateArrived, 0, 40)}, c.home
		j, err := JourneyOf(in)
		expect.NoError(t, err)
		expect.Equal(t, j.MustMoveOn, c.want, name)
		expect.Equal(t, len(j.StayLacks()) > 0, c.want, name)
	}
}

func TestADriverHearsWhenAnotherBedReplacesTheFirst(t *testing.T) {
	in := planOn(-5)
	in.Beds = []JourneyBed{planBed('A', StateCancelled, 0, 10), planBed('B', StateConfirmed, 0, 10)}
	in.Beds[0].Accepted, in.Beds[0].Ended, in.Beds[1].Accepted = 100, 300, 400
	p := PlanOf(in)
	expect.Equal(t, p.Redirected(in.Arrival.Facts.At, 200), 400)
	expect.Equal(t, p.Redirected(in.Arrival.Facts.At, 350), 0)
}

func TestSilenceOutlastsABuddy(t *testing.T) {
	in := planOn(30)
	in.System = &System{}
	in.Pairings = []JourneyPairing{{PlannedPickup: PlannedPickup{State: PairingEnded}, Kind: OfferBuddy, Heard: planDay + 5}}
	j, err := JourneyOf(in)
	expect.NoError(t, err)
	expect.Equal(t, j.StayLacks()[0].Label, "no contact for 25 days")
}

func TestANewRentPutsThePackOutOfDate(t *testing.T) {
	p := planner{log: &journeyLog{}, Journey: Journey{beds: []JourneyBed{{}}}}
	sent := &StepTicked{Step: StepPack, State: StepDone}
	expect.Equal(t, p.editsSince(sent), "")
	p.beds[0].RentChanged = 1
	expect.Equal(t, p.editsSince(sent), "the rent has changed")
}

func TestNoAirportDoesNotMeanNoPickupIsNeeded(t *testing.T) {
	for route, want := range map[Route]bool{RouteInternational: true, RouteDomestic: false} {
		in := planOn(-3)
		in.System, in.Template, in.Brief = &System{}, BuiltinTemplate(), true
		in.Arrival.Facts.Airport, in.Arrival.Facts.Route = "", route
		j, err := JourneyOf(in)
		expect.NoError(t, err)
		expect.Equal(t, j.LacksAirport(), want)
	}
}
