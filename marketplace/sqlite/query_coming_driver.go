package sqlite

import (
	"cmp"
	"context"
	"math"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

func (a *asking) fillPickup(ctx context.Context, p *coming.Plan, g *coming.Guest) error {
	arrival, _, err := plannedArrival(ctx, a, g.Arrival)
	if err != nil {
		return err
	}
	g.Pickup.Arranged = arrival.ArrangedFor(core.GapPickup)
	rule, err := safety.Guards{}.KeptAway(trialView{ctx, a})
	if err != nil {
		return err
	}
	var all []core.PickupRequest
	switch copied, err := a.ownPlanCopy(ctx, p.ID, g.Arrival); {
	case err != nil:
		return err
	case copied != nil:
		all = slices.Clone(copied.Pickups)
	case a.partial && p.Person == a.me.Person:
		g.Pickup.Awaited = true
	default:
		if all, err = a.pickupRequests(ctx, p, g); err != nil {
			return err
		}
	}
	all = slices.DeleteFunc(all, func(r core.PickupRequest) bool {
		return (r.Accepted || r.AskedUntil >= a.now) && rule.HidesContact(g.Arrival, r.Driver, p.Person, a.me)
	})
	g.Pickup.DriverID, g.Pickup.InDoubt = currentDriver(all, g.Pickup.Arranged, a.now)
	for _, r := range all {
		if r.Driver.IsZero() || r.Driver != g.Pickup.DriverID {
			g.Pickup.Changed = max(g.Pickup.Changed, r.Stopped)
		}
	}
	if g.Pickup.DriverID.IsZero() {
		return nil
	}
	name, err := a.person(ctx, g.Pickup.DriverID)
	g.Pickup.Driver = cmp.Or(name, "a volunteer")
	return err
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

// pickupRequests returns those that can affect what a host is shown, newest first. It is copied to her computer, so it names
// nobody else who was asked, and does not depend on the time.
func (a *asking) pickupRequests(ctx context.Context, p *coming.Plan, g *coming.Guest) (needed []core.PickupRequest, _ error) {
	arrival, _, err := plannedArrival(ctx, a, g.Arrival)
	if err != nil {
		return nil, err
	}
	type row struct {
		core.PickupRequest
		pickup core.PlannedPickup
	}
	all, err := collect(ctx, a, `SELECT p.state, p.at, p.asked_at, o.volunteer, p.state IN ({pairing: accepted, done}) AND o.volunteer_left = 0,
			iif(p.state = {pairing: asked} AND o.volunteer_left = 0, p.deadline, 0), max(p.called_off, iif(p.stopped_at < :hostLeft, p.stopped_at, 0))
		FROM pairing p CROSS JOIN offer o ON o.offer = p.offer WHERE p.arrival = :arrival AND o.kind = {help: pickup} ORDER BY p.asked_at DESC, p.id`,
		params{"arrival": g.Arrival, "hostLeft": int64(math.MaxInt64)}.Args(), func(r *row) []any {
			return []any{&r.pickup.State, &r.pickup.At, &r.pickup.Asked, &r.Driver, &r.Accepted, &r.AskedUntil, &r.Stopped}
		})
	if err != nil {
		return nil, err
	}
	hasStopped, mayDrive := map[core.ID]bool{}, map[core.ID]bool{}
	for _, r := range all {
		hasStopped[r.Driver] = hasStopped[r.Driver] || !r.Stopped.IsZero()
	}
	for _, r := range all {
		mayDrive[r.Driver] = mayDrive[r.Driver] || r.Accepted || hasStopped[r.Driver] && !r.AskedUntil.IsZero()
	}
	for _, r := range all {
		if !hasStopped[r.Driver] {
			r.AskedUntil = 0
		}
		if r.Stopped < p.Agreed {
			r.Stopped = 0
		}
		if !mayDrive[r.Driver] {
			r.Driver = core.ID{}
		}
		if r.Accepted {
			volunteer, err := volunteers.VolunteerOf(trialView{ctx, a}, r.Driver)
			if err != nil {
				return nil, err
			}
			r.Away = volunteer.AwayOn(g.Lands.Date())
			r.Mistimed = r.pickup.State == core.PairingAccepted && (&guests.Plan{Arrival: &arrival}).Elsewhere(&r.pickup)
		}
		if r.Accepted || !r.AskedUntil.IsZero() || !r.Stopped.IsZero() {
			needed = append(needed, r.PickupRequest)
		}
	}
	return needed, nil
}
