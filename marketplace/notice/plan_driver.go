package notice

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/volunteers"
)

// pickupOf tells a host how her guest gets from the airport.
func (d *Desk) pickupOf(p *coming.Plan, g *coming.Guest) (pickup coming.Pickup) {
	pickup.Arranged = d.store.PlannedArrival(g.Arrival).ArrangedFor(core.GapPickup)

	var requests []core.PickupRequest
	switch copied := d.store.OwnPlanCopy(p.ID, g.Arrival); {
	case copied != nil:
		requests = slices.Clone(copied.Pickups)
	case d.View.Index().IsPartial() && p.Person == d.Me.Person:
		pickup.Awaited = true
	default:
		requests = d.PickupRequests(p, g)
	}
	rule := d.keptAway()
	requests = slices.DeleteFunc(requests, func(r core.PickupRequest) bool {
		mayDrive := r.Accepted || r.AskedUntil >= d.Now
		return mayDrive && rule.HidesContact(g.Arrival, r.Driver, p.Person, d.Me)
	})

	pickup.DriverID, pickup.InDoubt = currentDriver(requests, pickup.Arranged, d.Now)
	for _, r := range requests {
		if r.Driver.IsZero() || r.Driver != pickup.DriverID {
			pickup.Changed = max(pickup.Changed, r.Stopped)
		}
	}
	if !pickup.DriverID.IsZero() {
		pickup.Driver = cmp.Or(d.store.PersonName(pickup.DriverID), "a volunteer")
	}
	return pickup
}

// currentDriver returns whoever has accepted, preferably for this landing, or else someone who is being asked again.
func currentDriver(all []core.PickupRequest, arranged bool, now core.Instant) (driver core.ID, inDoubt bool) {
	if i := slices.IndexFunc(all, func(r core.PickupRequest) bool { return r.Accepted && !r.Mistimed }); i >= 0 {
		return all[i].Driver, all[i].Away
	}
	if i := slices.IndexFunc(all, func(r core.PickupRequest) bool { return r.Accepted }); i >= 0 {
		return all[i].Driver, true
	}
	if i := slices.IndexFunc(all, func(r core.PickupRequest) bool { return r.AskedUntil >= now }); i >= 0 && !arranged {
		return all[i].Driver, true
	}
	return core.ID{}, false
}

// PickupRequests returns those that can affect what a host is shown, newest first. They are copied to her computer, so
// they name nobody else who was asked, and do not depend on the time.
func (d *Desk) PickupRequests(p *coming.Plan, g *coming.Guest) (needed []core.PickupRequest) {
	rows := d.store.PickupsOf(g.Arrival)
	hasStopped, mayDrive := map[core.ID]bool{}, map[core.ID]bool{}
	for _, row := range rows {
		hasStopped[row.Driver] = hasStopped[row.Driver] || !row.Stopped.IsZero()
	}
	isAskedAgain := func(row *PickupRow) bool { return row.isAsked() && hasStopped[row.Driver] }
	for _, row := range rows {
		mayDrive[row.Driver] = mayDrive[row.Driver] || row.isAccepted() || isAskedAgain(&row)
	}

	for _, row := range rows {
		r := core.PickupRequest{Accepted: row.isAccepted()}
		if mayDrive[row.Driver] {
			r.Driver = row.Driver
		}
		if isAskedAgain(&row) {
			r.AskedUntil = row.Deadline
		}
		if row.Stopped >= p.Agreed {
			r.Stopped = row.Stopped
		}
		if r.Accepted {
			r.Away = d.isAway(row.Driver, g.Lands.Date())
			r.Mistimed = d.isMistimed(&row, g.Arrival)
		}
		if r.Accepted || !r.AskedUntil.IsZero() || !r.Stopped.IsZero() {
			needed = append(needed, r)
		}
	}
	return needed
}

func (r *PickupRow) isAccepted() bool {
	return !r.HasLeft && (r.State == core.PairingAccepted || r.State == core.PairingDone)
}

func (r *PickupRow) isAsked() bool {
	return !r.HasLeft && r.State == core.PairingAsked && !r.Deadline.IsZero()
}

func (d *Desk) isAway(driver core.ID, on core.Date) bool {
	volunteer, err := volunteers.VolunteerOf(d.View, driver)
	d.store.Keep(err)
	return err == nil && volunteer.AwayOn(on)
}

// isMistimed reports whether a driver has agreed to another landing than the guest's.
func (d *Desk) isMistimed(r *PickupRow, guest core.ID) bool {
	plan := guests.Plan{Arrival: d.store.PlannedArrival(guest)}
	return r.State == core.PairingAccepted && plan.Elsewhere(&core.PlannedPickup{State: r.State, At: r.Meeting, Asked: r.AskedAt})
}
