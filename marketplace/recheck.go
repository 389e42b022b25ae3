package marketplace

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/fit"
	"settle.example/settle/marketplace/internal/helpfit"
)

// Objection is something that would now count against an agreed booking or pairing, and that its lead has not accepted.
type Objection struct {
	Cause GapCause
	Words string // may be empty

	key   string  // stored when the lead accepts it; it changes if there is something new to accept
	arose Instant // if the key cannot say, because every computer can read it
}

// unnamedKey is the key of any finding that has no other.
const unnamedKey = "other"

// Objections asks [Placement.Check] about a booking again. A stopped room has none, because its guests must move anyway.
func (r *Room) Objections(v View, b *Booking) (all []Objection, _ error) {
	party, err := ReadParty(v, b.Guests())
	if err != nil {
		return nil, err
	}
	nights := Range{max(b.Dates.From, DateOf(v.Now())), b.Dates.To}
	p := Placement{Room: r, Party: party, Nights: nights, booking: b.ID}
	if err := p.read(v, fit.Rechecking); err != nil || p.Clearance.Stopped {
		return nil, err
	}
	incident, err := lastIncident(v, b.Guests())
	if err != nil {
		return nil, err
	}
	seen, err := p.seenBefore(v, b, incident)
	if err != nil {
		return nil, err
	}
	// Losing nights to another guest has its own task.
	asked := r.toRecheck(b) &^ seen &^ fit.Taken.If(nights.Nights() <= 0 || !overlapsAny(r.blocked(), nights))
	asked &^= fit.DaysAway.If(nights.From != b.Dates.From) // the first night has gone
	for code := range p.Check(asked).Each() {
		all = append(all, p.objection(v, b, code, incident))
	}
	journeys, errJourneys := p.newJourneys(v, b)
	company, errCompany := p.newCompany(v, b)
	changes, errChanges := r.changesOfHome(v, b)
	if err := cmp.Or(errJourneys, errCompany, errChanges); err != nil {
		return nil, err
	}
	all = slices.Concat(all, changes, journeys, company, b.leavingEarly(v))
	if c := b.overwritten(); c != nil {
		words := "2 changes of dates were agreed on different computers. The booking has the older one (" + b.Dates.String() +
			"). The newer one was " + c.Facts.Dates.String() + ". Ask the host which is right."
		all = append(all, Objection{Cause: CauseChanged, Words: words, key: "change " + c.ID.String()})
	}
	all = append(all, b.resignation(v)...)
	return unaccepted(v, b.ID, b.Facts.GuestOrg, b.Guests(), slices.Compact(all))
}

// overwritten returns the newest change of dates, if an older one reached the calendar after it.
func (b *Booking) overwritten() (newest *BookingChange) {
	hasOlder := false
	for i, c := range b.Changes {
		switch {
		case c.State != ChangeInEffect || !c.RentFrom.IsZero():
		case c.Facts.Dates == b.Dates:
			hasOlder, newest = true, nil
		case hasOlder:
			newest = &b.Changes[i]
		}
	}
	return newest
}

// resignation objects to a stay whose only guest has left their trust. In a shared room, that is a [GapClosed].
func (b *Booking) resignation(v View) []Objection {
	if b.State != StateArrived || len(b.Guests()) != 1 {
		return nil
	}
	a, err := v.Arrival(b.Guests()[0])
	if err != nil || a.LeftOn().IsZero() {
		return nil
	}
	words := strings.TrimSpace("They left the trust on " + a.LeftOn().Long() + ". " + a.NextHome().LeavingWarning())
	return []Objection{{Cause: CauseLeaving, Words: words, key: "resigned " + a.LeftOn().String()}}
}

func (r *Room) toRecheck(b *Booking) fit.Findings {
	asked := fit.Rechecking &^ fit.NotLive.If(r.State != RoomRetired) // any other state only stops new requests
	switch b.State {
	case StateRequested:
		listed := r.State != RoomRetired && r.State != RoomSuspended
		return fit.Waiting &^ fit.NotLive.If(listed)
	case StateAccepted:
		return asked &^ fit.WarnedOfAtConfirming
	case StateArrived:
		return asked &^ fit.AboutMovingIn
	default:
		return asked
	}
}

