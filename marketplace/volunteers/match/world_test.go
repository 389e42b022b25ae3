package match_test

import (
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

// world starts on a Monday morning. Its arrivals land at Heathrow five weeks later.
type world struct {
	*markettest.World
	t       testing.TB
	lead    *markettest.Device
	helpers map[string]*markettest.Device
}

func newWorld(t testing.TB) *world {
	w := &world{World: markettest.NewWorld(t), t: t, helpers: map[string]*markettest.Device{}}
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
