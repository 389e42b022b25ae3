package volunteers

import (
	"cmp"
	"slices"
	"strconv"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// MisfitOf returns the gap of help that was declined, has an [command.Objection], or is now for more people than the car takes.
// Its Kind is zero if there is none. The caller must leave out a declined request that another has replaced.
func MisfitOf(v command.View, o *core.Offer, p *core.Pairing) (command.Gap, error) {
	until := cmp.Or(o.Facts.Kind.Latest(p.Facts.At), command.EndOfTime)
	if p.State == core.PairingDeclined {
		return guests.MisfitGap(command.CauseDeclined, p.ID, core.Range{}, until), nil
	}
	if p.State != core.PairingAccepted && p.State != core.PairingAsked || IsOver(v, o, p) {
		return command.Gap{}, nil
	}
	objections, err := Objections(v, o, p)
	if len(objections) > 0 {
		return guests.MisfitGap(objections[0].Cause, p.ID, core.Range{}, until), err
	}
	if err != nil || o.Facts.Kind != core.OfferPickup || v.System().HasLeft(o.Facts.Volunteer, 0) {
		return command.Gap{}, err
	}
	needs, err := guests.NeedsNow(v, p.Facts.Arrival)
	if err != nil {
		return command.Gap{}, command.UnlessMissing(err)
	}
	if others, err := guests.OtherPassengers(v, o, p); err != nil || needs.Heads(1)+others <= o.Means {
		return command.Gap{}, err
	}
	// Whether one family fits is the driver's decision, so only ask again if it has grown since they decided.
	sent, err := v.Opened(p.Asked)
	if agreed, _ := strconv.Atoi(sent[core.FieldParty]); err != nil || len(sent) == 0 || needs.Heads(1) <= max(agreed, 1) {
		return command.Gap{}, err
	}
	return guests.MisfitGap(command.CauseTooSmall, p.ID, core.Range{}, until), nil
}

// Objections asks [Helping.Check] about a pairing again. A stopped volunteer has none, because they must be replaced anyway.
func Objections(v command.View, o *core.Offer, p *core.Pairing) (all []command.Objection, _ error) {
	a, err := v.Arrival(p.Facts.Arrival)
	if err != nil {
		return nil, command.UnlessMissing(err)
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
		all = append(all, c.Objection("volunteer"))
	}
	for found := h.Check(toRecheck(o, p, a, core.DateOf(v.Now()))); found != 0; found &^= found.First() {
		all = append(all, objectionFor(h, found.First()))
	}
	if o.Facts.Kind == core.OfferBuddy {
		all = append(all, h.Volunteer.longAbsences(CommitmentFor(a, core.OfferBuddy, 0, p.AskedAt).Span, core.DateOf(v.Now()))...)
	}
	return command.UnacceptedObjections(v, p.ID, p.Facts.GuestOrg, []core.ID{a.ID}, slices.Compact(all))
}

func toRecheck(o *core.Offer, p *core.Pairing, a *core.Arrival, today core.Date) Findings {
	pickup := o.Facts.Kind == core.OfferPickup
	asked := Rechecking &^ NotOffered.If(o.State != core.OfferClosed)
	switch {
	case pickup && IsPickupOutdated(a, p): // the driver has yet to answer about the new flight
		return asked &^ OfTheDay
	case !o.Facts.Kind.OneOff() && max(a.Facts.At, p.AskedAt).Date() < today: // it has begun
		return asked &^ OfTheDay
	case p.Retimed != nil: // they agreed to this flight, whatever their offer says
		return asked &^ (OfTheDay &^ Away)
	}
	return asked
}

func objectionFor(h *Helping, code Findings) command.Objection {
	day := h.Day.String()
	switch code {
	case Barred:
		return h.Clearance.Objection("volunteer")
	case Away:
		o := command.Objection{Cause: command.CauseChanged, Words: "They will be away on " + h.Day.Long() + ".", Key: "away " + day}
		if h.Offer.Facts.Kind.OneOff() {
			o.Cause = command.CauseAway
		}
		return o
	case Left:
		return command.Objection{Cause: command.CauseGone, Words: "They are no longer a member.", Key: "left"}
	case NotOffered:
		return command.Objection{Cause: command.CauseChanged, Words: "Their offer of help has been closed.", Key: "closed"}
	case WrongAirport:
		return command.Objection{Cause: command.CauseChanged, Words: "They no longer offer pickups from this airport.", Key: "airport " + day}
	case WrongDay, OutsideDates:
		return command.Objection{Cause: command.CauseChanged, Words: "Their offer no longer covers " + h.Day.Long() + ".", Key: "day " + day}
	}
	return command.Objection{Cause: command.CauseChanged, Key: command.OtherObjectionKey}
}

// CanBeCountedOn is false for a pairing whose volunteer is stopped, lacks a required approval or will be away.
func CanBeCountedOn(v command.View, o *core.Offer, p *core.Pairing) (bool, error) {
	if c, err := command.OfferClearance(v, o); err != nil || c.Stopped {
		return false, err
	}
	all, err := Objections(v, o, p)
	return len(all) == 0 || !all[0].Cause.RulesOut(), err
}

// KeepVolunteer records that a lead has checked some help after a change, and that it can go ahead.
type KeepVolunteer struct {
	Pairing core.ID
	Told    bool // records only that the driver has been told that the guest's address has changed
}

// Decide implements [command.Command].
func (c KeepVolunteer) Decide(v command.View) ([]core.Draft, error) {
	o, p, err := PairingOf(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	if state := p.StateAt(core.InstantOf(v.Now())); state != core.PairingAsked && state != core.PairingAccepted {
		return nil, core.Errorf(core.Refused, "This help has already ended, so there is nothing to keep.")
	}
	all, err := Objections(v, o, p)
	if c.Told {
		all = []command.Objection{{Key: command.OtherObjectionKey}} // the key must not point to a stop
	}
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(all, func(x command.Objection) bool { return x.Cause == command.CauseGone }) {
		return nil, core.Errorf(core.Refused, "This volunteer no longer uses Settle. Ask someone else.")
	}
	return command.AcceptObjections(v, p.ID, o.Facts.Volunteer, command.AgreementTrusts(v, p.Facts.GuestOrg, []core.ID{p.Facts.Arrival}), all)
}

// WasRedirected reports whether a lead has told a driver of a change of address since a room was accepted.
func WasRedirected(v command.View, pairing core.ID, since core.Instant) (bool, error) {
	_, p, err := PairingOf(v, pairing)
	if err != nil {
		return false, err
	}
	untold, err := command.UnacceptedObjections(v, p.ID, p.Facts.GuestOrg, []core.ID{p.Facts.Arrival}, []command.Objection{{Key: command.OtherObjectionKey, Arose: since}})
	return len(untold) == 0, err
}
