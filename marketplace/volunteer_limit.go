package marketplace

import (
	"cmp"
	"slices"
)

// Commitment is the time that one pairing takes from its volunteer.
type Commitment struct {
	Pairing, Offer, Arrival ID
	Kind                    OfferKind
	Span                    Span
	Airport, Flight         string // of a pickup, if known here
	Seats                   int    // of the offer's capacity: a pickup counts the family too
	Accepted                bool

	changed Instant // when Span last moved
}

// continuedDays is how long a contact after the twelfth week keeps a buddy's place taken.
const continuedDays = 14

// CommitmentFor returns what a request would ask of a volunteer. at is the time of one-off help.
func (a *Arrival) CommitmentFor(kind OfferKind, at, asked Instant) Commitment {
	c := Commitment{Arrival: a.ID, Kind: kind, Seats: 1, changed: max(a.LandsSince, a.AirportSince)}
	switch begins := max(a.Facts.At, asked).Date(); {
	case kind == OfferPickup && MayLackTime(at): // the driver has to keep the whole day free
		c.Span = Span{LandsFrom(at), startOf(at.Date() + 1)}
	case kind.OneOff():
		c.Span = Span{at, at + clash}
	case kind == OfferBuddy, kind == OfferHousing: // these end without anyone saying so
		c.Span = Span{startOf(begins), startOf(begins + BuddyDays)}
	default:
		c.Span = Span{startOf(begins), endOfTime}
	}
	if kind == OfferPickup {
		c.Airport = a.Facts.Airport
	}
	return c
}

// IsOver reports whether ongoing help has passed the end of its [Commitment], although nobody has ended it.
func (o *Offer) IsOver(v View, p *Pairing) bool {
	if p.State != PairingAccepted || o.Facts.Kind.OneOff() {
		return false
	}
	c, err := o.commitmentOf(v, p)
	return err == nil && c.Span.Until <= InstantOf(v.Now())
}

// extend continues a commitment for as long as they keep in touch after its planned end.
func (c *Commitment) extend(contacts []ContactLogged) {
	planned := c.Span.Until
	for _, contact := range contacts {
		if on := startOf(contact.On); on >= planned {
			c.Span.Until, c.changed = max(c.Span.Until, startOf(contact.On+continuedDays)), endOfTime
		}
	}
}

func (o *Offer) commitmentOf(v View, p *Pairing) (Commitment, error) {
	a, err := v.Arrival(p.Facts.Arrival)
	if CodeOf(err) == NotFound {
		a, err = &Arrival{ID: p.Facts.Arrival}, nil
	}
	if err != nil {
		return Commitment{}, err
	}
	c := a.CommitmentFor(o.Facts.Kind, p.Facts.At, p.AskedAt)
	c.Pairing, c.Offer, c.Accepted = p.ID, o.ID, p.State == PairingAccepted
	c.extend(p.Contacts)
	if c.Kind == OfferPickup && c.Span.Until > InstantOf(v.Now()) {
		var details PairingDetails
		details, err = ReadPairingDetails(v.Opened, p.DetailsIn())
		c.Seats, c.Flight = details.Party, details.flight
	}
	return c, err
}

// Overlaps reports whether two spans share a moment.
func (s Span) Overlaps(o Span) bool { return s.From < o.Until && o.From < s.Until }

// Clash is why a volunteer cannot take on something more.
type Clash uint8

// The clashes.
const (
	NoClash        Clash = iota
	ClashElsewhere       // they would have to be in two places
	ClashFull            // the offer has no place left
	ClashLimit           // their limit across all offers
)

// ClashWith checks a commitment for one of the volunteer's offers against others that they hold.
func (w *Volunteer) ClashWith(o *Offer, next *Commitment, held []Commitment) Clash {
	for i := range held {
		h := &held[i]
		if !h.Span.Overlaps(next.Span) {
			continue
		}
		if h.isElsewhere(o, next) {
			return ClashElsewhere
		}
		// The load is highest when some commitment starts.
		moment, seats := max(h.Span.From, next.Span.From), next.Seats
		for k := range held {
			if held[k].Offer == o.ID && held[k].Span.Has(moment) {
				seats += held[k].Seats
			}
		}
		switch {
		case seats > max(o.Means, next.Seats): // whether one family fits is the driver's decision
			return ClashFull
		case w.Limit > 0 && peopleAt(held, moment, next.Arrival) >= w.Limit:
			return ClashLimit
		}
	}
	return NoClash
}

