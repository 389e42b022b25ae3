package volunteers

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// Commitment is the time that one pairing takes from its volunteer.
type Commitment struct {
	Pairing, Offer, Arrival core.ID
	Kind                    core.OfferKind
	Span                    core.Span
	Airport, Flight         string // of a pickup, if known here
	Seats                   int    // of the offer's capacity: a pickup counts the family too
	Accepted                bool

	changed core.Instant // when Span last moved
}

// continuedDays is how long a contact after the twelfth week keeps a buddy's place taken.
const continuedDays = 14

// CommitmentFor returns what a request would ask of a volunteer. at is the time of one-off help.
func CommitmentFor(a *core.Arrival, kind core.OfferKind, at, asked core.Instant) Commitment {
	c := Commitment{Arrival: a.ID, Kind: kind, Seats: 1, changed: max(a.LandsSince, a.AirportSince)}
	switch begins := max(a.Facts.At, asked).Date(); {
	case kind == core.OfferPickup && core.MayLackTime(at): // the driver has to keep the whole day free
		c.Span = core.Span{From: core.LandsFrom(at), Until: core.StartOf(at.Date() + 1)}
	case kind.OneOff():
		c.Span = core.Span{From: at, Until: at + guests.PairingsApart}
	case kind == core.OfferBuddy, kind == core.OfferHousing: // these end without anyone saying so
		c.Span = core.Span{From: core.StartOf(begins), Until: core.StartOf(begins + BuddyDays)}
	default:
		c.Span = core.Span{From: core.StartOf(begins), Until: command.EndOfTime}
	}
	if kind == core.OfferPickup {
		c.Airport = a.Facts.Airport
	}
	return c
}

// IsOver reports whether ongoing help has passed the end of its [Commitment], although nobody has ended it.
func IsOver(v command.View, o *core.Offer, p *core.Pairing) bool {
	if p.State != core.PairingAccepted || o.Facts.Kind.OneOff() {
		return false
	}
	c, err := commitmentOf(v, o, p)
	return err == nil && c.Span.Until <= core.InstantOf(v.Now())
}

// extend continues a commitment for as long as they keep in touch after its planned end.
func (c *Commitment) extend(contacts []core.ContactLogged) {
	planned := c.Span.Until
	for _, contact := range contacts {
		if on := core.StartOf(contact.On); on >= planned {
			c.Span.Until, c.changed = max(c.Span.Until, core.StartOf(contact.On+continuedDays)), command.EndOfTime
		}
	}
}

