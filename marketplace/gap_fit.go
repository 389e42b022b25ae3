package marketplace

import (
	"cmp"
	"math"
	"reflect"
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

// replacedBeds returns a gap for each booking whose first nights, or all of them, have been arranged outside Settle.
func (p *plan) replacedBeds(s Span) (all []Gap) {
	for _, b := range p.beds {
		nights := Range{b.Dates.From, b.Dates.From}
		for _, x := range p.arrival.Arranged {
			if x.replaces(Range{b.Dates.From, b.Dates.From + 1}) {
				nights.To = max(nights.To, min(x.Days.To, b.Dates.To))
			}
		}
		if b.awaited(s) && p.arrival.HomeDuring(b.Dates) == b.Dates {
			nights = b.Dates
		}
		if b.awaited(s) && (nights == b.Dates || nights.Nights() > 0 && !p.arrival.ArrangedFor(GapAstray)) {
			shows := Span{math.MinInt64, startOf(nights.To)}
			all = append(all, Gap{Kind: GapDouble, Cause: CauseArranged, About: b.Booking, Nights: nights, Shows: shows})
		}
	}
	return all
}

// startLater returns the ways for a guest who has another bed for only the first nights of a booking, or else nil.
func (g *Gap) startLater(v View, a *Arrival) (ways []Way) {
	_, b, err := bookingOf(v, g.About)
	if err != nil || g.Nights == b.Dates {
		return nil
	}
	if !b.isSharedBy(a.ID) {
		later := ProposeChange{Booking: b.ID, Side: SideGuest, Dates: Range{g.Nights.To, b.Dates.To}}
		ways = []Way{{Label: "Propose new dates", Do: later, Replaces: b.Dates}}
	}
	ways = append(ways, Way{Label: "Keep these dates", Do: Arrange{Arrival: a.ID, Gap: GapAstray}})
	for _, w := range g.keepBooking(a) {
		w.Label = "Remove the other bed"
		ways = append(ways, w)
	}
	return ways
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
	if g.Cause != CauseArranged && g.Cause != CauseReplaced {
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
	if a.HomeDuring(g.Nights) == g.Nights {
		return []Way{{Label: "Change the moving date", Do: PlanNextHome{Arrival: a.ID, Home: a.NextHome()}, Open: true}}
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
	then := b.listingThen()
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

func (b *Booking) listingThen() *RoomFacts {
	return &RoomFacts{Guests: b.fit.guests, Features: b.fit.features, Bathroom: b.fit.bathroom}
}

// MisfitOf returns one gap for all that has come to count against a booking, and the guests who have it, if any.
func (r *Room) MisfitOf(v View, b *Booking) (Gap, []ID, error) {
	objections, err := r.Objections(v, b)
	if len(objections) > 0 {
		return misfit(objections[0].Cause, b.ID, b.Dates, startOf(b.Dates.To)), b.Guests(), err
	}
	if err != nil {
		return Gap{}, nil, err
	}
	short, err := r.ShortfallOf(v, b)
	if err != nil || short.Gap(b).Kind == 0 || b.State == StateRequested && !short.TooSmall { // confirming warns of needs
		return Gap{}, nil, err
	}
	guests, err := short.Affected(v, b)
	return short.Gap(b), guests, err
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
func (r *Room) ChangedSince(b *Booking) bool { return !reflect.DeepEqual(b.fit, r.fit()) }

// MisfitOf returns the gap of help that was declined, has an [Objection], or is now for more people than the car takes.
// Its Kind is zero if there is none. The caller must leave out a declined request that another has replaced.
func (o *Offer) MisfitOf(v View, p *Pairing) (Gap, error) {
	until := cmp.Or(o.Facts.Kind.Latest(p.Facts.At), endOfTime)
	if p.State == PairingDeclined {
		return misfit(CauseDeclined, p.ID, Range{}, until), nil
	}
	if p.State != PairingAccepted && p.State != PairingAsked || o.IsOver(v, p) {
		return Gap{}, nil
	}
	objections, err := o.Objections(v, p)
	if len(objections) > 0 {
		return misfit(objections[0].Cause, p.ID, Range{}, until), err
	}
	if err != nil || o.Facts.Kind != OfferPickup || v.System().HasLeft(o.Facts.Volunteer, 0) {
		return Gap{}, err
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
		ways := []Way{{Label: "Find another room", Do: another, Open: true}, {Label: "Keep this room", Do: KeepRoom{Booking: b.ID}}}
		switch {
		case b.State == StateRequested:
			return []Way{{Label: "Withdraw request", Do: WithdrawBooking{Booking: b.ID}}}
		case g.Cause == CauseLeaving:
			dates := Range{b.Dates.From, max(a.ElsewhereFrom(), DateOf(v.Now()))}
			shorten := ProposeChange{Booking: b.ID, Side: SideGuest, Dates: dates}
			ways[0] = Way{Label: "Propose the leaving date", Do: shorten, Replaces: b.Dates}
		case g.Cause == CauseChanged && b.overwritten() != nil:
			again := ProposeChange{Booking: b.ID, Side: SideGuest, Dates: b.overwritten().Facts.Dates}
			ways = slices.Insert(ways, 0, Way{Label: "Propose new dates", Do: again, Replaces: b.Dates})
		case g.Cause.rulesOut() && b.ArrivedOn.IsZero():
			cancel := CancelBooking{Booking: b.ID, Side: SideGuest, Reason: ReasonPlansChanged}
			return []Way{findRoom("Find another room", b.Guests(), another.Dates), ways[1], {Label: "Cancel booking", Do: cancel}}
		}
		return ways
	}
	o, _, err := pairingOf(v, g.About)
	if err != nil {
		return nil
	}
	another := Way{Label: "Find another volunteer", Do: AskVolunteer{Arrival: a.ID, Wanted: o.Facts.Kind}, Open: true}
	cancel := Way{Label: "Cancel this help", Do: TakeBackPairing{Pairing: g.About, Reason: ReasonPlansChanged}}
	keep := Way{Label: "Keep this volunteer", Do: KeepVolunteer{Pairing: g.About}}
	switch {
	case g.Cause == CauseRedirected:
		return []Way{{Label: "Mark as told", Do: KeepVolunteer{Pairing: g.About, Told: true}}}
	case g.Cause == CauseDeclined:
		return []Way{another}
	case g.Cause == CauseTooSmall:
		return []Way{{Label: "Ask the driver again", Do: AskVolunteer{Arrival: a.ID, Instead: g.About}}, cancel}
	case g.Cause == CauseAway && v.System().actsFor(v.Actor(), o.Facts.Org, DateOf(v.Now())):
		return []Way{{Label: "Ask someone else", Do: StopHelping{Pairing: g.About}}, keep}
	}
	return []Way{cancel, another, keep}
}

func (g Gap) misfitLabel() string {
	switch g.Cause {
	case CauseAway:
		return "Volunteer is away"
	case CauseDeclined:
		return "Volunteer declined"
	case CauseNeeds:
		return "Room may not suit"
	case CauseGone:
		return "Volunteer has left"
	case CauseLeaving:
		return "Leaving early"
	case CauseRedirected:
		return "Driver has old address"
	case CauseUnapproved:
		return g.ofRoomOrHelp("Host not approved", "Volunteer not approved")
	case CauseChanged:
		return g.ofRoomOrHelp("Room needs checking", "Help needs checking")
	}
	return g.ofRoomOrHelp("Room too small", "Car may be too small")
}

func (g Gap) ofRoomOrHelp(room, help string) string {
	if g.OfPickup() {
		return help
	}
	return room
}

// KeepRoom records that a booking can go ahead despite an [Objection] or a [Shortfall]. After a shortfall, the host sees
// the guests' needs as they are now.
type KeepRoom struct {
	Booking ID
	// Extended is set to accept only that these dates run past the guest's move to another home. They may still be
	// waiting for the host or the calendar.
	Extended Range
	Checked  bool // is set to accept only what [Room.ToCheck] returns
}

// Decide implements [Command].
func (c KeepRoom) Decide(v View) ([]Draft, error) {
	r, b, err := bookingOf(v, c.Booking)
	if err != nil {
		return nil, err
	}
	if !b.StateAt(InstantOf(v.Now())).In(sharedStates...) {
		return nil, b.refuse(v, r)
	}
	if c.Extended.Valid() {
		return r.keepExtraNights(v, b, c.Extended)
	}
	if c.Checked {
		return r.markChecked(v, b)
	}
	objections, err := r.Objections(v, b)
	if err != nil {
		return nil, err
	}
	accepted, err := acceptance(v, b.ID, r.HostPerson(), trustsOf(v, b.Facts.GuestOrg, b.Guests()), objections)
	if err != nil {
		return nil, err
	}
	if err := r.refuseKeeping(v, b); err != nil {
		return nil, err
	}
	briefing, err := r.briefOnNeeds(v, b)
	return append(accepted, briefing...), err
}

func (r *Room) keepExtraNights(v View, b *Booking, dates Range) ([]Draft, error) {
	longer := *b
	longer.Dates = dates
	objections := longer.leavingEarly(v)
	if len(objections) == 0 {
		return nil, nil
	}
	return acceptance(v, b.ID, r.HostPerson(), trustsOf(v, b.Facts.GuestOrg, b.Guests()), objections)
}

// refuseKeeping refuses a room that would still be missing from the guest's plan.
func (r *Room) refuseKeeping(v View, b *Booking) error {
	c, err := r.Clearance(v)
	switch out := r.BedOf(v.System(), b).Out; {
	case err != nil:
		return err
	case c.Stopped || out == CauseSuspended:
		return Errorf(Refused, "You cannot keep this room, because it is not available. Find another room, or speak to your coordinator.")
	case out == CauseGone:
		return Errorf(Refused, "You cannot keep this room, because its host has left the scheme. Find another room. "+
			"If the host and guest agree to continue outside Settle, mark the bed as arranged.")
	}
	return nil
}

func (r *Room) briefOnNeeds(v View, b *Booking) ([]Draft, error) {
	if short, err := r.ShortfallOf(v, b); err != nil || short.Gap(b).Kind == 0 {
		return nil, err
	}
	if _, _, err := onSide(v, b.ID, SideGuest); err != nil {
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
