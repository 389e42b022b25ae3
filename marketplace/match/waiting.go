package match

import (
	"slices"

	"settle.example/settle/marketplace"
)

// mayBeWaiting returns the arrivals of the last year, and colleagues unless the choice is by landing.
func (r *roster) mayBeWaiting(c *Choice) (ids []marketplace.ID) {
	since := marketplace.InstantOf((r.today - marketplace.JourneyLasts).Time())
	recent := r.now - marketplace.BuddyDays*day
	if c.Kind == marketplace.OfferPickup {
		return r.listed(r.index.LandingSince(recent))
	}
	ids = r.listed(r.index.JourneysBegun(marketplace.Span{From: since, Until: recent}))
	ids = append(ids, r.listed(r.index.LandingSince(recent))...)
	if c.From.IsZero() && c.To.IsZero() {
		ids = append(ids, r.listed(r.index.Colleagues())...)
	}
	return ids
}

// wishFor reports whether someone has asked for a kind of help, and whether it still needs a volunteer.
func (r *roster) wishFor(a *marketplace.Arrival, kind marketplace.OfferKind) (wished, needed bool) {
	open := r.Opened
	if kind == marketplace.OfferBuddy || kind == marketplace.OfferPickup { // these need nothing that is encrypted
		open = func(marketplace.Ref) (map[marketplace.Field]string, error) { return nil, nil }
	}
	confidant := r.System().IsLeadAt(r.Actor(), a.Facts.Org, r.today) || r.Actor().Person == a.Pastoral()
	ask := func(pairings []marketplace.JourneyPairing) (wished, needed bool) {
		plan := marketplace.PlanOf(marketplace.JourneyInput{Arrival: a, Now: r.now, Pairings: pairings})
		all, err := plan.WantedHelp(nil, open)
		i := slices.IndexFunc(all, func(h marketplace.WantedHelp) bool {
			return h.Kind == kind || h.OrCoach && kind == marketplace.OfferCoach
		})
		wished = r.succeeded(err) && i >= 0
		return wished, wished && all[i].State == marketplace.HelpNeeded && (confidant || !all[i].MayBeTicked)
	}
	if wished, needed = ask(nil); !needed && !a.Resident { // saves reading most people's pairings
		return wished, false
	}
	return ask(r.journeyPairings(a.ID))
}

func (r *roster) journeyPairings(arrival marketplace.ID) (all []marketplace.JourneyPairing) {
	for _, p := range r.pairingsOf(arrival) {
		x := marketplace.JourneyPairing{
			PlannedPickup: p.offer.PickupOf(r.System(), p.Pairing), Kind: p.offer.Facts.Kind, Answered: p.AnsweredAt,
			Dropped: max(p.StoppedAt, p.CalledOff), Stopped: !r.canCountOn(p), Confidential: r.isConfidential(p.offer),
		}
		for _, c := range p.Contacts {
			if c.How != marketplace.ContactMissed {
				x.Heard = max(x.Heard, c.On)
			}
		}
		all = append(all, x)
	}
	return all
}

// isOfferedToAll reports whether help is proposed for someone who has not asked for it.
func (r *roster) isOfferedToAll(a *marketplace.Arrival, kind marketplace.OfferKind) bool {
	isNew := !a.Resident && a.Facts.At >= r.now-marketplace.BuddyDays*day
	return isNew && (kind == marketplace.OfferPickup || kind == marketplace.OfferBuddy)
}

// isWaiting reports whether someone belongs in a cohort without being named.
func (r *roster) isWaiting(s *seeker, wished bool) bool {
	given := func(p pairing) bool {
		return p.State == marketplace.PairingDone || p.State == marketplace.PairingEnded && !s.wasCutShort(p)
	}
	switch {
	case s.whyNotNeeded() != "" || r.whyCovered(s) != "" || s.Resident && !s.known.Readable:
		return false
	case wished:
		return true
	case slices.ContainsFunc(s.pairings, given):
		return false
	case s.kind == marketplace.OfferBuddy:
		return !s.known.HasBuddy
	}
	return s.Facts.Route != marketplace.RouteDomestic || s.answers().wantsPickup
}
