package today

import (
	"cmp"
	"slices"
	"sort"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// addBusyVolunteers only reads those who could have a clash or be over their limit, because a lead may answer for hundreds.
func (g *gatherer) addBusyVolunteers() {
	var people []core.ID
	merges, accepted, soon := g.merges(), map[core.ID]int{}, map[core.ID]int{}
	for _, p := range g.rows.Pairings {
		if p.State != core.PairingAccepted || p.VolunteerLeft {
			continue
		}
		person := merges.Kept(p.Volunteer)
		accepted[person]++
		if accepted[person] == 2 {
			people = append(people, person)
		}
		if p.Kind.Latest(p.At) > g.Now && p.At.Date() <= g.Today+guests.PickupAhead+1 {
			soon[person]++
		}
	}

	for _, person := range people {
		mayClash := soon[person] >= 2
		if mayClash || g.everHadLimitBelow(person, accepted[person]) {
			load, err := match.WorkloadOf(g.View, person)
			g.store.Keep(err)
			g.rows.BusyVolunteers = append(g.rows.BusyVolunteers, load)
		}
	}
}

func (g *gatherer) everHadLimitBelow(person core.ID, count int) bool {
	profiles, err := g.View.Index().Descriptions(person)
	g.store.Keep(err)
	return slices.ContainsFunc(profiles, func(e *core.Entry) bool {
		profile, ok := e.Fact.(*core.VolunteerDescribed)
		return ok && profile.Limit > 0 && profile.Limit < count
	})
}

// addWishesToMove opens the volunteers' recent notes, and keeps those that hold one.
func (g *gatherer) addWishesToMove() {
	noted := g.rows.WishesToMove
	g.rows.WishesToMove = nil
	for _, wish := range noted {
		if !g.ActsFor(wish.Org) {
			continue
		}
		wish.On = g.store.PairingDetails(wish.Pairing, wish.Arrival).WantsToMove
		if !wish.On.IsZero() {
			g.rows.WishesToMove = append(g.rows.WishesToMove, wish)
		}
	}
}

// AgreedOuting is one-off help that a guest may not have heard about.
type AgreedOuting struct {
	waiting.OutingNews
	Help    core.OfferKind
	Landing core.Instant
}

// addOutings adds those that guests have yet to hear about.
func (g *gatherer) addOutings() {
	for _, outing := range g.store.AgreedOutings() {
		if !waiting.IsOuting(outing.Help) || g.store.IsHidden(outing.Arrival) {
			continue
		}
		words, err := volunteers.WordsOfOffer(g.View, outing.Of)
		g.store.Keep(err)
		outing.Title = cmp.Or(words[core.FieldTitle], outing.Help.Label())
		outing.Place = words[core.FieldOffers]
		outing.Lands = outing.Landing.Date()
		g.addIfUntold(outing.OutingNews, 0)
	}
}

// addIfUntold counts only the last thing that a guest heard, because plans can change back.
func (g *gatherer) addIfUntold(n waiting.OutingNews, since core.Clock) {
	if cause, found := g.store.LastOutingCall(n.Arrival, n.Told().Key.Kind, since); found {
		n.Heard = cause
	}
	if n.IsDue(g.Today) {
		g.rows.Outings = append(g.rows.Outings, n)
	}
}

// GatherEvents compares the directory's events with those in each guest's pack. It needs the journeys.
func GatherEvents(store Records, rows *Rows) {
	g := newGatherer(store, rows)
	changes := g.statements(core.DirectorySet{})
	if len(changes) == 0 {
		return
	}

	type edition struct {
		org     string
		changes int
	}
	editions := map[edition][]directory.Item{}
	eventsIn := func(e edition) []directory.Item {
		if _, isKnown := editions[e]; !isKnown {
			editions[e] = directory.Of(g.Sys, changes[:e.changes], e.org, g.Today).Find(directory.Filter{Category: directory.Event, All: true})
		}
		return editions[e]
	}

	for _, j := range rows.Journeys {
		guest := store.FoldedGuest(j.Arrival)
		sent := guest.PackSent()
		if sent == 0 || guest.Closed || !slices.Contains(g.trusts, j.Org) {
			continue
		}
		inPack := sort.Search(len(changes), func(i int) bool { return changes[i].Clock > sent })
		if inPack == len(changes) {
			continue
		}
		was, now := eventsIn(edition{j.Org, inPack}), eventsIn(edition{j.Org, len(changes)})
		for _, n := range waiting.EventNews(guest, was, now, g.Today) {
			g.addIfUntold(n, sent)
		}
	}
}
