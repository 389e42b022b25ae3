package markettest

import (
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// Gaps returns what an arrival's plan lacks, by all that the folds say.
func (w *World) Gaps(arrival core.ID) []command.Gap { return w.shared.gaps(arrival) }

// Gaps returns what an arrival's plan lacks as this device sees it.
func (d *Device) Gaps(arrival core.ID) []command.Gap { return d.replica().gaps(arrival) }

func (r *replica) gaps(arrival core.ID) []command.Gap {
	a := r.arrivals[arrival]
	if a == nil || a.Resident {
		return nil
	}
	var beds []command.PlannedBed
	for id, b := range r.stays[arrival] {
		if room := r.rooms[r.bookings[id]]; room != nil {
			beds = append(beds, guests.BedOf(room, r.sys, b).For(b.Left(arrival)))
		}
	}
	var pickups []core.PlannedPickup
	for _, o := range r.offers {
		if o == nil || o.Facts.Kind != core.OfferPickup {
			continue
		}
		for _, p := range o.Pairings {
			if p.Facts.Arrival == arrival {
				pickups = append(pickups, o.PickupOf(r.sys, p))
			}
		}
	}
	slices.SortFunc(beds, func(a, b command.PlannedBed) int { return compareIDs(a.Booking, b.Booking) })
	slices.SortFunc(pickups, func(a, b core.PlannedPickup) int { return compareIDs(a.Pairing, b.Pairing) })
	return arrivals.GapsOf(a, beds, pickups)
}