func commitmentOf(v command.View, o *core.Offer, p *core.Pairing) (Commitment, error) {
	a, err := v.Arrival(p.Facts.Arrival)
	if core.CodeOf(err) == core.NotFound {
		a, err = &core.Arrival{ID: p.Facts.Arrival}, nil
	}
	if err != nil {
		return Commitment{}, err
	}
	c := CommitmentFor(a, o.Facts.Kind, p.Facts.At, p.AskedAt)
	c.Pairing, c.Offer, c.Accepted = p.ID, o.ID, p.State == core.PairingAccepted
	c.extend(p.Contacts)
	if c.Kind == core.OfferPickup && c.Span.Until > core.InstantOf(v.Now()) {
		var details PairingDetails
		details, err = ReadPairingDetails(v.Opened, p.DetailsIn())
		c.Seats, c.Flight = details.Party, details.flight
	}
	return c, err
}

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
func (w *Volunteer) ClashWith(o *core.Offer, next *Commitment, held []Commitment) Clash {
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

func (c *Commitment) isElsewhere(o *core.Offer, next *Commitment) bool {
	if c.Kind != core.OfferPickup && next.Kind != core.OfferPickup || !c.Kind.OneOff() || !next.Kind.OneOff() || c.Arrival == next.Arrival {
		return false
	}
	return c.Offer != o.ID || c.Airport != next.Airport && c.Airport != "" && next.Airport != ""
}

// peopleAt counts each person once, however many kinds of help they get.
func peopleAt(held []Commitment, moment core.Instant, except core.ID) (n int) {
	for i := range held {
		same := func(c Commitment) bool { return c.Arrival == held[i].Arrival && c.Span.Has(moment) }
		if held[i].Span.Has(moment) && held[i].Arrival != except && !slices.ContainsFunc(held[:i], same) {
			n++
		}
	}
	return n
}

// MostPeople returns the most people that commitments cover at one time during a span.
func MostPeople(held []Commitment, during core.Span) (most int) {
	for i := range held {
		if held[i].Span.Overlaps(during) {
			most = max(most, peopleAt(held, max(held[i].Span.From, during.From), core.ID{}))
		}
	}
	return most
}

// Accepted returns the accepted commitments, leaving out one pairing.
func (w *Volunteer) Accepted(except core.ID) []Commitment {
	return slices.DeleteFunc(slices.Clone(w.Commitments), func(c Commitment) bool { return !c.Accepted || c.Pairing == except })
}

// promised adds to the accepted commitments any earlier yes that is waiting for its keeper.
func (w *Volunteer) promised(next *core.Pairing) []Commitment {
	all := w.Accepted(next.ID)
	isAnswered := !next.ConsentAt.IsZero() || !next.Claim.IsZero()
	for _, c := range w.Commitments {
		isWaiting := !c.Accepted && !w.offer(c.Offer).Pairing(c.Pairing).ConsentAt.IsZero()
		if isWaiting && !isAnswered {
			all = append(all, c)
		}
	}
	return all
}

// clashOf checks a pairing against all that its volunteer has agreed to.
func clashOf(v command.View, o *core.Offer, p *core.Pairing) (Clash, *Volunteer, error) {
	w, err := volunteerOfOffer(v, o)
	if err != nil {
		return NoClash, nil, err
	}
	next, err := commitmentOf(v, o, p)
	return w.ClashWith(o, &next, w.promised(p)), w, err
}

// checkRoomFor returns why the volunteer cannot accept a request.
func checkRoomFor(v command.View, o *core.Offer, p *core.Pairing) error {
	filled, err := placeFilled(v, p)
	if err != nil || filled {
		return cmp.Or(err, error(core.Errorf(core.Refused, "A volunteer has already accepted this request. Thank you for offering to help.")))
	}
	switch clash, w, err := clashOf(v, o, p); {
	case err != nil || clash == NoClash:
		return err
	case clash == ClashElsewhere:
		return core.Errorf(core.Refused, "You have already agreed to help someone else at about that time. Decline this request.")
	case clash == ClashLimit:
		return core.Errorf(core.Refused, "Your limit for the number of people you help at a time is %d. "+
			"Increase your limit or decline this request.", w.Limit)
	}
	return core.Errorf(core.Refused, "If you accept, you will be helping more people than your offer allows (%d at a time). "+
		"Change your offer or decline this request.", o.Means)
}

// placeFilled reports whether a request was sent in turn, and another request of its call has been accepted.
func placeFilled(v command.View, p *core.Pairing) (bool, error) {
	a, err := v.Arrival(p.Facts.Arrival)
	if err != nil {
		return false, command.UnlessMissing(err)
	}
	for _, call := range a.HelpCalls {
		if !slices.ContainsFunc(call.Asks, func(x core.CallAsk) bool { return x.Request == p.ID }) {
			continue
		}
		for _, ask := range call.Asks {
			other, rival, err := PairingOf(v, ask.Request)
			if command.UnlessMissing(err) != nil {
				return false, err
			}
			if err == nil && rival.State == core.PairingAccepted && rival.Facts.At == p.Facts.At && !v.System().HasLeft(other.Facts.Volunteer, 0) {
				return true, nil
			}
		}
	}
	return false, nil
}

// A node needs no lead's role, but then the fold only lets it fill free slots. So an offer goes to the node with the
// greatest capacity, and the node keeps to Means. When most slots are used up, it lends the offer to a computer that can
// free them.
const slotsBeforeFreeing = core.MaxCapacity * 4 / 5