func (c *Commitment) isElsewhere(o *Offer, next *Commitment) bool {
	if c.Kind != OfferPickup && next.Kind != OfferPickup || !c.Kind.OneOff() || !next.Kind.OneOff() || c.Arrival == next.Arrival {
		return false
	}
	return c.Offer != o.ID || c.Airport != next.Airport && c.Airport != "" && next.Airport != ""
}

// peopleAt counts each person once, however many kinds of help they get.
func peopleAt(held []Commitment, moment Instant, except ID) (n int) {
	for i := range held {
		same := func(c Commitment) bool { return c.Arrival == held[i].Arrival && c.Span.Has(moment) }
		if held[i].Span.Has(moment) && held[i].Arrival != except && !slices.ContainsFunc(held[:i], same) {
			n++
		}
	}
	return n
}

// MostPeople returns the most people that commitments cover at one time during a span.
func MostPeople(held []Commitment, during Span) (most int) {
	for i := range held {
		if held[i].Span.Overlaps(during) {
			most = max(most, peopleAt(held, max(held[i].Span.From, during.From), ID{}))
		}
	}
	return most
}

// Accepted returns the accepted commitments, leaving out one pairing.
func (w *Volunteer) Accepted(except ID) []Commitment {
	return slices.DeleteFunc(slices.Clone(w.Commitments), func(c Commitment) bool { return !c.Accepted || c.Pairing == except })
}

// clashOf checks a pairing against all that its volunteer has accepted.
func (o *Offer) clashOf(v View, p *Pairing) (Clash, *Volunteer, error) {
	w, err := o.volunteer(v)
	if err != nil {
		return NoClash, nil, err
	}
	next, err := o.commitmentOf(v, p)
	return w.ClashWith(o, &next, w.Accepted(p.ID)), w, err
}

// checkRoomFor returns why the volunteer cannot accept a request.
func (o *Offer) checkRoomFor(v View, p *Pairing) error {
	filled, err := o.placeFilled(v, p)
	if err != nil || filled {
		return cmp.Or(err, error(Errorf(Refused, "A volunteer has already accepted this request. Thank you for offering to help.")))
	}
	switch clash, w, err := o.clashOf(v, p); {
	case err != nil || clash == NoClash:
		return err
	case clash == ClashElsewhere:
		return Errorf(Refused, "You have already agreed to help someone else at about that time. Decline this request.")
	case clash == ClashLimit:
		return Errorf(Refused, "Your limit for the number of people you help at a time is %d. "+
			"Increase your limit or decline this request.", w.Limit)
	}
	return Errorf(Refused, "If you accept, you will be helping more people than your offer allows (%d at a time). "+
		"Change your offer or decline this request.", o.Means)
}

// placeFilled reports whether a request was sent in turn, and another request of its call has been accepted.
func (o *Offer) placeFilled(v View, p *Pairing) (bool, error) {
	a, err := v.Arrival(p.Facts.Arrival)
	if err != nil {
		return false, unlessMissing(err)
	}
	for _, call := range a.HelpCalls {
		if !slices.ContainsFunc(call.Asks, func(x CallAsk) bool { return x.Request == p.ID }) {
			continue
		}
		for _, ask := range call.Asks {
			other, rival, err := pairingOf(v, ask.Request)
			if unlessMissing(err) != nil {
				return false, err
			}
			if err == nil && rival.State == PairingAccepted && rival.Facts.At == p.Facts.At && !v.System().HasLeft(other.Facts.Volunteer, 0) {
				return true, nil
			}
		}
	}
	return false, nil
}

func unlessMissing(err error) error {
	if CodeOf(err) == NotFound {
		return nil
	}
	return err
}

