package marketplace

import (
	"cmp"
	"math"
	"slices"
	"strconv"
)

// This file finds arrangements that no longer fit. Where every computer can tell, [GapsOf] includes them. Needs and
// family size are encrypted and days away are a statement, so the gaps that depend on those are worked out when read.

// SameTrip is how close in time 2 of a volunteer's pickups must be to share a car.
const SameTrip = clash

// declined returns the request that a host last declined for the missing nights, unless another host has been asked since.
func (p *plan) declined(missing Range) (about ID) {
	var last Instant
	for _, b := range p.beds {
		if b.State == StateDeclined && b.Dates.Overlaps(missing) && b.Ended >= last {
			about, last = b.Booking, b.Ended
		}
	}
	if slices.ContainsFunc(p.beds, func(b PlannedBed) bool {
		return b.State == StateRequested && b.Dates.Overlaps(missing) && (b.Deadline.IsZero() || b.Deadline > last)
	}) {
		return ID{}
	}
	return about
}

// replacedBeds returns a gap for each booking whose nights have all been arranged outside Settle.
func (p *plan) replacedBeds(s Span) (all []Gap) {
	for _, b := range p.beds {
		if b.awaited(s) && slices.ContainsFunc(p.arrival.Arranged, func(x Arrangement) bool { return x.replaces(b.Dates) }) {
			shows := Span{math.MinInt64, startOf(b.Dates.To)}
			all = append(all, Gap{Kind: GapDouble, Cause: CauseArranged, About: b.Booking, Nights: b.Dates, Shows: shows})
		}
	}
	return all
}

func (a Arrangement) replaces(nights Range) bool {
	return a.Gap == GapBed && a.Days.Clip(nights) == nights
}

// replacedDrivers returns a gap for each volunteer who expects, or has been asked, to meet someone who has other transport.
func (p *plan) replacedDrivers(s Span) (all []Gap) {
	for _, h := range p.pickups {
		if h.expects(s) {
			all = append(all, Gap{Kind: GapTwoDrivers, Cause: CauseArranged, About: h.Pairing, Shows: Span{math.MinInt64, LandedBy(h.At)}})
		}
	}
	return all
}

// keepBooking returns the way to drop what was arranged outside Settle instead of the booking or pickup.
func (g *Gap) keepBooking(a *Arrival) []Way {
	if g.Cause != CauseArranged {
		return nil
	}
	if g.OfPickup() {
		return []Way{{Label: "Keep the driver", Do: Unarrange{Arrival: a.ID, Gap: GapPickup}}}
	}
	for _, x := range a.Arranged {
		if x.replaces(g.Nights) {
			return []Way{{Label: "Keep the booking", Do: Unarrange{Arrival: a.ID, Gap: GapBed, Said: x.Said}}}
		}
	}
	return nil
}

// Shortfall is what a room lacks for its guests that it did not lack when the lead chose it.
type Shortfall struct {
	Arrival        ID // the guest whom it concerns most
	People, Sleeps int
	TooSmall       bool
	Needs          Needs
}

// ShortfallOf compares the guests and the listing now with both as they were when the host was asked. So it does not
// repeat a caution that the lead has already seen. It is zero for someone who cannot read the guests' needs.
func (r *Room) ShortfallOf(v View, b *Booking) (s Shortfall, err error) {
	sent, err := v.Opened(b.NamesIn())
	if err != nil || len(sent) == 0 {
		return s, err
	}
	then := &RoomFacts{Guests: b.fit.guests, Features: b.fit.features, Bathroom: b.fit.bathroom}
	known, guests := NeedsOf(sent), b.Guests()
	var all Needs
	for _, id := range guests {
		needs, err := needsNow(v, id)
		if err != nil {
			return Shortfall{}, unlessMissing(err)
		}
		lacks := needs.Unsaid(&r.Facts) &^ known.Unsaid(then) &^ (needsOfSize | NeedQuiet)
		if s.Arrival.IsZero() && (lacks != 0 || needs.Heads(1) > known.Heads(1)) {
			s.Arrival = id
		}
		all, s.Needs = all|needs, s.Needs|lacks
	}
	s.Arrival, s.People, s.Sleeps = cmp.Or(s.Arrival, guests[0]), all.Heads(len(guests)), r.Facts.capacity()
	s.TooSmall = s.People-s.Sleeps > max(0, known.Heads(len(guests))-then.capacity())
	return s, nil
}

// Affected returns the guests whose bed is in doubt. That is all of them if the room is too small.
func (s Shortfall) Affected(v View, b *Booking) (all []ID, _ error) {
	for _, id := range b.Guests() {
		needs, err := needsNow(v, id)
		if unlessMissing(err) != nil {
			return nil, err
		}
		if s.TooSmall || needs&s.Needs != 0 {
			all = append(all, id)
		}
	}
	return all, nil
}

func needsNow(v View, arrival ID) (Needs, error) {
	a, err := v.Arrival(arrival)
	if err != nil {
		return 0, err
	}
	opened, err := a.Opened(v.Opened)
	return a.Facts.Unsealed(opened).Needs, err
}

// NeedsNow returns the needs of all a booking's guests, as far as this computer can read them.
func (b *Booking) NeedsNow(v View) (all Needs, err error) {
	for _, id := range b.Guests() {
		needs, err := needsNow(v, id)
		if unlessMissing(err) != nil {
			return 0, err
		}
		all |= needs
	}
	return all, nil
}

// Gap returns the shortfall as a gap of a booking. Its Kind is zero if the room still fits.
func (s Shortfall) Gap(b *Booking) Gap {
	switch {
	case s.TooSmall:
		return misfit(CauseTooSmall, b.ID, b.Dates, startOf(b.Dates.To))
	case s.Needs != 0:
		return misfit(CauseNeeds, b.ID, b.Dates, startOf(b.Dates.To))
	}
	return Gap{}
}

