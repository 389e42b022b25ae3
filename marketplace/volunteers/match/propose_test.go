package match_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// loads returns how many people each volunteer of a proposal has, the fewest first.
func loads(p *match.Proposal) []int {
	people := map[core.ID]int{}
	for _, line := range p.Matched {
		people[line.Volunteers[0].Person]++
	}
	return slices.Sorted(maps.Values(people))
}

func (w *world) propose(kind core.OfferKind) *match.Proposal {
	return read(w, match.Propose, match.Choice{Kind: kind})
}

func TestPropose(t *testing.T) {
	play(t, map[string]func(*world){
		"the load is spread, and nobody is asked for twice": func(w *world) {
			w.offers(core.OfferBuddy, 3, "Ann", "Bea", "Cy")
			for range 6 {
				w.lead.Arrival()
			}
			w.lead.Do(arrivals.RecordAnswers{Arrival: w.lead.Arrival(), Buddy: core.WishNo})
			p := w.propose(core.OfferBuddy)
			expect.Equal(w.t, loads(p), []int{2, 2, 2})
			w.lead.Do(p.Ask(map[int]error{}))
			refusals := map[int]error{}
			expect.Len(w.t, w.lead.Do(p.Ask(refusals)).Refs, 0)
			p.DropRefused(refusals)
			expect.Contains(w.t, p.Unmatched[5].Why, "A volunteer has already been asked")
			expect.Contains(w.t, w.propose(core.OfferBuddy).Summary(), "nobody needs this type of help")
		},
		"a flight shares a car, counting families": func(w *world) {
			w.offers(core.OfferPickup, 4, "Ann", "Bea", "Cy", "Di")
			for _, needs := range []core.Needs{0, 0, core.NeedCouple, core.NeedCouple | core.NeedChildren} {
				w.landing(0, "LHR", needs)
			}
			expect.Len(w.t, loads(w.propose(core.OfferPickup)), 2)
		},
		"a car full is one request, and a latecomer joins it": func(w *world) {
			w.offers(core.OfferPickup, 5, "Ann", "Bea", "Cy")
			for range 4 {
				w.lead.Arrival()
			}
			first := w.propose(core.OfferPickup)
			w.lead.Do(first.Ask(map[int]error{}))
			driver := first.Matched[0].Volunteers[0]
			expect.Equal(w.t, []int{strings.Count(driver.Reasons[0], ", "), strings.Count(driver.Reasons[0], " and ")}, []int{1, 1})
			expect.Equal(w.t, read(w, match.WorkloadOf, driver.Person).Asked, 1)
			w.lead.Arrival()
			expect.Equal(w.t, w.propose(core.OfferPickup).Matched[0].Volunteers[0].Name, driver.Name)
		},
		"nobody drives to two airports at once, whatever their offers": func(w *world) {
			w.offers(core.OfferPickup, 4, "Ann", "Ann")
			w.landing(0, "LHR", 0)
			w.landing(3, "LGW", 0)
			expect.Equal(w.t, loads(w.propose(core.OfferPickup)), []int{1})
		},
		"a driver who declined a time is not said to have been asked for everyone": func(w *world) {
			w.offers(core.OfferPickup, 4, "Ann")
			first := w.lead.Arrival()
			w.lead.Do(inTurn(first, core.OfferPickup))
			w.answers("Ann", first, false)
			later := read(w, match.Propose, match.Choice{Kind: core.OfferPickup, Arrivals: []core.ID{w.lead.Arrival()}})
			expect.Contains(w.t, later.Unmatched[0].Why, "already said they are not free at that time")
		},
		"two flights at one time are two trips": func(w *world) {
			w.offers(core.OfferPickup, 4, "Ann", "Bea")
			for _, flight := range []string{"BA 076", "ba76", "AI 131"} {
				w.lead.Arrival(func(c *arrivals.RecordArrival) { c.Personal.Flight = flight })
			}
			expect.Equal(w.t, loads(w.propose(core.OfferPickup)), []int{1, 2})
		},
		"the rest fit around the lead's choice": func(w *world) {
			offers, asha := w.offers(core.OfferBuddy, 1, "Ann", "Bea"), w.landing(-1, "LHR", 0)
			w.lead.Arrival()
			for i, offer := range offers {
				p := read(w, match.Propose, match.Choice{Kind: core.OfferBuddy, Order: map[core.ID][]core.ID{asha: {offer}}})
				expect.Equal(w.t, []core.ID{p.Matched[0].Volunteers[0].Offer, p.Matched[1].Volunteers[0].Offer}, []core.ID{offer, offers[1-i]})
			}
		},
		"three requests in 14 days": func(w *world) {
			w.offers(core.OfferBuddy, 9, "Ann")
			for range 5 {
				w.lead.Arrival()
			}
			w.lead.Do(w.propose(core.OfferBuddy).Ask(map[int]error{}))
			w.wait(13*24, w.lead)
			expect.Len(w.t, w.propose(core.OfferBuddy).Matched, 0)
			w.wait(25, w.lead)
			expect.Len(w.t, w.propose(core.OfferBuddy).Matched, 2)
		},
	})
}

