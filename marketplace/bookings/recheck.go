package bookings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// unnamedKey is the key of any finding that has no other.
const unnamedKey = "other"

// Objections asks [Placement.Check] about a booking again. A stopped room has none, because its guests must move anyway.
func Objections(v command.View, r *core.Room, b *core.Booking) (all []command.Objection, _ error) {
	party, err := ReadParty(v, b.Guests())
	if err != nil {
		return nil, err
	}
	nights := core.Range{max(b.Dates.From, core.DateOf(v.Now())), b.Dates.To}
	p := Placement{Room: r, Party: party, Nights: nights, booking: b.ID}
	if err := p.Read(v, rooms.Rechecking); err != nil || p.Clearance.Stopped {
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
	asked := toRecheck(r, b) &^ seen &^ rooms.Taken.If(nights.Nights() <= 0 || !core.OverlapsAny(rooms.Blocked(r), nights))
	asked &^= rooms.DaysAway.If(nights.From != b.Dates.From) // the first night has gone
	for code := range p.Check(asked).Each() {
		all = append(all, p.objection(v, b, code, incident))
	}
	journeys, errJourneys := p.newJourneys(v, b)
	company, errCompany := p.newCompany(v, b)
	changes, errChanges := changesOfHome(v, r, b)
	if err := cmp.Or(errJourneys, errCompany, errChanges); err != nil {
		return nil, err
	}
	all = slices.Concat(all, changes, journeys, company, leavingEarly(v, b))
	if c := overwritten(b); c != nil {
		words := "2 changes of dates were agreed on different computers. The booking has the older one (" + b.Dates.String() +
			"). The newer one was " + c.Facts.Dates.String() + ". Ask the host which is right."
		all = append(all, command.Objection{Cause: command.CauseChanged, Words: words, Key: "change " + c.ID.String()})
	}
	all = append(all, resignation(v, b)...)
	return unaccepted(v, b.ID, b.Facts.GuestOrg, b.Guests(), slices.Compact(all))
}

// overwritten returns the newest change of dates, if an older one reached the calendar after it.
func overwritten(b *core.Booking) (newest *core.BookingChange) {
	hasOlder := false
	for i, c := range b.Changes {
		switch {
		case c.State != core.ChangeInEffect || !c.RentFrom.IsZero():
		case c.Facts.Dates == b.Dates:
			hasOlder, newest = true, nil
		case hasOlder:
			newest = &b.Changes[i]
		}
	}
	return newest
}

// resignation objects to a stay whose only guest has left their trust. In a shared room, that is a [core.GapClosed].
func resignation(v command.View, b *core.Booking) []command.Objection {
	if b.State != core.StateArrived || len(b.Guests()) != 1 {
		return nil
	}
	a, err := v.Arrival(b.Guests()[0])
	if err != nil || a.LeftOn().IsZero() {
		return nil
	}
	words := strings.TrimSpace("They left the trust on " + a.LeftOn().Long() + ". " + LeavingWarning(a.NextHome()))
	return []command.Objection{{Cause: command.CauseLeaving, Words: words, Key: "resigned " + a.LeftOn().String()}}
}

func toRecheck(r *core.Room, b *core.Booking) rooms.Findings {
	asked := rooms.Rechecking &^ rooms.NotLive.If(r.State != core.RoomRetired) // any other state only stops new requests
	switch b.State {
	case core.StateRequested:
		listed := r.State != core.RoomRetired && r.State != core.RoomSuspended
		return rooms.Waiting &^ rooms.NotLive.If(listed)
	case core.StateAccepted:
		return asked &^ rooms.WarnedOfAtConfirming
	case core.StateArrived:
		return asked &^ rooms.AboutMovingIn
	default:
		return asked
	}
}

// seenBefore returns the findings that already applied when the lead chose or confirmed the room.
func (p *Placement) seenBefore(v command.View, b *core.Booking, incident core.Instant) (rooms.Findings, error) {
	sent, err := v.Opened(b.NamesIn())
	then := Placement{Room: &core.Room{Facts: *b.ListingThen()}, Party: p.Party}
	if p.Party.People == 1 && core.NeedsOf(sent)&core.NeedWomenOnly != 0 || p.Party.hasMen {
		then.Party.mayHaveMen = false
	}
	return then.Check(rooms.WomenOnly) | rooms.WomenOnly.If(len(sent) == 0) |
		rooms.Unapproved.If(p.Clearance.ApprovedUntil < b.ConfirmedAt) |
		(rooms.Avoided | rooms.Reported).If(incident < b.ConfirmedAt), err
}

func lastIncident(v command.View, guests []core.ID) (last core.Instant, _ error) {
	times, err := v.Index().Safeguards().LastIncidents(v)
	for _, guest := range guests {
		last = max(last, times[guest])
	}
	return last, err
}

func (p *Placement) objection(v command.View, b *core.Booking, code rooms.Findings, incident core.Instant) command.Objection {
	o := command.Objection{Cause: command.CauseChanged, Words: cmp.Or(p.cautions(code, true)...), Key: unnamedKey}
	switch {
	case code.Has(rooms.Clearance):
		o = p.Clearance.Objection("host")
		o.Key += " " + p.Room.Facts.Outcode + " " + rooms.House(v, p.Room).String()
		if p.Clearance.ApprovedUntil > p.Now {
			o.Words = "The host’s approval was for another home or trust."
		}
	case code.Has(rooms.Lodgers):
		o.Words = "The home now takes no more than " + core.Count(p.LodgerLimit, "lodger") + " at a time, and more are booked."
		o.Key = fmt.Sprint("lodgers ", p.LodgerLimit)
	case code == rooms.NotLive:
		o.Words, o.Key = "The room is no longer listed.", "retired"
	case code == rooms.HostLeft:
		o.Words = "Its host has left the scheme."
	case code == rooms.Taken:
		o = blockedDuring(p.Room, b)
	case code == rooms.HostAway:
		o.Key = "away " + p.AwayUntil.String()
	case code == rooms.DaysAway:
		o.Key = "days away " + b.Dates.From.String()
	case code == rooms.WomenOnly:
		o.Key = "women_only"
	default:
		o.Arose = incident
	}
	return o
}

// blockedDuring objects to a booking that has blocked nights. An offline computer can block them at any stage.
func blockedDuring(r *core.Room, b *core.Booking) command.Objection {
	blocked := b.Dates.Without(b.Dates.Without(rooms.Blocked(r)...)...)
	span, nights := core.Range{blocked[0].From, blocked[len(blocked)-1].To}, 0
	for _, x := range blocked {
		nights += x.Nights()
	}
	words := "The room’s calendar has " + core.Count(nights, "blocked night") + " from " + span.String() + "."
	if b.State != core.StateRequested {
		words += " Ask the host whether the room is available then. If it is, the nights need to be unblocked."
	}
	return command.Objection{Cause: command.CauseChanged, Words: words, Key: fmt.Sprintf("blocked %s %s %d", span.From, span.To, nights)}
}

// OfferObjections asks [volunteers.Helping.Check] about a pairing again. A stopped volunteer has none, because they must be replaced anyway.
func OfferObjections(v command.View, o *core.Offer, p *core.Pairing) (all []command.Objection, _ error) {
	a, err := v.Arrival(p.Facts.Arrival)
	if err != nil {
		return nil, command.UnlessMissing(err)
	}
	w, err := volunteers.ProfileOf(v, o.Facts.Volunteer) // without their other help, because a clash has its own task
	if err != nil {
		return nil, err
	}
	h, err := volunteers.AskVolunteer{At: p.Facts.At, Instead: p.ID}.Helping(v, o, a, w)
	if err != nil || h.Clearance.Stopped {
		return nil, err
	}
	if c := h.Clearance; c.Unapproved != "" && c.ApprovedUntil >= p.AskedAt {
		all = append(all, c.Objection("volunteer"))
	}
	for found := h.Check(offerToRecheck(o, p, a, core.DateOf(v.Now()))); found != 0; found &^= found.First() {
		all = append(all, objection(h, found.First()))
	}
	if o.Facts.Kind == core.OfferBuddy {
		all = append(all, h.Volunteer.LongAbsences(volunteers.CommitmentFor(a, core.OfferBuddy, 0, p.AskedAt).Span, core.DateOf(v.Now()))...)
	}
	return unaccepted(v, p.ID, p.Facts.GuestOrg, []core.ID{a.ID}, slices.Compact(all))
}

func offerToRecheck(o *core.Offer, p *core.Pairing, a *core.Arrival, today core.Date) volunteers.Findings {
	pickup := o.Facts.Kind == core.OfferPickup
	asked := volunteers.Rechecking &^ volunteers.NotOffered.If(o.State != core.OfferClosed)
	switch {
	case pickup && volunteers.Outdates(a, p): // the driver has yet to answer about the new flight
		return asked &^ volunteers.OfTheDay
	case !o.Facts.Kind.OneOff() && max(a.Facts.At, p.AskedAt).Date() < today: // it has begun
		return asked &^ volunteers.OfTheDay
	case p.Retimed != nil: // they agreed to this flight, whatever their offer says
		return asked &^ (volunteers.OfTheDay &^ volunteers.Away)
	}
	return asked
}

func objection(h *volunteers.Helping, code volunteers.Findings) command.Objection {
	day := h.Day.String()
	switch code {
	case volunteers.Barred:
		return h.Clearance.Objection("volunteer")
	case volunteers.Away:
		o := command.Objection{Cause: command.CauseChanged, Words: "They will be away on " + h.Day.Long() + ".", Key: "away " + day}
		if h.Offer.Facts.Kind.OneOff() {
			o.Cause = command.CauseAway
		}
		return o
	case volunteers.Left:
		return command.Objection{Cause: command.CauseGone, Words: "They are no longer a member.", Key: "left"}
	case volunteers.NotOffered:
		return command.Objection{Cause: command.CauseChanged, Words: "Their offer of help has been closed.", Key: "closed"}
	case volunteers.WrongAirport:
		return command.Objection{Cause: command.CauseChanged, Words: "They no longer offer pickups from this airport.", Key: "airport " + day}
	case volunteers.WrongDay, volunteers.OutsideDates:
		return command.Objection{Cause: command.CauseChanged, Words: "Their offer no longer covers " + h.Day.Long() + ".", Key: "day " + day}
	}
	return command.Objection{Cause: command.CauseChanged, Key: unnamedKey}
}

// unaccepted leaves out what a lead has accepted, at the trust that made the agreement or at a guest's present one. The
// gravest objection comes first.
func unaccepted(v command.View, agreement core.ID, agreedBy string, guests []core.ID, all []command.Objection) ([]command.Objection, error) {
	if len(all) == 0 {
		return all, nil
	}
	statements, err := v.Statements(core.ObjectionsAccepted{}.Kind())
	for _, s := range statements {
		f, ok := s.Fact.(*core.ObjectionsAccepted)
		if ok && f.About == agreement && slices.Contains(trustsOf(v, agreedBy, guests), f.Org) {
			all = slices.DeleteFunc(all, func(o command.Objection) bool { return slices.Contains(f.Keys, o.Key) && o.Arose <= s.Clock.Instant() })
		}
	}
	if i := slices.IndexFunc(all, func(o command.Objection) bool { return o.Cause.RulesOut() }); i > 0 {
		all[0], all[i] = all[i], all[0]
	}
	return all, err
}

func trustsOf(v command.View, agreedBy string, guests []core.ID) []string {
	all := []string{agreedBy}
	for _, id := range guests {
		if a, err := v.Arrival(id); err == nil {
			all = append(all, a.Facts.Org)
		}
	}
	return all
}

// acceptance drafts a lead's decision to go ahead. giver is the host or volunteer, who may also be a lead.
func acceptance(v command.View, agreement, giver core.ID, trusts []string, objections []command.Objection) ([]core.Draft, error) {
	i := slices.IndexFunc(trusts, func(org string) bool { return v.System().ActsFor(v.Actor(), org, core.DateOf(v.Now())) })
	if i < 0 {
		return nil, command.MayState(v.System(), v.Actor(), trusts[0], core.DateOf(v.Now()))
	}
	if len(objections) == 0 {
		return nil, nil
	}
	fact := &core.ObjectionsAccepted{Org: trusts[i], About: agreement}
	for _, o := range objections {
		if o.Cause == command.CauseUnapproved && giver == v.Actor().Person {
			return nil, core.Errorf(core.NotAllowed, "You cannot decide this, because it is about your own approval. Ask another lead or a coordinator.")
		}
		fact.Keys = append(fact.Keys, o.Key)
	}
	return []core.Draft{{Fact: fact}}, nil
}

// isUsable reports whether a guest can count on an agreed booking. It is the plan's answer, for a command.
func isUsable(v command.View, r *core.Room, b *core.Booking) (bool, error) {
	c, err := command.RoomClearance(v, r)
	if err != nil || c.Stopped || guests.BedOf(r, v.System(), b).Out != command.CauseNone {
		return false, err
	}
	if !c.Barred() || !b.ArrivedOn.IsZero() {
		return true, nil
	}
	all, err := Objections(v, r, b)
	return len(all) == 0 || !all[0].Cause.RulesOut(), err
}

// CanBeCountedOn is false for a pairing whose volunteer is stopped, lacks a required approval or will be away.
func CanBeCountedOn(v command.View, o *core.Offer, p *core.Pairing) (bool, error) {
	if c, err := command.OfferClearance(v, o); err != nil || c.Stopped {
		return false, err
	}
	all, err := OfferObjections(v, o, p)
	return len(all) == 0 || !all[0].Cause.RulesOut(), err
}

// KeepVolunteer records that a lead has checked some help after a change, and that it can go ahead.
type KeepVolunteer struct {
	Pairing core.ID
	Told    bool // records only that the driver has been told that the guest's address has changed
}

// Decide implements [command.Command].
func (c KeepVolunteer) Decide(v command.View) ([]core.Draft, error) {
	o, p, err := volunteers.PairingOf(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	if state := p.StateAt(core.InstantOf(v.Now())); state != core.PairingAsked && state != core.PairingAccepted {
		return nil, core.Errorf(core.Refused, "This help has already ended, so there is nothing to keep.")
	}
	all, err := OfferObjections(v, o, p)
	if c.Told {
		all = []command.Objection{{Key: unnamedKey}} // the key must not point to a stop
	}
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(all, func(x command.Objection) bool { return x.Cause == command.CauseGone }) {
		return nil, core.Errorf(core.Refused, "This volunteer no longer uses Settle. Ask someone else.")
	}
	return acceptance(v, p.ID, o.Facts.Volunteer, trustsOf(v, p.Facts.GuestOrg, []core.ID{p.Facts.Arrival}), all)
}

// WasRedirected reports whether a lead has told a driver of a change of address since a room was accepted.
func WasRedirected(v command.View, pairing core.ID, since core.Instant) (bool, error) {
	_, p, err := volunteers.PairingOf(v, pairing)
	if err != nil {
		return false, err
	}
	untold, err := unaccepted(v, p.ID, p.Facts.GuestOrg, []core.ID{p.Facts.Arrival}, []command.Objection{{Key: unnamedKey, Arose: since}})
	return len(untold) == 0, err
}

// leavingEarly objects to nights that the guests no longer need.
func leavingEarly(v command.View, b *core.Booking) []command.Objection {
	from := spareFrom(v, b)
	if from.IsZero() {
		return nil
	}
	words := "They have somewhere else to live from " + from.Long() + "."
	return []command.Objection{{Cause: command.CauseLeaving, Words: words, Key: "leaving " + from.String()}}
}

// LeavingWarning is empty unless an organisation has agreed to be the guarantor.
func LeavingWarning(h core.NextHome) string {
	if h.Guarantor != core.GuarantorAgreed || h.Org == "" {
		return ""
	}
	return command.OrgLabel(h.Org) + " has agreed to be their guarantor. This may still apply after they leave, so tell its finance team."
}

// spareFrom returns the day from which the only guest of a confirmed stay will not need it, or zero.
func spareFrom(v command.View, b *core.Booking) core.Date {
	const daysToMove = 7 // for which someone may want both
	if b.ConfirmedAt.IsZero() || len(b.Guests()) != 1 {
		return 0
	}
	a, err := v.Arrival(b.Guests()[0])
	if err != nil {
		return 0
	}
	if from := a.ElsewhereFrom(); from > max(b.Dates.From, b.ArrivedOn) && from+daysToMove < b.Dates.To {
		return from
	}
	return 0
}
