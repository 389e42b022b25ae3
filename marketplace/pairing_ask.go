package marketplace

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// AnswerWithin is how long a volunteer, like a host, has to answer.
const AnswerWithin = 72 * time.Hour

// PairingKept is how long after a pairing was asked for the names in it are kept, in days.
const PairingKept = 365

// AskVolunteer asks a volunteer for an arrival. Name, contacts, flight and the note are sealed to the volunteer and to
// the leads of the arrival's organisation.
type AskVolunteer struct {
	Offer   ID
	Arrival ID
	At      Instant // kinds that happen once: when; zero is the landing for a pickup
	Note    string
	Instead ID // a pairing that this takes the place of: at another time, or by another volunteer. With it Offer may be empty
}

// Decide implements [Command].
func (c AskVolunteer) Decide(v View) ([]Draft, error) {
	a, err := speaksForArrival(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	var before []Draft
	if !c.Instead.IsZero() {
		was, p, err := partyTo(v, c.Instead)
		switch {
		case err != nil:
			return nil, err
		case p.Facts.Arrival != a.ID:
			return nil, Errorf(Invalid, "That pairing is not this arrival's. Choose one that is.").On("instead")
		}
		told, err := v.Opened(p.NamesIn())
		if err != nil {
			return nil, err
		}
		c.Note = cmp.Or(c.Note, told[FieldNote])
		if c.Offer.IsZero() {
			c.Offer = was.ID
		}
		if p.State == PairingAsked || p.State == PairingAccepted {
			before = []Draft{{Subject: was.ID, Fact: &PairingTakenBack{Pairing: p.ID, Reason: ReasonPlansChanged}}}
		}
	}
	o, err := v.Offer(c.Offer)
	if err != nil {
		return nil, err
	}
	if a.Closed {
		return nil, a.refuseClosed(v)
	}
	if c.At.IsZero() && o.Facts.Kind == OfferPickup {
		c.At = a.Facts.At
	}
	if err := c.fits(v, o, a); err != nil {
		return nil, err
	}
	note, err := tidy("note", c.Note, MaxProse)
	if err != nil {
		return nil, err
	}
	fields, _, err := a.forVolunteer(v, note)
	if err != nil {
		return nil, err
	}
	return append(before, Draft{
		Subject: o.ID,
		Fact: &PairingAskedFor{
			Arrival: a.ID, GuestOrg: a.Facts.Org, Lead: v.Actor().Person, At: c.At, Deadline: c.deadline(a, v.Now()),
		},
		Private:     o.sealed(a.Facts.Org, fields),
		DeleteAfter: DateOf(v.Now()) + PairingKept,
	}), nil
}

// deadline is 72 hours from now, but before what it is about happens.
func (c AskVolunteer) deadline(a *Arrival, now time.Time) Instant {
	deadline := InstantOf(now.Add(AnswerWithin))
	for _, event := range []Instant{c.At, a.Facts.At} {
		if event > InstantOf(now) {
			deadline = min(deadline, event)
		}
	}
	return deadline
}

// fits says in a sentence where the question is more than what the volunteer offers.
func (c AskVolunteer) fits(v View, o *Offer, a *Arrival) error {
	now := v.Now()
	if v.System().HasLeft(o.Facts.Volunteer, 0) {
		return Errorf(Refused, "This volunteer no longer takes part. Ask another.")
	}
	o = o.without(c.Instead)
	f := &o.Facts
	switch state := o.StateAt(InstantOf(now)); state {
	case OfferOpen:
	case OfferFull:
		if o.fullFor(v, &Pairing{Facts: PairingAskedFor{Arrival: a.ID}, AskedAt: InstantOf(now)}) {
			return Errorf(Refused, "This volunteer already looks after as many people as they can. Ask another.")
		}
	case OfferLapsed:
		return Errorf(Refused, "The volunteer has not confirmed this offer for %d days. Ask another, or ask them to confirm it.", OfferLasts)
	default:
		return Errorf(Refused, "This offer is %s. Ask another volunteer.", strings.ToLower(state.Label()))
	}
	for _, p := range o.Pairings {
		if s := p.StateAt(InstantOf(now)); p.Facts.Arrival == a.ID && (s == PairingAsked || s == PairingAccepted) {
			return Errorf(Refused, "This volunteer was asked for this arrival already. Wait for the answer, or take the question back.").
				Offering(v, p.takingBack(ReasonPlansChanged))
		}
	}
	at := c.At
	if f.Kind.OneOff() {
		switch {
		case !at.Valid():
			return Errorf(Invalid, "Say on which day and at what time.").On("at")
		case at <= InstantOf(now):
			return Errorf(Refused, "%s is past. Choose a time to come.", at).On("at")
		case o.Busy(at, ID{}):
			return Errorf(Refused, "This volunteer has said yes to somebody else at about that time. Ask another, or choose another time.").On("at")
		}
	} else if at.IsZero() {
		at = max(a.Facts.At, InstantOf(now))
	}
	return f.takes(at.Date(), a, f.Kind.OneOff())
}

// without is the offer as if a pairing were over.
func (o *Offer) without(pairing ID) *Offer {
	if o.pairing(pairing) == nil {
		return o
	}
	rest := *o
	rest.Pairings = slices.DeleteFunc(slices.Clone(o.Pairings), func(p *Pairing) bool { return p.ID == pairing })
	return &rest
}

// takes tells whether the offer covers a date and the arrival's airport.
func (f *OfferFacts) takes(on Date, a *Arrival, day bool) error {
	switch {
	case !f.From.IsZero() && on < f.From:
		return Errorf(Refused, "The offer begins on %s, after %s. Choose a later day, or another volunteer.", f.From.Long(), on.Long()).On("at")
	case !f.Until.IsZero() && on > f.Until:
		return Errorf(Refused, "The offer ends on %s, before %s. Choose an earlier day, or another volunteer.", f.Until.Long(), on.Long()).On("at")
	case day && f.Days != 0 && f.Days&dayOf(on) == 0:
		return Errorf(Refused, "The volunteer is not free on a %s. Choose another day, or another volunteer.", on.Time().Weekday()).On("at")
	case f.Kind == OfferPickup && len(f.Airports) > 0 && a.Facts.Airport != "" && !slices.Contains(f.Airports, a.Facts.Airport):
		return Errorf(Refused, "The volunteer drives to %s, and this arrival lands at %s. Ask another volunteer.", strings.Join(f.Airports, ", "), a.Facts.Airport)
	}
	return nil
}

// dayOf is the date's day of the week as a set of one.
func dayOf(d Date) Weekdays {
	return 1 << ((int(d.Time().Weekday()) + 6) % 7)
}