// seenBefore returns the findings that already applied when the lead chose or confirmed the room.
func (p *Placement) seenBefore(v View, b *Booking, incident Instant) (fit.Findings, error) {
	sent, err := v.Opened(b.NamesIn())
	then := Placement{Room: &Room{Facts: *b.listingThen()}, Party: p.Party}
	if p.Party.People == 1 && NeedsOf(sent)&NeedWomenOnly != 0 || p.Party.hasMen {
		then.Party.mayHaveMen = false
	}
	return then.Check(fit.WomenOnly) | fit.WomenOnly.If(len(sent) == 0) |
		fit.Unapproved.If(p.Clearance.ApprovedUntil < b.ConfirmedAt) |
		(fit.Avoided | fit.Reported).If(incident < b.ConfirmedAt), err
}

func lastIncident(v View, guests []ID) (last Instant, _ error) {
	times, err := v.Index().Safeguards().LastIncidents(v)
	for _, guest := range guests {
		last = max(last, times[guest])
	}
	return last, err
}

func (p *Placement) objection(v View, b *Booking, code fit.Findings, incident Instant) Objection {
	o := Objection{Cause: CauseChanged, Words: cmp.Or(p.cautions(code, true)...), key: unnamedKey}
	switch {
	case code.Has(fit.Clearance):
		o = p.Clearance.objection("host")
		o.key += " " + p.Room.Facts.Outcode + " " + p.Room.house(v).String()
		if p.Clearance.ApprovedUntil > p.Now {
			o.Words = "The host’s approval was for another home or trust."
		}
	case code.Has(fit.Lodgers):
		o.Words = "The home now takes no more than " + count(p.LodgerLimit, "lodger") + " at a time, and more are booked."
		o.key = fmt.Sprint("lodgers ", p.LodgerLimit)
	case code == fit.NotLive:
		o.Words, o.key = "The room is no longer listed.", "retired"
	case code == fit.HostLeft:
		o.Words = "Its host has left the scheme."
	case code == fit.Taken:
		o = p.Room.blockedDuring(b)
	case code == fit.HostAway:
		o.key = "away " + p.AwayUntil.String()
	case code == fit.DaysAway:
		o.key = "days away " + b.Dates.From.String()
	case code == fit.WomenOnly:
		o.key = "women_only"
	default:
		o.arose = incident
	}
	return o
}

// blockedDuring objects to a booking that has blocked nights. An offline computer can block them at any stage.
func (r *Room) blockedDuring(b *Booking) Objection {
	blocked := b.Dates.Without(b.Dates.Without(r.blocked()...)...)
	span, nights := Range{blocked[0].From, blocked[len(blocked)-1].To}, 0
	for _, x := range blocked {
		nights += x.Nights()
	}
	words := "The room’s calendar has " + count(nights, "blocked night") + " from " + span.String() + "."
	if b.State != StateRequested {
		words += " Ask the host whether the room is available then. If it is, the nights need to be unblocked."
	}
	return Objection{Cause: CauseChanged, Words: words, key: fmt.Sprintf("blocked %s %s %d", span.From, span.To, nights)}
}

func (c Clearance) objection(role string) Objection {
	o := Objection{Cause: CauseChanged, Words: c.Unapproved, key: fmt.Sprint("approval ", int64(c.ApprovedUntil), c.Required)}
	if !c.ApprovedUntil.IsZero() {
		o.Words = "The " + role + "’s approval has ended."
	}
	if c.Required {
		o.Cause = CauseUnapproved
	}
	return o
}

