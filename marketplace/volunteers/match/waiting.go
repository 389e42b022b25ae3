package match

import (
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
)

// mayBeWaiting returns the arrivals of the last year, and colleagues unless the choice is by landing.
func (r *roster) mayBeWaiting(c *Choice) (ids []core.ID) {
	since := core.InstantOf((r.today - guests.JourneyLasts).Time())
	recent := r.now - volunteers.BuddyDays*day
	if c.Kind == core.OfferPickup {
		return r.listed(r.index.LandingSince(recent))
	}
	ids = r.listed(r.index.JourneysBegun(core.Span{From: since, Until: recent}))
	ids = append(ids, r.listed(r.index.LandingSince(recent))...)
	if c.From.IsZero() && c.To.IsZero() {
		ids = append(ids, r.listed(r.index.Colleagues())...)
	}
	return ids
}

// wishFor reports whether someone has asked for a kind of help, and whether it still needs a volunteer.
func (r *roster) wishFor(a *core.Arrival, kind core.OfferKind) (wished, needed bool) {
	open := r.Opened
	if kind == core.OfferBuddy || kind == core.OfferPickup { // these need nothing that is encrypted
		open = func(core.Ref) (map[core.Field]string, error) { return nil, nil }
	}
	confidant := r.System().IsLeadAt(r.Actor(), a.Facts.Org, r.today) || r.Actor().Person == a.Pastoral()
	ask := func(pairings []arrivals.JourneyPairing) (wished, needed bool) {
		plan := arrivals.PlanOf(arrivals.JourneyInput{Arrival: a, Now: r.now, Pairings: pairings})
		all, err := plan.WantedHelp(nil, open)
		i := slices.IndexFunc(all, func(h arrivals.WantedHelp) bool {
			return h.Kind == kind || h.OrCoach && kind == core.OfferCoach
		})
		wished = r.succeeded(err) && i >= 0
		return wished, wished && all[i].State == arrivals.HelpNeeded && (confidant || !all[i].MayBeTicked)
	}
	if wished, needed = ask(nil); !needed && !a.Resident { // saves reading most people's pairings
		return wished, false
	}
	return ask(r.journeyPairings(a.ID))
}

func (r *roster) journeyPairings(arrival core.ID) (all []arrivals.JourneyPairing) {
	for _, p := range r.pairingsOf(arrival) {
		x := arrivals.JourneyPairing{
			PlannedPickup: p.offer.PickupOf(r.System(), p.Pairing), Kind: p.offer.Facts.Kind, Answered: p.AnsweredAt,
			Dropped: max(p.StoppedAt, p.CalledOff), Stopped: !r.canCountOn(p), Confidential: r.isConfidential(p.offer),
		}
		for _, c := range p.Contacts {
			if c.How != core.ContactMissed {
				x.Heard = max(x.Heard, c.On)
			}
		}
		all = append(all, x)
	}
	return all
}

// isOfferedToAll reports whether help is proposed for someone who has not asked for it.
func (r *roster) isOfferedToAll(a *core.Arrival, kind core.OfferKind) bool {
	isNew := !a.Resident && a.Facts.At >= r.now-volunteers.BuddyDays*day
	return isNew && (kind == core.OfferPickup || kind == core.OfferBuddy)
}

// isWaiting reports whether someone belongs in a cohort without being named.
func (r *roster) isWaiting(s *seeker, wished bool) bool {
	given := func(p pairing) bool {
		return p.State == core.PairingDone || p.State == core.PairingEnded && !s.wasCutShort(p)
	}
	switch {
	case s.whyNotNeeded() != "" || r.whyCovered(s) != "" || s.Resident && !s.known.Readable:
		return false
	case wished:
		return true
	case slices.ContainsFunc(s.pairings, given):
		return false
	case s.kind == core.OfferBuddy:
		return !s.known.HasBuddy
	}
	return s.Facts.Route != core.RouteDomestic || s.answers().wantsPickup
}
