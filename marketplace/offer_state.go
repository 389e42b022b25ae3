package marketplace

// OfferLasts is how long an offer stays open without being said to be true again.
const OfferLasts = 90 // days

// StateAt is where the offer stands at now: closed once its last day is past, lapsed when it was not confirmed for 90
// days, full when every place is taken. What happens once takes no place at other times, see [Offer.Busy].
func (o *Offer) StateAt(now Instant) OfferState {
	switch {
	case o.State != OfferOpen:
		return o.State
	case !o.Facts.Until.IsZero() && now.Date() > o.Facts.Until:
		return OfferClosed
	case now.Date() > o.ConfirmedAt.Date()+OfferLasts:
		return OfferLapsed
	case !o.Facts.Kind.OneOff() && o.Taken() >= o.Means:
		return OfferFull
	}
	return OfferOpen
}

// Taken is the number of pairings that are accepted and not over.
func (o *Offer) Taken() int {
	n := 0
	for _, p := range o.Pairings {
		if p.State == PairingAccepted {
			n++
		}
	}
	return n
}

// clash is how far apart two things that happen once must lie for one volunteer to do both.
const clash = Instant(4 * 60 * 60)

// Busy tells whether the volunteer does as much as they offered at about that time, leaving one pairing out.
func (o *Offer) Busy(at Instant, except ID) bool {
	n := 0
	for _, p := range o.Pairings {
		apart := max(p.Facts.At-at, at-p.Facts.At)
		if p.ID != except && p.State == PairingAccepted && (!o.Facts.Kind.OneOff() || apart < clash) {
			n++
		}
	}
	return n >= o.Means
}

// BuddyDays is how far apart two newcomers must begin for one place of a buddy to serve both: twelve weeks.
const BuddyDays = 12 * 7

// fullFor tells whether the volunteer has no place at the time of a pairing. A buddy's time begins with the landing, or with
// the question where that is later.
func (o *Offer) fullFor(v View, p *Pairing) bool {
	if o.Facts.Kind != OfferBuddy {
		return o.Busy(p.Facts.At, p.ID)
	}
	begins := func(p *Pairing) Date {
		if a, err := v.Arrival(p.Facts.Arrival); err == nil {
			return max(a.Facts.At, p.AskedAt).Date()
		}
		return p.AskedAt.Date()
	}
	n, on := 0, begins(p)
	for _, other := range o.Pairings {
		if other.ID == p.ID || other.State != PairingAccepted {
			continue
		}
		if apart := begins(other) - on; max(apart, -apart) < BuddyDays {
			n++
		}
	}
	return n >= o.Means
}

// raise makes room for a yes at another time than those before it. Every version counts places all at once, so where they
// are taken the keeper first raises the capacity to the most there is; the last smaller number is what the volunteer meant.
func (o *Offer) raise(v View, freed int) ([]Draft, error) {
	if o.holds-freed < o.Facts.Capacity {
		return nil, nil
	}
	facts := o.Facts.clone()
	facts.Capacity = maxCapacity
	return ChangeOffer{Offer: o.ID, Facts: facts}.Decide(v)
}

// PairingByID finds one of the offer's pairings.
func (o *Offer) PairingByID(id ID) (*Pairing, bool) {
	p := o.pairing(id)
	return p, p != nil
}

// StateAt is where the pairing stands at now: a question that nobody answered in time has expired. One that an earlier
// keeper answered waits for the keeper there is now.
func (p *Pairing) StateAt(now Instant) PairingState {
	if p.State == PairingAsked && p.Claim.IsZero() && now > p.Facts.Deadline {
		return PairingExpired
	}
	return p.State
}
