package markettest

import (
	"slices"
	"sync"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/duty"
	"settle.example/settle/marketplace/members"
)

// replica is the folds of a set of entries.
type replica struct {
	sys      *core.System
	entries  map[core.ID][]*core.Entry // by subject, in fold order; the system's under its id
	kinds    map[core.ID]core.AggregateKind
	system   []*core.Entry
	born     map[core.ID]bool // subjects whose first entry is here
	homes    map[core.ID]*core.Home
	rooms    map[core.ID]*core.Room
	arrivals map[core.ID]*core.Arrival
	offers   map[core.ID]*core.Offer
	verdicts map[core.ID][]core.Verdict

	bookings map[core.ID]core.ID                   // the room of each
	pairings map[core.ID]core.ID                   // the offer of each
	stays    map[core.ID]map[core.ID]*core.Booking // bookings of each arrival
	inHome   map[core.ID]map[core.ID]bool          // rooms of each home
	imports  map[[16]byte]core.ID
	heads    map[core.DeviceID]uint64
	hasKind  map[string]bool
	clock    core.Clock

	offersBy, askedFor, described map[core.ID][]core.ID // see memoryIndex

	safety       map[command.SafetyList][]*core.Entry
	safetyCaches map[safetyCacheKey]*sync.Map
}

func newReplica() *replica {
	sys, _ := core.FoldSystem(nil, nil)
	return &replica{
		sys:      sys,
		entries:  map[core.ID][]*core.Entry{},
		kinds:    map[core.ID]core.AggregateKind{},
		born:     map[core.ID]bool{},
		homes:    map[core.ID]*core.Home{},
		rooms:    map[core.ID]*core.Room{},
		arrivals: map[core.ID]*core.Arrival{},
		offers:   map[core.ID]*core.Offer{},
		verdicts: map[core.ID][]core.Verdict{},
		bookings: map[core.ID]core.ID{},
		pairings: map[core.ID]core.ID{},
		stays:    map[core.ID]map[core.ID]*core.Booking{},
		inHome:   map[core.ID]map[core.ID]bool{},
		imports:  map[[16]byte]core.ID{},
		heads:    map[core.DeviceID]uint64{},
		hasKind:  map[string]bool{},

		offersBy: map[core.ID][]core.ID{}, askedFor: map[core.ID][]core.ID{},
		described: map[core.ID][]core.ID{},

		safety: map[command.SafetyList][]*core.Entry{}, safetyCaches: map[safetyCacheKey]*sync.Map{},
	}
}

// add adds entries in any order and folds the affected aggregates. It returns the affected rooms and offers.
func (r *replica) add(entries ...*core.Entry) (kept []core.ID) {
	touched := map[core.ID]bool{}
	system := false
	for _, e := range entries {
		r.heads[e.Ref.Device] = max(r.heads[e.Ref.Device], e.Ref.Seq)
		r.clock = max(r.clock, e.Clock)
		r.hasKind[e.Kind] = true
		_, kind, _, _ := core.NewFact(e.Kind, e.Version)
		if kind == core.AggregateSystem {
			r.system = insert(r.system, e)
			system = true
			continue
		}
		r.entries[e.Subject] = insert(r.entries[e.Subject], e)
		r.classify(e, kind)
		touched[e.Subject] = true
	}
	if system {
		r.foldSystem(touched)
	}
	for id := range touched {
		r.fold(id)
		if due, _ := r.keeps(id); due != nil {
			kept = append(kept, id)
		}
	}
	slices.SortFunc(kept, compareIDs)
	return kept
}

// keeps returns the duties of a room's or an offer's keeper, and who that is; nil for anything else.
func (r *replica) keeps(id core.ID) (due func(command.View) ([]core.Draft, error), keeper core.DeviceID) {
	if room := r.rooms[id]; room != nil {
		return func(v command.View) ([]core.Draft, error) { return duty.OfRoom(v, room) }, room.Keeper
	}
	if offer := r.offers[id]; offer != nil {
		return func(v command.View) ([]core.Draft, error) { return duty.OfOffer(v, offer) }, offer.Keeper
	}
	return nil, keeper
}

// classify sets a subject's kind. The birth entry decides. Until it arrives, the lowest kind among the other entries is
// used, so that the order of arrival does not matter.
func (r *replica) classify(e *core.Entry, kind core.AggregateKind) {
	old, ok := r.kinds[e.Subject]
	switch {
	case e.Subject == core.SubjectOf(e.Ref):
		r.born[e.Subject] = true
		r.kinds[e.Subject] = kind
	case !r.born[e.Subject] && kind != core.AggregateUnknown && (!ok || kind < old):
		r.kinds[e.Subject] = kind
	default:
		return
	}
	if old != r.kinds[e.Subject] { // what was folded of it under the other kind is gone
		delete(r.homes, e.Subject)
		delete(r.rooms, e.Subject)
		delete(r.arrivals, e.Subject)
		delete(r.offers, e.Subject)
	}
}

