package safety

import (
	"maps"
	"slices"

	"settle.example/settle/marketplace/core"
)

// doubtDays allows for a stopped person's changes arriving late.
const doubtDays = 30

// LaterDeparture is a stay that a stopped host has lengthened, which only the guest's lead can check.
type LaterDeparture struct {
	Guest   core.ID
	Org     string
	Booking *core.Booking
}

func (d *desk) laterDepartures() (all []LaterDeparture) {
	rooms := map[core.ID]*core.Room{}
	for _, s := range d.stops().all {
		for _, t := range d.ties(slices.SortedFunc(maps.Keys(s.guests), compareIDs)) {
			if t.Room.Host = t.Person; t.Room.ID.IsZero() || !s.covers(t.Room) {
				continue
			}
			if rooms[t.Room.ID] == nil {
				r, err := d.Room(t.Room.ID)
				if !d.found(err) {
					continue
				}
				rooms[t.Room.ID] = r
			}
			b, found := rooms[t.Room.ID].BookingByID(t.Agreement)
			if !found || !d.lengthenedByHost(s, b) {
				continue
			}
			if a, err := d.Arrival(t.Guest); d.found(err) {
				all = with(all, LaterDeparture{Guest: t.Guest, Org: a.Facts.Org, Booking: b})
			}
		}
	}
	return all
}

// lengthenedByHost reports whether a stopped host had the last word on a stay, and ends it after a lead last dealt with it.
func (d *desk) lengthenedByHost(s *stop, b *core.Booking) bool {
	byHost := false
	for _, step := range slices.Backward(b.Trail) {
		if !slices.Contains(s.hidden, step.By) {
			return byHost && step.At >= s.since && b.LeftOn > step.At.Date()
		}
		byHost = byHost || d.now < step.At+doubtDays*day
	}
	return false
}