// smallCase restates the rules by themselves, so that trying every assignment checks the solver independently.
type smallCase struct {
	kind       core.OfferKind
	people     []traveller
	volunteers []helper
}

type traveller struct {
	hours, seats int
	airport      string
}

type helper struct {
	capacity, limit int
	airport         string
	has             []traveller
}

func (c *smallCase) allows(h helper) bool {
	asks, lasts := map[int]bool{}, 84*24
	if c.kind == core.OfferPickup {
		lasts = 4
	}
	for i, x := range h.has {
		people, seats := 0, 0
		for _, y := range h.has {
			if y.hours > x.hours || x.hours >= y.hours+lasts {
				continue
			}
			if c.kind == core.OfferPickup && (y.hours != x.hours || y.airport != x.airport || h.airport != "" && h.airport != x.airport) {
				return false
			}
			people, seats = people+1, seats+y.seats
		}
		if c.kind == core.OfferPickup {
			i = x.hours
		}
		if asks[i] = true; seats > h.capacity || h.limit > 0 && people > h.limit {
			return false
		}
	}
	return len(asks) <= 3
}

func (c *smallCase) most(rest []traveller) int {
	if len(rest) == 0 {
		return 0
	}
	best := c.most(rest[1:])
	for i := range c.volunteers {
		h := &c.volunteers[i]
		if h.has = append(h.has, rest[0]); c.allows(*h) {
			best = max(best, 1+c.most(rest[1:]))
		}
		h.has = h.has[:len(h.has)-1]
	}
	return best
}

func (w *world) randomCase(random *rand.Rand, kind core.OfferKind) *smallCase {
	c, airports := &smallCase{kind: kind}, []string{"LHR", "LGW", ""}
	for i := range 1 + random.IntN(3) {
		h := helper{capacity: 1 + random.IntN(4), limit: random.IntN(4), airport: airports[random.IntN(3)]}
		facts := core.OfferFacts{Kind: kind, Capacity: h.capacity}
		if h.airport != "" {
			facts.Airports = []string{h.airport}
		}
		w.offer(fmt.Sprint("Volunteer ", i), facts)
		w.describe(fmt.Sprint("Volunteer ", i), volunteers.VolunteerProfile{Limit: h.limit})
		c.volunteers = append(c.volunteers, h)
	}
	for range 4 + random.IntN(6) {
		x := traveller{hours: 3 * random.IntN(8), seats: max(random.IntN(4), 1), airport: airports[random.IntN(2)]}
		if kind == core.OfferBuddy {
			x.hours, x.seats = x.hours*10*24, 1
		}
		w.landing(x.hours, x.airport, []core.Needs{0, core.NeedCouple, core.NeedCouple | core.NeedChildren}[x.seats-1])
		c.people = append(c.people, x)
	}
	return c
}

func TestAsManyAreMatchedAsByExactSearch(t *testing.T) {
	for seed := range expect.Rounds(uint64(400)) {
		w, kind := newWorld(t), []core.OfferKind{core.OfferPickup, core.OfferBuddy}[seed%2]
		c := w.randomCase(rand.New(rand.NewPCG(seed, 32)), kind)
		p := w.propose(kind)
		expect.Len(t, p.Matched, c.most(c.people), seed)
		for _, line := range p.Unmatched {
			expect.NotEqual(t, line.Why, "", seed)
		}
		w.lead.Do(p.Ask(map[int]error{}))
		for _, line := range slices.Backward(p.Matched) { // every volunteer can accept all that was proposed
			w.answers(line.Volunteers[0].Name, line.Arrival, true)
		}
	}
}

