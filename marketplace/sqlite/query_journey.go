package sqlite

import (
	"cmp"
	"context"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

// Journey returns an arrival's steps, team, answers and next home.
func (s *Store) Journey(ctx context.Context, id marketplace.ID) (j marketplace.Journey, err error) {
	err = s.ask(ctx, func(a *asking) error {
		if err := a.requireArrival(ctx, id); err != nil {
			return err
		}
		j, err = a.journey(ctx, id, true)
		return err
	})
	return j, err
}

// template returns the steps for those who land with an organisation on a day.
func (a *asking) template(ctx context.Context, org string, lands marketplace.Date) (marketplace.Template, error) {
	all, err := a.journeySets(ctx)
	key := templateKey{org, lands}
	if a.templates[key] == nil {
		a.templates[key] = marketplace.StepsOf(a.sys, all, org, lands).Template
	}
	return a.templates[key], err
}

type templateKey struct {
	org   string
	lands marketplace.Date
}

func (a *asking) journey(ctx context.Context, id marketplace.ID, unseal bool) (j marketplace.Journey, err error) {
	in := marketplace.JourneyInput{System: a.sys, Reader: a.me, Now: a.now}
	if unseal {
		in.Open = a.open(ctx)
	}
	if in.Arrival, err = (trialView{ctx, a}).Arrival(id); err != nil {
		return j, err
	}
	if in.Template, err = a.template(ctx, in.Arrival.Facts.Org, in.Arrival.Facts.At.Date()); err != nil {
		return j, err
	}
	beds, err := a.journeyBeds(ctx, id)
	if err != nil {
		return j, err
	}
	in.Beds = beds[id]
	if in.Pairings, err = a.journeyPairings(ctx, id); err != nil {
		return j, err
	}
	if in.KeptAway, err = a.keptFrom(ctx, id); err != nil {
		return j, err
	}
	if j, err = marketplace.JourneyOf(in); err == nil && unseal {
		j.NotShared, err = in.Arrival.NotSharedWith(trialView{ctx, a})
	}
	name := func(person marketplace.ID, into *string) {
		if err == nil && !person.IsZero() {
			*into, err = a.person(ctx, person)
		}
	}
	for i := range j.Team {
		name(j.Team[i].Person, &j.Team[i].Name)
	}
	for i := range j.NotShared {
		name(j.NotShared[i].Person, &j.NotShared[i].Name)
	}
	for i := range j.Steps {
		name(j.Steps[i].By, &j.Steps[i].ByName)
	}
	return j, err
}

// journeyBeds returns the bookings of each arrival, ordered by id.
func (a *asking) journeyBeds(ctx context.Context, arrivals ...marketplace.ID) (map[marketplace.ID][]marketplace.JourneyBed, error) {
	all := make(map[marketplace.ID][]marketplace.JourneyBed, len(arrivals))
	stopped, err := a.stoppedRooms(ctx)
	if err != nil {
		return nil, err
	}
	var bed marketplace.JourneyBed
	var room int64
	err = eachPlannedBed(ctx, a, `SELECT j.key, `+plannedBedColumns+`, r.supply = ?2, b.rtr_on > 0, b.way_in_at, r.home IS NULL, r.room
		FROM json_each(?1) j CROSS JOIN booking_person p ON p.arrival = unhex(j.value) `+plannedBedJoins+` ORDER BY b.id`,
		[]any{list(arrivals), marketplace.SupplyHome}, func(i int, planned marketplace.PlannedBed) {
			bed.PlannedBed, bed.Stopped = planned, stopped[room] && planned.State == marketplace.StateConfirmed
			all[arrivals[i]] = append(all[arrivals[i]], bed)
		}, &bed.InHome, &bed.RightToRent, &bed.WayInAt, &bed.NoAddress, &room)
	return all, err
}

func (a *asking) journeyPairings(ctx context.Context, id marketplace.ID) (all []marketplace.JourneyPairing, err error) {
	const contacts = "FROM contact c WHERE c.pairing = p.pairing"
	const heard = "(SELECT ifnull(max(happened), 0) " + contacts + " AND how <> ?2)"
	err = a.each(ctx, `SELECT p.id, p.state, p.deadline, p.at, p.asked_at, p.answered_at, p.noted_at, o.volunteer_left, o.volunteer, o.kind, `+heard+`,
			(SELECT count(DISTINCT happened) `+contacts+` AND happened > `+heard+`), (SELECT ifnull(max(happened), 0) `+contacts+`)
		FROM pairing p CROSS JOIN offer o ON o.offer = p.offer WHERE p.arrival = ?1 ORDER BY p.id`, []any{id, marketplace.ContactMissed}, func(scan scanner) error {
		var p marketplace.JourneyPairing
		err := scan(&p.Pairing, &p.State, &p.Deadline, &p.At, &p.Asked, &p.Answered, &p.Noted, &p.Gone, &p.Volunteer, &p.Kind, &p.Heard, &p.Tried, &p.Logged)
		all = append(all, p)
		return err
	})
	for i := 0; i < len(all) && err == nil; i++ {
		if p := &all[i]; p.State == marketplace.PairingAccepted {
			p.Stopped, err = safety.Guards{}.IsStopped(trialView{ctx, a}, p.Volunteer)
		}
	}
	return all, err
}

// newcomer returns an arrival's name, or the alias where that is sealed for others.
func (a *asking) newcomer(ctx context.Context, id marketplace.ID) (string, error) {
	if arrival := a.folded[id]; arrival != nil {
		fields, err := arrival.OpenedBy(a.me, a.open(ctx))
		if name := nameIn(fields); err != nil || name != "" {
			return name, err
		}
	}
	name, alias, err := a.arrivalNames(ctx, id)
	if err != nil || name != "" {
		return name, err
	}
	fields, err := a.pastoralCopy(ctx, id)
	return cmp.Or(nameIn(fields), alias, someone), err
}

// pastoralCopy returns an arrival's sealed fields for its pastoral person; nil for anybody else.
func (a *asking) pastoralCopy(ctx context.Context, id marketplace.ID) (map[marketplace.Field]string, error) {
	if mine, err := one(ctx, a, "SELECT 1 FROM arrival WHERE arrival = "+numberOf+" AND pastoral = ?", []any{id, a.me.Person}, nil); !mine {
		return nil, err
	}
	arrival, err := trialView{ctx, a}.Arrival(id)
	if err != nil {
		return nil, err
	}
	return arrival.OpenedBy(a.me, a.open(ctx))
}