// Objections asks [Helping.Check] about a pairing again. A stopped volunteer has none, because they must be replaced anyway.
func (o *Offer) Objections(v View, p *Pairing) (all []Objection, _ error) {
	a, err := v.Arrival(p.Facts.Arrival)
	if err != nil {
		return nil, unlessMissing(err)
	}
	w, err := profileOf(v, o.Facts.Volunteer) // without their other help, because a clash has its own task
	if err != nil {
		return nil, err
	}
	h, err := AskVolunteer{At: p.Facts.At, Instead: p.ID}.helping(v, o, a, w)
	if err != nil || h.Clearance.Stopped {
		return nil, err
	}
	if c := h.Clearance; c.Unapproved != "" && c.ApprovedUntil >= p.AskedAt {
		all = append(all, c.objection("volunteer"))
	}
	for found := h.Check(o.toRecheck(p, a, DateOf(v.Now()))); found != 0; found &^= found.First() {
		all = append(all, h.objection(found.First()))
	}
	if o.Facts.Kind == OfferBuddy {
		all = append(all, h.Volunteer.longAbsences(a.CommitmentFor(OfferBuddy, 0, p.AskedAt).Span, DateOf(v.Now()))...)
	}
	return unaccepted(v, p.ID, p.Facts.GuestOrg, []ID{a.ID}, slices.Compact(all))
}

// longAbsences objects to each time away that takes more than a holiday from a buddy's weeks, until they are back.
func (p *VolunteerProfile) longAbsences(weeks Span, today Date) (all []Objection) {
	const holiday = 16 // days: a fortnight with its weekends
	for _, away := range p.Away {
		if missed := away.Clip(Range{weeks.From.Date(), weeks.Until.Date()}); missed.Nights() > holiday && missed.To > today {
			words := "They are away from " + Range{away.From, away.To - 1}.String() + "."
			all = append(all, Objection{Cause: CauseChanged, Words: words, key: "back " + away.To.String()})
		}
	}
	return all
}

func (o *Offer) toRecheck(p *Pairing, a *Arrival, today Date) helpfit.Findings {
	pickup := o.Facts.Kind == OfferPickup
	asked := helpfit.Rechecking &^ helpfit.NotOffered.If(o.State != OfferClosed)
	switch {
	case pickup && a.Outdates(p): // the driver has yet to answer about the new flight
		return asked &^ helpfit.OfTheDay
	case !o.Facts.Kind.OneOff() && max(a.Facts.At, p.AskedAt).Date() < today: // it has begun
		return asked &^ helpfit.OfTheDay
	case p.Retimed != nil: // they agreed to this flight, whatever their offer says
		return asked &^ (helpfit.OfTheDay &^ helpfit.Away)
	}
	return asked
}

func (h *Helping) objection(code helpfit.Findings) Objection {
	day := h.Day.String()
	switch code {
	case helpfit.Barred:
		return h.Clearance.objection("volunteer")
	case helpfit.Away:
		o := Objection{Cause: CauseChanged, Words: "They will be away on " + h.Day.Long() + ".", key: "away " + day}
		if h.Offer.Facts.Kind.OneOff() {
			o.Cause = CauseAway
		}
		return o
	case helpfit.Left:
		return Objection{Cause: CauseGone, Words: "They are no longer a member.", key: "left"}
	case helpfit.NotOffered:
		return Objection{Cause: CauseChanged, Words: "Their offer of help has been closed.", key: "closed"}
	case helpfit.WrongAirport:
		return Objection{Cause: CauseChanged, Words: "They no longer offer pickups from this airport.", key: "airport " + day}
	case helpfit.WrongDay, helpfit.OutsideDates:
		return Objection{Cause: CauseChanged, Words: "Their offer no longer covers " + h.Day.Long() + ".", key: "day " + day}
	}
	return Objection{Cause: CauseChanged, key: unnamedKey}
}

// unaccepted leaves out what a lead has accepted, at the trust that made the agreement or at a guest's present one. The
// gravest objection comes first.
func unaccepted(v View, agreement ID, agreedBy string, guests []ID, all []Objection) ([]Objection, error) {
	if len(all) == 0 {
		return all, nil
	}
	statements, err := v.Statements(ObjectionsAccepted{}.Kind())
	for _, s := range statements {
		f, ok := s.Fact.(*ObjectionsAccepted)
		if ok && f.About == agreement && slices.Contains(trustsOf(v, agreedBy, guests), f.Org) {
			all = slices.DeleteFunc(all, func(o Objection) bool { return slices.Contains(f.Keys, o.key) && o.arose <= s.Clock.Instant() })
		}
	}
	if i := slices.IndexFunc(all, func(o Objection) bool { return o.Cause.rulesOut() }); i > 0 {
		all[0], all[i] = all[i], all[0]
	}
	return all, err
}

