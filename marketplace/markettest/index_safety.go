package markettest

import (
	"cmp"
	"slices"
	"sync"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
)

// indexSafety lists a statement of package safety while it is in effect.
func (r *replica) indexSafety(e *core.Entry, inEffect bool) {
	key, ok := safety.ListKeyOf(e)
	if !ok {
		return
	}
	r.safety[key.List] = slices.DeleteFunc(r.safety[key.List], func(other *core.Entry) bool { return other == e })
	if inEffect {
		r.safety[key.List] = insert(r.safety[key.List], e)
	}
	clear(r.safetyCaches)
}

func (memoryIndex) Safeguards() command.Safeguards { return safety.Guards{} }

type safetyCacheKey struct {
	device core.DeviceID
	today  core.Date
}

func (x memoryIndex) Cache() (*sync.Map, error) {
	key := safetyCacheKey{x.d.ID, x.d.world.Today()}
	if x.r.safetyCaches[key] == nil {
		x.r.safetyCaches[key] = &sync.Map{}
	}
	return x.r.safetyCaches[key], nil
}

func (x memoryIndex) ListedSince(list command.SafetyList, since core.Instant) ([]*core.Entry, error) {
	return slices.DeleteFunc(slices.Clone(x.r.safety[list]), func(e *core.Entry) bool { return e.Clock.Instant() < since }), nil
}

func (x memoryIndex) Listed(wanted command.SafetyKey) ([]*core.Entry, error) {
	return slices.DeleteFunc(slices.Clone(x.r.safety[wanted.List]), func(e *core.Entry) bool {
		key, _ := safety.ListKeyOf(e)
		return !wanted.About.IsZero() && key != wanted
	}), nil
}

func (x memoryIndex) Rooms(f command.RoomSet) (all []command.RoomPlace, _ error) {
	ids := idsWhere(x.r.rooms, func(r *core.Room) bool {
		return (!f.Booked || len(r.Bookings) > 0) && (slices.Contains(f.Hosts, r.HostPerson()) ||
			slices.Contains(f.Homes, r.Facts.Home) || slices.Contains(f.IDs, r.ID) || slices.Contains(f.Outcodes, r.Facts.Outcode))
	})
	slices.SortStableFunc(ids, func(a, b core.ID) int { return cmp.Compare(x.r.entries[a][0].Clock, x.r.entries[b][0].Clock) })
	for _, id := range ids {
		all = append(all, safety.RoomPlaceOf(x.r.rooms[id]))
	}
	return all, nil
}

func (x memoryIndex) House(home core.ID) (house core.ID, _ error) {
	if h := x.r.homes[home]; h != nil {
		house = h.House
	}
	return house, nil
}

func (x memoryIndex) HomeChanges() (all []*core.Entry, _ error) {
	for id := range x.r.homes {
		for _, e := range x.r.entries[id] {
			if !slices.ContainsFunc(x.r.verdicts[id], func(v core.Verdict) bool { return v.Ref == e.Ref }) {
				all = append(all, e)
			}
		}
	}
	return all, nil
}

func (x memoryIndex) Offers(volunteers []core.ID) (all []command.OfferedHelp, _ error) {
	for _, person := range volunteers {
		for _, id := range x.r.offersBy[person] {
			if o := x.r.offers[id]; o != nil && o.State != core.OfferClosed {
				all = append(all, command.OfferedHelp{Volunteer: person, Kind: o.Facts.Kind})
			}
		}
	}
	return all, nil
}

func (x memoryIndex) OffersEverAsked() ([]core.ID, error) {
	return idsWhere(x.r.offers, func(o *core.Offer) bool { return len(o.Pairings) > 0 }), nil
}

func (x memoryIndex) EndedForSafety() (all []core.ID, _ error) {
	for _, id := range idsWhere(x.r.rooms, func(r *core.Room) bool { return len(r.Bookings) > 0 }) {
		for _, b := range x.r.rooms[id].Bookings {
			if b.Reason == core.ReasonSafety {
				all = append(all, b.ID)
			}
		}
	}
	return all, nil
}

func (x memoryIndex) Membership() (all []command.AccessRow, _ error) {
	for _, e := range x.r.system {
		if members.ChangesMembership(e) {
			all = append(all, command.AccessRow{Entry: e})
		}
	}
	return all, nil
}