// Duties returns what this device must write for the volunteer: answers to consents, and withdrawals over their limit.
func (w *Volunteer) Duties(v View) (due []Draft, err error) {
	if due = w.withdrawExcess(v); len(due) > 0 {
		return due, nil
	}
	held := w.Accepted(ID{})
	for _, o := range w.Offers {
		if o.Keeper != v.Actor().Device || !o.Kept.Begun || o.NeedsNewer {
			due = append(due, w.declineForNode(v, o, held)...)
			continue
		}
		if leaving, _ := o.nodeDue(v); len(leaving) > 0 { // the offer's own duties report an error
			continue // the next keeper answers
		}
		answers, err := w.answerConsents(v, o, &held)
		if err != nil {
			return nil, err
		}
		due = append(due, answers...)
	}
	return due, nil
}

// answerConsents turns what was accepted on other computers into the keeper's answers, and adds to held.
func (w *Volunteer) answerConsents(v View, o *Offer, held *[]Commitment) (answers []Draft, err error) {
	freed, accepted := o.freeEnded(), 0
	for _, c := range w.Commitments {
		p := o.pairing(c.Pairing)
		if p == nil || c.Accepted || p.ConsentAt.IsZero() || !p.Claim.IsZero() {
			continue
		}
		if w.ClashWith(o, &c, *held) != NoClash {
			answers = append(answers, Draft{Subject: o.ID, Fact: &PairingAnswered{Pairing: p.ID, Reason: ReasonTooBusy}})
			continue
		}
		*held, accepted = append(*held, c), accepted+1
		answers = append(answers, Draft{Subject: o.ID, Fact: &PairingAnswered{Pairing: p.ID, Accept: true}})
	}
	switch {
	case !o.MayChange(v.System(), v.Actor(), DateOf(v.Now())): // such a keeper can only fill free slots
		answers = slices.DeleteFunc(answers, func(d Draft) bool { return !d.Fact.(*PairingAnswered).Accept })
		return answers[:min(accepted, max(o.Facts.Capacity-o.holds, 0))], nil
	case accepted == 0:
		return answers, nil
	}
	raised, err := o.raise(v, len(freed)-accepted+1)
	if isRefusal(err) {
		return nil, nil
	}
	return slices.Concat(freed, raised, answers), err
}

// withdrawExcess undoes an acceptance that was made without knowing of an earlier one, or of the limit. Each offer has
// its own keeper, so that can happen offline or on an older version. Help that has begun, or is about to, is left alone.
func (w *Volunteer) withdrawExcess(v View) (due []Draft) {
	me, now := v.Actor(), InstantOf(v.Now())
	keeps := slices.ContainsFunc(w.Offers, func(o *Offer) bool { return o.Keeper == me.Device })
	if w.Limit == 0 || !keeps && me.Device != w.described.Ref.Device {
		return nil
	}
	pairing := func(c Commitment) *Pairing { return w.offer(c.Offer).pairing(c.Pairing) }
	accepted := w.Accepted(ID{})
	slices.SortStableFunc(accepted, func(x, y Commitment) int { return cmp.Compare(pairing(x).accepted, pairing(y).accepted) })
	var held []Commitment
	for _, c := range accepted {
		o, p := w.offer(c.Offer), pairing(c)
		movedSince := func(h Commitment) bool { return h.changed >= p.AnsweredAt }
		imminent := c.Kind.OneOff() && c.Span.From < now+callUrgent*24*callHour
		if p.accepted < w.described.Clock || imminent || len(p.Contacts) > 0 || movedSince(c) || !o.MayChange(v.System(), me, now.Date()) ||
			w.ClashWith(o, &c, slices.DeleteFunc(slices.Clone(held), movedSince)) != ClashLimit {
			held = append(held, c)
			continue
		}
		due = append(due, Draft{Subject: o.ID, Fact: &PairingTakenBack{Pairing: p.ID, Reason: ReasonTooBusy}}, o.note(p, noteOverLimit))
	}
	return due
}