func trustsOf(v View, agreedBy string, guests []ID) []string {
	all := []string{agreedBy}
	for _, id := range guests {
		if a, err := v.Arrival(id); err == nil {
			all = append(all, a.Facts.Org)
		}
	}
	return all
}

// acceptance drafts a lead's decision to go ahead. giver is the host or volunteer, who may also be a lead.
func acceptance(v View, agreement, giver ID, trusts []string, objections []Objection) ([]Draft, error) {
	i := slices.IndexFunc(trusts, func(org string) bool { return v.System().actsFor(v.Actor(), org, DateOf(v.Now())) })
	if i < 0 {
		return nil, v.System().mayState(v.Actor(), trusts[0], DateOf(v.Now()))
	}
	if len(objections) == 0 {
		return nil, nil
	}
	fact := &ObjectionsAccepted{Org: trusts[i], About: agreement}
	for _, o := range objections {
		if o.Cause == CauseUnapproved && giver == v.Actor().Person {
			return nil, Errorf(NotAllowed, "You cannot decide this, because it is about your own approval. Ask another lead or a coordinator.")
		}
		fact.Keys = append(fact.Keys, o.key)
	}
	return []Draft{{Fact: fact}}, nil
}

// isUsable reports whether a guest can count on an agreed booking. It is the plan's answer, for a command.
func (r *Room) isUsable(v View, b *Booking) (bool, error) {
	c, err := r.Clearance(v)
	if err != nil || c.Stopped || r.BedOf(v.System(), b).Out != CauseNone {
		return false, err
	}
	if !c.Barred() || !b.ArrivedOn.IsZero() {
		return true, nil
	}
	all, err := r.Objections(v, b)
	return len(all) == 0 || !all[0].Cause.rulesOut(), err
}

// CanBeCountedOn is false for a pairing whose volunteer is stopped, lacks a required approval or will be away.
func (o *Offer) CanBeCountedOn(v View, p *Pairing) (bool, error) {
	if c, err := o.Clearance(v); err != nil || c.Stopped {
		return false, err
	}
	all, err := o.Objections(v, p)
	return len(all) == 0 || !all[0].Cause.rulesOut(), err
}

// KeepVolunteer records that a lead has checked some help after a change, and that it can go ahead.
type KeepVolunteer struct {
	Pairing ID
	Told    bool // records only that the driver has been told that the guest's address has changed
}

// Decide implements [Command].
func (c KeepVolunteer) Decide(v View) ([]Draft, error) {
	o, p, err := pairingOf(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	if state := p.StateAt(InstantOf(v.Now())); state != PairingAsked && state != PairingAccepted {
		return nil, Errorf(Refused, "This help has already ended, so there is nothing to keep.")
	}
	all, err := o.Objections(v, p)
	if c.Told {
		all = []Objection{{key: unnamedKey}} // the key must not point to a stop
	}
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(all, func(x Objection) bool { return x.Cause == CauseGone }) {
		return nil, Errorf(Refused, "This volunteer no longer uses Settle. Ask someone else.")
	}
	return acceptance(v, p.ID, o.Facts.Volunteer, trustsOf(v, p.Facts.GuestOrg, []ID{p.Facts.Arrival}), all)
}

// wasRedirected reports whether a lead has told a driver of a change of address since a room was accepted.
func wasRedirected(v View, pairing ID, since Instant) (bool, error) {
	_, p, err := pairingOf(v, pairing)
	if err != nil {
		return false, err
	}
	untold, err := unaccepted(v, p.ID, p.Facts.GuestOrg, []ID{p.Facts.Arrival}, []Objection{{key: unnamedKey, arose: since}})
	return len(untold) == 0, err
}

// leavingEarly objects to nights that the guests no longer need.
func (b *Booking) leavingEarly(v View) []Objection {
	from := b.spareFrom(v)
	if from.IsZero() {
		return nil
	}
	words := "They have somewhere else to live from " + from.Long() + "."
	return []Objection{{Cause: CauseLeaving, Words: words, key: "leaving " + from.String()}}
}
