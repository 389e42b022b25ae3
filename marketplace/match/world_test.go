package match_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/match"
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
	w.lead = w.Join("Tom Price", "RA2", m.RoleLead)
	return w
}

func play(t *testing.T, cases map[string]func(*world)) {
	for name, steps := range cases {
		t.Run(name, func(t *testing.T) { steps(newWorld(t)) })
	}
}

func (w *world) offer(name string, facts m.OfferFacts) m.ID {
	if w.helpers[name] == nil {
		w.helpers[name] = w.Join(name, "RXX", m.RoleVolunteer)
	}
	return w.helpers[name].Do(m.MakeOffer{Facts: facts}).Began[0]
}

func (w *world) offers(kind m.OfferKind, capacity int, names ...string) (all []m.ID) {
	for _, name := range names {
		all = append(all, w.offer(name, m.OfferFacts{Kind: kind, Capacity: capacity}))
	}
	return all
}

func (w *world) describe(name string, p m.VolunteerProfile) {
	w.helpers[name].Do(m.DescribeVolunteer{Profile: p})
	w.Later()
}

// landing records someone who lands some hours after the usual time.
func (w *world) landing(hours int, airport string, needs m.Needs) m.ID {
	return w.lead.Arrival(func(c *m.RecordArrival) {
		c.Facts.At, c.Facts.Airport, c.Facts.Needs = c.Facts.At+m.Instant(hours*3600), airport, needs
	})
}

func read[Q, A any](w *world, query func(m.View, Q) (A, error), q Q) A {
	w.t.Helper()
	answer, err := match.Read(w.t.Context(), w.lead, query, q)
	if err != nil {
		w.t.Fatal(err)
	}
	return answer
}

func inTurn(arrival m.ID, kind m.OfferKind, offers ...m.ID) match.AskInTurn {
	return match.AskInTurn{Requests: []match.Request{{Need: match.Need{Arrival: arrival, Kind: kind}, Offers: offers}}}
}

func (w *world) pairings(name string, arrival m.ID) (all []*m.Pairing) {
	for _, id := range w.OfferIDs() {
		for _, p := range w.Offer(id).Pairings {
			if w.Offer(id).Facts.Volunteer == w.helpers[name].Person && p.Facts.Arrival == arrival {
				all = append(all, p)
			}
		}
	}
	return all
}

func (w *world) latest(name string, arrival m.ID) m.ID {
	all := w.pairings(name, arrival)
	return all[len(all)-1].ID
}

// does lets a volunteer act, and the lead's computer follow it up.
func (w *world) does(name string, c m.Command) {
	w.t.Helper()
	w.Later()
	w.helpers[name].Do(c)
	w.lead.TakeTurns()
}

func (w *world) answers(name string, arrival m.ID, accept bool) {
	w.t.Helper()
	w.does(name, m.AnswerPairing{Pairing: w.latest(name, arrival), Accept: accept})
}

func (w *world) wait(hours time.Duration, on *markettest.Device) {
	w.Advance(hours * time.Hour)
	on.TakeTurns()
}

func (w *world) expectPairings(arrival m.ID, want string) {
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

func (w *world) search(arrival m.ID) *match.Search {
	return &read(w, match.Searches, []m.ID{arrival})[0]
}
