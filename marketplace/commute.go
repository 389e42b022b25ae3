package marketplace

import (
	"fmt"

	"settle.example/settle/assets"
	"settle.example/settle/internal/commute"
	"settle.example/settle/internal/fit"
)

// StateCommute records, corrects or withdraws how a guest would get from a room to a workplace.
type StateCommute struct {
	Room ID
	Commute
}

// Decide implements [Command].
func (c StateCommute) Decide(v View) ([]Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	if !r.MayStateCommute(v.Actor()) {
		return nil, Errorf(NotAllowed, "Only the host, a lead or a coordinator can record a room’s travel time to work. Ask one of them.")
	}
	ref, err := v.Index().Reference()
	if err != nil {
		return nil, err
	}
	site, known := ref.Workplace(c.Site)
	switch {
	case !known:
		return nil, Errorf(Invalid, "Choose the hospital or other workplace that this travel time is for.").On("workplace")
	case c.By == "", c.By == commute.NoWay:
	case commute.WayOf(c.By).Code == "", c.Minutes < 1, c.Minutes > commute.MaxMinutes:
		return nil, Errorf(Invalid, "Enter how they would travel and how many minutes it takes, from 1 to %d.", commute.MaxMinutes).On("minutes")
	}
	c.Site = site.Code
	return r.commuteDrafts(r.Facts.Outcode, c.Commute), nil
}

// commuteDrafts drafts the answers that are news. outcode is the room's after the command's other drafts.
func (r *Room) commuteDrafts(outcode string, all ...Commute) (drafts []Draft) {
	for _, c := range all {
		answer := commute.Answer(c).Rounded()
		if answer != r.CommuteTo(c.Site) || outcode != r.Facts.Outcode {
			drafts = append(drafts, Draft{Fact: &CommuteStated{Room: r.ID, Outcode: outcode, Commute: Commute(answer)}})
		}
	}
	return drafts
}

// restoreCommutes drafts what gives the room the answers of another state of it.
func (r *Room) restoreCommutes(other *Room) (drafts []Draft) {
	for _, c := range r.Commutes {
		if other.CommuteTo(c.Site).By == "" {
			drafts = append(drafts, r.commuteDrafts(other.Facts.Outcode, Commute{Site: c.Site})...)
		}
	}
	return append(drafts, r.commuteDrafts(other.Facts.Outcode, other.Commutes...)...)
}

// CommuteTo returns the room's answer for a workplace.
func (r *Room) CommuteTo(site string) commute.Answer {
	for _, c := range r.Commutes {
		if c.Site == site {
			return commute.Answer(c)
		}
	}
	return commute.Answer{Site: site}
}

// TripTo returns what is known about getting from the room to a place.
func (r *Room) TripTo(work assets.Place) commute.Trip {
	f := &r.Facts
	if work.Code == "" || f.Cell == (Cell{}) {
		return commute.Trip{}
	}
	return commute.Trip{
		Answer: r.CommuteTo(work.Code), From: commute.Origin{Outcode: f.Outcode, Lat: f.Cell.Lat, Lon: f.Cell.Lon},
		To: work.Name, KM: f.Cell.DistanceKM(work.Lat, work.Lon),
	}
}

// Locate looks up the guests' workplaces. Until then, a placement finds nothing about their journeys.
func (p *Party) Locate(ref *assets.Reference) {
	p.Workplaces = nil
	for _, job := range p.jobs {
		p.Workplaces = append(p.Workplaces, commute.Workplace(ref, job.site, job.employer))
	}
}

// Trip returns the hardest of the guests' journeys to work.
func (p *Placement) Trip() (hardest commute.Trip) {
	for _, work := range p.Party.Workplaces {
		trip := p.Room.TripTo(work)
		if trip.To != "" && (hardest.To == "" || trip.Compare(hardest) > 0) {
			hardest = trip
		}
	}
	return hardest
}

func checkJourney(trip commute.Trip) fit.Findings {
	return fit.LongJourney.If(trip.IsLong()) | fit.UncheckedJourney.If(trip.NeedsChecking())
}

// newJourneys objects to each hard journey that is not the one for which the lead chose the room.
func (p *Placement) newJourneys(v View, b *Booking) (all []Objection, _ error) {
	if b.State == StateRequested { // confirming warns of it
		return nil, nil
	}
	ref, err := v.Index().Reference()
	if err != nil {
		return nil, err
	}
	then := Room{Commutes: b.fit.commutes}
	chosen := then.CommuteTo(commute.Workplace(ref, b.Facts.Site, b.Facts.GuestOrg).Code)
	for _, job := range p.Party.jobs {
		trip := p.Room.TripTo(commute.Workplace(ref, job.site, job.employer))
		if checkJourney(trip) != 0 && trip.Answer != chosen {
			key := fmt.Sprintf("journey %s %s %d", trip.Site, trip.By, trip.Minutes)
			all = append(all, Objection{Cause: CauseChanged, Words: trip.Warning(), key: key})
		}
	}
	return all, nil
}