func BenchmarkSmallCohorts(b *testing.B) {
	matched, possible, random := 0, 0, rand.New(rand.NewPCG(1, 1))
	for b.Loop() {
		w, kind := newWorld(b), []core.OfferKind{core.OfferPickup, core.OfferBuddy}[random.IntN(2)]
		c := w.randomCase(random, kind)
		matched, possible = matched+len(w.propose(kind).Matched), possible+c.most(c.people)
	}
	b.ReportMetric(100*float64(matched)/float64(possible), "%of-exact")
}

// world starts on a Monday morning. Its arrivals land at Heathrow five weeks later.
type world struct {
	*markettest.World
	t       testing.TB
	lead    *markettest.Device
	helpers map[string]*markettest.Device
}

func newWorld(t testing.TB) *world {
	w := &world{World: markettest.NewWorld(t), t: t, helpers: map[string]*markettest.Device{}}
	w.AssumeNo(markettest.Ties)
	w.lead = w.Join("Tom Price", "RA2", core.RoleLead)
	return w
}

func play(t *testing.T, cases map[string]func(*world)) {
	for name, steps := range cases {
		t.Run(name, func(t *testing.T) { steps(newWorld(t)) })
	}
}

func (w *world) offer(name string, facts core.OfferFacts) core.ID {
	if w.helpers[name] == nil {
		w.helpers[name] = w.Join(name, "RXX", core.RoleVolunteer)
	}
	return w.helpers[name].Do(volunteers.MakeOffer{Facts: facts}).Began[0]
}

func (w *world) offers(kind core.OfferKind, capacity int, names ...string) (all []core.ID) {
	for _, name := range names {
		all = append(all, w.offer(name, core.OfferFacts{Kind: kind, Capacity: capacity}))
	}
	return all
}

func (w *world) describe(name string, p volunteers.VolunteerProfile) {
	w.helpers[name].Do(volunteers.DescribeVolunteer{Profile: p})
	w.Later()
}

// landing records someone who lands some hours after the usual time.
func (w *world) landing(hours int, airport string, needs core.Needs) core.ID {
	return w.lead.Arrival(func(c *arrivals.RecordArrival) {
		c.Facts.At, c.Facts.Airport, c.Facts.Needs = c.Facts.At+core.Instant(hours*3600), airport, needs
	})
}

func read[Q, A any](w *world, query func(command.View, Q) (A, error), q Q) A {
	w.t.Helper()
	answer, err := match.Read(w.t.Context(), w.lead, query, q)
	if err != nil {
		w.t.Fatal(err)
	}
	return answer
}

func inTurn(arrival core.ID, kind core.OfferKind, offers ...core.ID) match.AskInTurn {
	return match.AskInTurn{Requests: []match.Request{{Need: match.Need{Arrival: arrival, Kind: kind}, Offers: offers}}}
}

func (w *world) pairings(name string, arrival core.ID) (all []*core.Pairing) {
	for _, id := range w.OfferIDs() {
		for _, p := range w.Offer(id).Pairings {
			if w.Offer(id).Facts.Volunteer == w.helpers[name].Person && p.Facts.Arrival == arrival {
				all = append(all, p)
			}
		}
	}
	return all
}

func (w *world) latest(name string, arrival core.ID) core.ID {
	all := w.pairings(name, arrival)
	return all[len(all)-1].ID
}

// does lets a volunteer act, and the lead's computer follow it up.
func (w *world) does(name string, c command.Command) {
	w.t.Helper()
	w.Later()
	w.helpers[name].Do(c)
	w.lead.TakeTurns()
}

func (w *world) answers(name string, arrival core.ID, accept bool) {
	w.t.Helper()
	w.does(name, volunteers.AnswerPairing{Pairing: w.latest(name, arrival), Accept: accept})
}

func (w *world) wait(hours time.Duration, on *markettest.Device) {
	w.Advance(hours * time.Hour)
	on.TakeTurns()
}

func (w *world) expectPairings(arrival core.ID, want string) {
	w.t.Helper()
	var got []string
	for name := range w.helpers {
		for _, p := range w.pairings(name, arrival) {
			got = append(got, name+" "+p.StateAt(w.Instant()).String())
		}
	}
	slices.Sort(got)
	expect.Equal(w.t, strings.Join(got, ", "), want)
}

func (w *world) search(arrival core.ID) *match.Search {
	return &read(w, match.Searches, []core.ID{arrival})[0]
}