func misfit(cause GapCause, about ID, nights Range, until Instant) Gap {
	during := Span{math.MinInt64, until}
	return Gap{Kind: GapMisfit, Cause: cause, About: about, Nights: nights, Holds: during, Shows: during}
}

// ChangedSince reports whether the room's size or features have changed since a lead chose it for a booking.
func (r *Room) ChangedSince(b *Booking) bool { return b.fit != r.Facts.fit() }

// MisfitOf returns the gap of help that was declined, falls on a day away, or is now for more people than the car takes.
// Its Kind is zero if there is none. The caller must leave out a declined request that another has replaced.
func (o *Offer) MisfitOf(v View, p *Pairing) (Gap, error) {
	until := cmp.Or(o.Facts.Kind.Latest(p.Facts.At), endOfTime)
	if p.State == PairingDeclined {
		return misfit(CauseDeclined, p.ID, Range{}, until), nil
	}
	if p.State != PairingAccepted || !o.Facts.Kind.OneOff() {
		return Gap{}, nil
	}
	if w, err := profileOf(v, o.Facts.Volunteer); err != nil {
		return Gap{}, err
	} else if w.AwayOn(p.Facts.At.Date()) {
		return misfit(CauseAway, p.ID, Range{}, until), nil
	}
	if o.Facts.Kind != OfferPickup {
		return Gap{}, nil
	}
	needs, err := needsNow(v, p.Facts.Arrival)
	if err != nil {
		return Gap{}, unlessMissing(err)
	}
	if others, err := o.otherPassengers(v, p); err != nil || needs.Heads(1)+others <= o.Means {
		return Gap{}, err
	}
	// Whether one family fits is the driver's decision, so only ask again if it has grown since they decided.
	sent, err := v.Opened(p.Asked)
	if agreed, _ := strconv.Atoi(sent[fieldParty]); err != nil || len(sent) == 0 || needs.Heads(1) <= max(agreed, 1) {
		return Gap{}, err
	}
	return misfit(CauseTooSmall, p.ID, Range{}, until), nil
}

// otherPassengers counts the people who share the car of a pickup, with their families where this computer can read them.
func (o *Offer) otherPassengers(v View, p *Pairing) (n int, _ error) {
	for _, other := range o.Pairings {
		apart := other.Facts.At - p.Facts.At
		if other.State != PairingAccepted || other.Facts.Arrival == p.Facts.Arrival || max(apart, -apart) >= SameTrip {
			continue
		}
		needs, err := needsNow(v, other.Facts.Arrival)
		if unlessMissing(err) != nil {
			return 0, err
		}
		n += needs.Heads(1)
	}
	return n, nil
}

func (g *Gap) misfitWays(v View, a *Arrival) []Way {
	if _, b, err := bookingOf(v, g.About); err == nil {
		another := RequestBooking{Arrivals: b.Guests(), Dates: g.Ahead(DateOf(v.Now())), Instead: b.ID}
		return []Way{{Label: "Find another room", Do: another, Open: true}, {Label: "Keep this room", Do: KeepRoom{Booking: b.ID}}}
	}
	o, _, err := pairingOf(v, g.About)
	if err != nil {
		return nil
	}
	another := Way{Label: "Find another volunteer", Do: AskVolunteer{Arrival: a.ID, Wanted: o.Facts.Kind}, Open: true}
	cancel := Way{Label: "Cancel this help", Do: TakeBackPairing{Pairing: g.About, Reason: ReasonPlansChanged}}
	switch {
	case g.Cause == CauseDeclined:
		return []Way{another}
	case g.Cause == CauseTooSmall:
		return []Way{{Label: "Ask the driver again", Do: AskVolunteer{Arrival: a.ID, Instead: g.About}}, cancel}
	case v.System().actsFor(v.Actor(), o.Facts.Org, DateOf(v.Now())):
		return []Way{{Label: "Ask someone else", Do: StopHelping{Pairing: g.About}}}
	}
	return []Way{cancel}
}

func (g Gap) misfitLabel() string {
	switch g.Cause {
	case CauseAway:
		return "Volunteer is away"
	case CauseDeclined:
		return "Volunteer declined"
	case CauseNeeds:
		return "Room may not suit"
	}
	if g.OfPickup() {
		return "Car may be too small"
	}
	return "Room too small"
}

// KeepRoom records that a room still suits its guests after their needs or its listing changed. The host then sees their
// needs as they are now.
type KeepRoom struct{ Booking ID }

// Decide implements [Command].
func (c KeepRoom) Decide(v View) ([]Draft, error) {
	r, b, err := onSide(v, c.Booking, SideGuest)
	if err != nil {
		return nil, err
	}
	if !b.StateAt(InstantOf(v.Now())).In(sharedStates...) {
		return nil, b.refuse(v, r)
	}
	if short, err := r.ShortfallOf(v, b); err != nil || short.Gap(b).Kind == 0 {
		return nil, err
	}
	sent, err := v.Opened(b.NamesIn())
	if err != nil {
		return nil, err
	}
	needs, err := b.NeedsNow(v)
	fields := map[Field]string{FieldNeeds: needs.field()}
	for field, text := range sent {
		fields[field] = cmp.Or(fields[field], text)
	}
	return []Draft{{
		Fact:        &PartyBriefed{Of: r.ID, About: b.ID, People: b.Facts.People, Changes: b.brief.changes + 1},
		Private:     Private{Seal: []Seal{{Class: ClassB, To: bothSides(r, b.Facts.GuestOrg), Fields: fields}}},
		DeleteAfter: min(b.Dates.To+BookingKept, MaxDate),
	}}, err
}
