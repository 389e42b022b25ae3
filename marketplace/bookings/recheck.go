package bookings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// Objections asks [Placement.Check] about a booking again. A stopped room has none, because its guests must move anyway.
func Objections(v command.View, r *core.Room, b *core.Booking) (all []command.Objection, _ error) {
	party, err := ReadParty(v, b.Guests())
	if err != nil {
		return nil, err
	}
	nights := core.Range{From: max(b.Dates.From, core.DateOf(v.Now())), To: b.Dates.To}
	p := Placement{Room: r, Party: party, Nights: nights, booking: b.ID}
	if err := p.Read(v, rooms.WhenRechecking); err != nil || p.Clearance.Stopped {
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
	asked := toRecheck(r, b) &^ seen &^ rooms.Taken.If(nights.Nights() <= 0 || !core.OverlapsAny(rooms.BlockedNights(r), nights))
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
	if c := OverwrittenChange(b); c != nil {
		words := "2 changes of dates were agreed on different computers. The booking has the older one (" + b.Dates.String() +
			"). The newer one was " + c.Facts.Dates.String() + ". Ask the host which is right."
		all = append(all, command.Objection{Cause: command.CauseChanged, Words: words, Key: "change " + c.ID.String()})
	}
	all = append(all, resignation(v, b)...)
	return command.UnacceptedObjections(v, b.ID, b.Facts.GuestOrg, b.Guests(), slices.Compact(all))
}

// OverwrittenChange returns the newest change of dates, if an older one reached the calendar after it.
func OverwrittenChange(b *core.Booking) (newest *core.BookingChange) {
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
	asked := rooms.WhenRechecking &^ rooms.NotLive.If(r.State != core.RoomRetired) // any other state only stops new requests
	switch b.State {
	case core.StateRequested:
		listed := r.State != core.RoomRetired && r.State != core.RoomSuspended
		return rooms.WhenWaiting &^ rooms.NotLive.If(listed)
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
	o := command.Objection{Cause: command.CauseChanged, Words: cmp.Or(p.cautions(code, true)...), Key: command.OtherObjectionKey}
	switch {
	case code.Has(rooms.ClearanceFindings):
		o = p.Clearance.Objection("host")
		o.Key += " " + p.Room.Facts.Outcode + " " + rooms.HouseOf(v, p.Room).String()
		if p.Clearance.ApprovedUntil > p.Now {
			o.Words = "The host’s approval was for another home or trust."
		}
	case code.Has(rooms.LodgerFindings):
		o.Words = "The home now takes no more than " + plural.Of(p.LodgerLimit, "lodger") + " at a time, and more are booked."
		o.Key = fmt.Sprint("lodgers ", p.LodgerLimit)
	case code == rooms.NotLive:
		o.Words, o.Key = "The host has stopped offering this room. Check that they can keep this booking.", "retired"
		change, isOpen := b.OpenChange(p.Now)
		if asksToEndSooner := isOpen && change.Facts.Side == core.SideHost && change.Facts.Dates.To < b.Dates.To; asksToEndSooner {
			o.Words = "The host has stopped offering this room, and has asked for the stay to end on " + change.Facts.Dates.To.Long() + "."
		}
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
	blocked := b.Dates.Without(b.Dates.Without(rooms.BlockedNights(r)...)...)
	span, nights := core.Range{From: blocked[0].From, To: blocked[len(blocked)-1].To}, 0
	for _, x := range blocked {
		nights += x.Nights()
	}
	words := "The room’s calendar has " + plural.Of(nights, "blocked night") + " from " + span.String() + "."
	if b.State != core.StateRequested {
		words += " Ask the host whether the room is available then. If it is, the nights need to be unblocked."
	}
	return command.Objection{Cause: command.CauseChanged, Words: words, Key: fmt.Sprintf("blocked %s %s %d", span.From, span.To, nights)}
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