func insert(sorted []*core.Entry, e *core.Entry) []*core.Entry {
	i := len(sorted)
	for i > 0 && e.Before(sorted[i-1]) {
		i--
	}
	return slices.Insert(sorted, i, e)
}

// foldSystem folds the system and adds to touched what its devices wrote to.
func (r *replica) foldSystem(touched map[core.ID]bool) {
	before := r.sys
	clear(r.safetyCaches)
	var verdicts []core.Verdict
	r.sys, verdicts = core.FoldSystem(r.system, nil)
	r.verdicts[r.sys.ID] = verdicts
	if len(r.entries) == 0 {
		return
	}
	changed := map[core.DeviceID]bool{}
	for _, id := range members.ChangedDevices(before, r.sys) {
		changed[id] = true
	}
	caps := len(before.Caps) != len(r.sys.Caps)
	for id, entries := range r.entries {
		if caps || slices.ContainsFunc(entries, func(e *core.Entry) bool { return changed[e.Ref.Device] }) {
			touched[id] = true
		}
	}
}

func (r *replica) fold(id core.ID) {
	entries := r.entries[id]
	switch r.kinds[id] {
	case core.AggregateHome:
		r.homes[id], r.verdicts[id] = core.FoldHome(r.sys, entries)
	case core.AggregateRoom:
		r.rooms[id], r.verdicts[id] = core.FoldRoom(r.sys, entries)
		r.indexRoom(id)
	case core.AggregateArrival:
		r.arrivals[id], r.verdicts[id] = core.FoldArrival(r.sys, entries)
		if a := r.arrivals[id]; a != nil {
			r.remember(a.Facts.Import, id)
		}
	case core.AggregateStatement:
		_, r.verdicts[id] = core.FoldStatement(r.sys, entries)
		r.indexSafety(entries[0], len(r.verdicts[id]) == 0)
		switch f := entries[0].Fact.(type) {
		case *core.MemberContact:
			listUnder(r.described, f.Person, id)
		case *core.VolunteerDescribed:
			listUnder(r.described, f.Person, id)
		case *core.MovePlanned:
			listUnder(r.described, f.Booking, id)
			listUnder(r.described, f.Instead, id)
		case *core.StayAgreed:
			listUnder(r.described, f.Booking, id)
		case *core.BedShared:
			listUnder(r.described, f.Kept, id)
			listUnder(r.described, f.Other, id)
		}
	case core.AggregateOffer:
		r.offers[id], r.verdicts[id] = core.FoldOffer(r.sys, entries)
		if o := r.offers[id]; o != nil {
			r.remember(o.Facts.Import, id)
			listUnder(r.offersBy, o.Facts.Volunteer, id)
			for _, p := range o.Pairings {
				listUnder(r.askedFor, p.Facts.Arrival, id)
				r.pairings[p.ID] = id
			}
		}
	}
}

func (r *replica) indexRoom(id core.ID) {
	room := r.rooms[id]
	if room == nil {
		return
	}
	r.remember(room.Facts.Import, id)
	if home := room.Facts.Home; !home.IsZero() {
		if r.inHome[home] == nil {
			r.inHome[home] = map[core.ID]bool{}
		}
		r.inHome[home][id] = true
	}
	for _, b := range room.Bookings {
		r.bookings[b.ID] = id
		for _, person := range b.Facts.People {
			if r.stays[person] == nil {
				r.stays[person] = map[core.ID]*core.Booking{}
			}
			r.stays[person][b.ID] = b
		}
	}
}

func (r *replica) remember(key [16]byte, id core.ID) {
	if _, ok := r.imports[key]; !ok && key != [16]byte{} {
		r.imports[key] = id
	}
}

// births returns the subjects of a kind, in the order of their first entries.
func (r *replica) births(kind core.AggregateKind) []core.ID {
	var ids []core.ID
	for id, k := range r.kinds {
		if k == kind {
			ids = append(ids, id)
		}
	}
	slices.SortFunc(ids, func(a, b core.ID) int {
		if first, other := r.entries[a][0], r.entries[b][0]; first.Before(other) {
			return -1
		}
		return 1
	})
	return ids
}

func compareIDs(a, b core.ID) int { return slices.Compare(a[:], b[:]) }
