package cohort

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/assign"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// Records is the store, for [ReadMarket].
type Records interface {
	command.Lookups
	// MaybeWithoutBed returns at least the open arrivals who lack one, by landing.
	MaybeWithoutBed() []Seeker
	// RequestedNights returns, by arrival, the nights for which a host is being asked, in a call or by hand.
	RequestedNights() map[core.ID][]core.Range

	// LiveRooms returns those that can be requested, and DormantRooms those that are paused or have lapsed.
	LiveRooms() []Spot
	DormantRooms() []Spot
	// RoomsBookedIn returns those of a home that have any booking for tonight or later.
	RoomsBookedIn(home core.ID) []core.ID
	// OverLocalCap returns which of some rooms are over the cap of the area that their postcode suggests.
	OverLocalCap(rooms []core.ID) map[core.ID]bool
	// HostsAway returns [core.Room.HostAwayUntil] by room, for all the rooms of the same home or private host.
	HostsAway() map[core.ID]core.Date
	DaysAway(host core.ID) []core.Range
	RoomName(title, outcode string, host core.ID) string
}

// Seeker is an arrival, with the gaps of her plan as the user knows it.
type Seeker struct {
	guests.ArrivalRow
	Gaps []command.Gap
}

// Spot is where a room is.
type Spot struct {
	Room core.ID
	Cell core.Cell
}

type marketReader struct {
	command.Desk
	store  Records
	market *Market
}

// ReadMarket returns who lacks a bed and which rooms can be requested. Rooms are folded, as they are for a request.
func ReadMarket(store Records) *Market {
	r := marketReader{Desk: command.DeskOf(store.View()), store: store}
	r.market = &Market{Now: r.Now, Homes: map[core.ID]assign.Home{}}

	requested := store.RequestedNights()
	for _, seeker := range store.MaybeWithoutBed() {
		p, err := r.personOf(&seeker, requested[seeker.Arrival])
		store.Keep(err)
		if len(p.Missing) > 0 {
			r.market.People = append(r.market.People, p)
		}
	}
	r.addLiveRooms()
	return r.market
}

// personOf finds the nights of someone's bed gaps for which no host is being asked.
func (r *marketReader) personOf(s *Seeker, requested []core.Range) (Person, error) {
	p := Person{ArrivalRow: s.ArrivalRow, Mine: r.ActsFor(s.Org)}
	arrival, err := r.View.Arrival(s.Arrival)
	if err != nil {
		return p, err
	}
	opened, err := arrival.Opened(r.View.Opened)
	if err != nil {
		return p, err
	}
	reference, err := r.View.Index().Reference()
	if err != nil {
		return p, err
	}
	p.Stay, p.Sealed = arrival.Facts.Stay(), len(opened) == 0
	p.Work = rooms.Workplace(reference, p.Site, p.Org)

	for _, gap := range s.Gaps {
		needsNoRoom := gap.Cause == command.CauseNotCome || gap.Cause == command.CauseStaying
		if gap.Kind != core.GapBed || !gap.Holds.Has(r.Now) || needsNoRoom {
			continue
		}
		nights := gap.Nights
		if r.Now < gap.Shows.Until {
			nights = gap.ToBook(&arrival.Facts)
		}
		nights.From = max(nights.From, r.Today)
		p.Missing = append(p.Missing, nights.Without(slices.Concat(requested, p.Missing)...)...)
		if gap.Cause == command.CauseMoved && !arrival.LandsSince.IsZero() {
			p.Moved = true
		}
	}
	slices.SortFunc(p.Missing, func(x, y core.Range) int { return cmp.Compare(x.From, y.From) })
	return p, nil
}

// nearest returns the rooms that are among the nearest few to anybody's work, in the order of their IDs.
func (r *marketReader) nearest(spots []Spot, most int) (ids []core.ID) {
	type measured struct {
		Spot
		km float64
	}
	all := make([]measured, len(spots))
	for i, spot := range spots {
		all[i].Spot = spot
	}

	isMeasured := map[string]bool{}
	for _, p := range r.market.People {
		if isMeasured[p.Work.Code] {
			continue
		}
		isMeasured[p.Work.Code] = true
		for i := range all {
			all[i].km = rooms.DistanceKM(all[i].Cell, p.Work.Lat, p.Work.Lon)
		}
		slices.SortFunc(all, func(x, y measured) int { return cmp.Compare(x.km, y.km) })
		for _, near := range all[:min(len(all), most)] {
			ids = append(ids, near.Room)
		}
	}
	slices.SortFunc(ids, func(x, y core.ID) int { return slices.Compare(x[:], y[:]) })
	return slices.Compact(ids)
}
