package today

import (
	"maps"
	"slices"

	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers/match"
)

// MaybeUncounted is a booking under which a guest may have slept.
type MaybeUncounted struct {
	probable.UncountedCandidate
	Guest core.ID
	Org   string
	Ended core.Instant
}

// Uncounted returns the nights of the last year that the user's guests may have slept, and that no report counts.
func Uncounted(store Records) []probable.UncountedDoubt {
	var rows Rows
	newGatherer(store, &rows).addUncounted()
	return rows.Uncounted
}

func (g *gatherer) addUncounted() {
	denials, err := probable.Denials(g.View)
	g.store.Keep(err)
	g.rows.NotMovedIn = denials
	if len(g.trusts) == 0 {
		return
	}

	for _, b := range g.store.MaybeUncounted() {
		b.Denied = denials[core.NotMovedIn{Org: b.Org, Booking: b.Booking}]
		isAnswered := !b.Ended.IsZero() && b.Denied >= b.Ended.Date() // so its room need not be folded
		if isAnswered || g.store.IsHidden(b.Guest) {
			continue
		}
		doubt, err := probable.DoubtAbout(g.View, b.UncountedCandidate)
		g.store.Keep(err)
		if doubt != nil {
			g.rows.Uncounted = append(g.rows.Uncounted, *doubt)
		}
	}
}

// addMaybeTwins adds the overlapping bookings in listings that may be one bed, until both guests have arrived.
func (g *gatherer) addMaybeTwins() {
	hosts := slices.AppendSeq(slices.Clone(g.merges().AllKept()), maps.Keys(members.FormerUsers(g.View)))
	if len(hosts) == 0 || !g.store.SeesAll(visibility.Stays) {
		return
	}
	for _, pair := range g.store.OverlapsOfHosts(hosts) {
		room, _ := g.store.Booking(pair.Booking)
		other, _ := g.store.Booking(pair.Other)
		if room == nil || other == nil || g.store.IsAgreementHidden(pair.Booking) {
			continue
		}
		if rooms.MayShareBed(g.View, room, other) {
			g.rows.MaybeTwins = append(g.rows.MaybeTwins, pair)
		}
	}
}

// ListingWords is a listing's public text.
type ListingWords struct {
	Room, Home core.ID
	IsHome     bool
	Text       string
	Sealed     string // where its private details are, for the store
}

// mostCompared limits the listings that are always compared with their addresses, because decrypting is slow.
const mostCompared = 100

// addGiveaways adds the listings that the user can edit, and whose words give away the home.
func (g *gatherer) addGiveaways() {
	for i, l := range g.store.EditableListings() {
		var known giveaway.Known
		if l.IsHome && (i < mostCompared || giveaway.MayNumberHouse(l.Text)) {
			known.Address, known.DoorNotes = g.store.PrivateDetails(&l)
		}
		if _, found := giveaway.Hide(l.Text, l.IsHome, known); found != nil {
			g.rows.Giveaways = append(g.rows.Giveaways, l.Room)
		}
	}
}

// addAwaitedHosts adds the hosts and volunteers whom a lead has listed, and who are not yet members.
func (g *gatherer) addAwaitedHosts() {
	if !g.Me.Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return
	}
	all, isSeen := g.statements(core.HostAwaited{}), map[core.ID]bool{}
	for _, s := range all {
		awaited, ok := s.Fact.(*core.HostAwaited)
		if !ok || awaited.Room.IsZero() || isSeen[awaited.Room] || !g.ActsFor(awaited.Org) {
			continue
		}
		isSeen[awaited.Room] = true
		if g.store.HasNoOwner(awaited.Room) {
			g.store.Keep(g.addAwaitedHost(awaited.Room))
		}
	}

	var err error
	if len(all) > 0 {
		g.rows.AwaitedHelp, err = imports.AwaitedVolunteers(g.View)
		g.store.Keep(err)
	}
	g.rows.Named, err = match.WaitingHelpers(g.View, all)
	g.store.Keep(err)
}

func (g *gatherer) addAwaitedHost(id core.ID) error {
	room, err := g.View.Room(id)
	if err != nil {
		return err
	}
	host, err := imports.AwaitedHost(g.View, room)
	if host.HostName != "" {
		g.rows.AwaitedHosts = append(g.rows.AwaitedHosts, AwaitedHost{Room: id, Name: host.HostName, Email: host.Email, Phone: host.Phone})
	}
	return err
}
