package notice

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

// A stage is what a state means to the host or volunteer. [VerdictOf] decides it, from the circumstances found here.

var stageOf = map[NewsKind]Stage{
	NewsQuestion:     Asked,
	NewsUpdates:      Accepted,
	NewsConfirmation: Confirmed,
	NewsCancellation: Cancelled,
	NewsWithdrawal:   Withdrawn,
}

func (d *Desk) stageBooking(g *Agreement, b *BookingRow) {
	state := b.State
	switch {
	case !b.Deadline.IsZero() && b.Deadline < d.Now:
		state, g.Since = core.StateExpired, b.Deadline
	case state == core.StateMoved && b.LeftOn.IsZero(): // before the guest came
		state = core.StateCancelled
	case state.In(core.StateExpired, core.StateNoShow):
		_, folded := d.store.Booking(b.ID)
		if folded == nil {
			g.GuestCame = false
			return
		}
		g.dateSurprise(folded, state)
	}

	facts := Circumstances{Agreed: !b.AcceptedAt.IsZero(), GuestCame: g.GuestCame, AskedAgain: d.isReinstated(b)}
	if state == core.StateDeclined {
		facts.Agreed, g.ByThem = b.Clashed, !b.Clashed
	}
	if VerdictOf(state, facts).Cause == CauseExpired {
		facts.AskedAgain = d.wasRoomAskedForAgain(b)
	}

	verdict := VerdictOf(state, facts)
	g.Stage, g.Cause = stageOf[verdict.Kind], verdict.Cause
	g.Staying = state == core.StateArrived && b.Dates.To > d.Today
	g.CameOn = b.ArrivedOn
	if verdict.IsEnding() {
		others := d.withSameHost(b)
		g.Replaced = slices.ContainsFunc(others, func(n GuestsBooking) bool { return n.follows(b) && d.isUnderWay(&n) })
		g.HasAnother = slices.ContainsFunc(others, func(n GuestsBooking) bool { return n.isFirm() && n.Dates.To > d.Today })
	}
	if g.Stage == Asked {
		g.AnswerBy = d.answerBy(g)
	}
}

// dateSurprise adds what only the fold knows about an expiry or a no-show.
func (a *Agreement) dateSurprise(b *core.Booking, state core.BookingState) {
	if state == core.StateExpired { // its nights may have been released much later
		a.Since = b.ConfirmBy
		return
	}
	step, _ := b.LastSurprise()
	a.ByThem = step.By == a.Person
}

// wasRoomAskedForAgain reports whether a later request for the same guest and room is under way, or its host knew of one.
func (d *Desk) wasRoomAskedForAgain(b *BookingRow) bool {
	return slices.ContainsFunc(d.store.BookingsOfGuest(b.Guest.Arrival), func(n GuestsBooking) bool {
		if n.Room != b.Room || !n.follows(b) {
			return false
		}
		wasAnswered := !n.AcceptedAt.IsZero() || n.State == core.StateDeclined
		return d.isUnderWay(&n) || wasAnswered || d.hasAnyNotice(n.ID)
	})
}

// withSameHost returns the guest's other bookings of the same room, or with the same host.
func (d *Desk) withSameHost(b *BookingRow) []GuestsBooking {
	return slices.DeleteFunc(d.store.BookingsOfGuest(b.Guest.Arrival), func(n GuestsBooking) bool {
		hasSameHost := n.Room == b.Room || !b.Host.IsZero() && n.Host == b.Host
		return n.ID == b.ID || n.IsTakenOff || !hasSameHost
	})
}

// follows reports whether this is a later request for the same guest, and for some of the same nights.
func (n *GuestsBooking) follows(b *BookingRow) bool {
	sharesNights := n.Dates.From < b.Dates.To && n.Dates.To > b.Dates.From
	return n.AskedAt > b.AskedAt && n.FirstGuest == b.Guest.Arrival && sharesNights
}

func (n *GuestsBooking) isFirm() bool { return n.State.In(core.StateConfirmed, core.StateArrived) }

func (d *Desk) isUnderWay(n *GuestsBooking) bool { return n.isFirm() || n.Deadline >= d.Now }

func (d *Desk) stagePairing(g *Agreement, p *PairingRow) {
	state, isCalledOff := p.State, !p.CalledOffAt.IsZero()
	hasSaidYes := p.HasConsented && state == core.PairingAsked
	facts := Circumstances{Agreed: isCalledOff || hasSaidYes}

	hasExpired := state == core.PairingAsked && p.Deadline < d.Now
	if state == core.PairingWithdrawn && !isCalledOff {
		_, withdrawn := d.store.ClocksOf(p.ID)
		g.Since = withdrawn.Instant()
		facts.ByThem = p.EndedBy != core.SideGuest
		hasExpired = g.Since > p.Deadline
	}
	if hasExpired {
		state, g.Since = core.PairingExpired, p.Deadline
		facts.AskedAgain = d.wasVolunteerAskedAgain(p)
	}

	verdict := VerdictOf(state, facts)
	g.Stage, g.Cause = stageOf[verdict.Kind], verdict.Cause
	g.ByThem = verdict.Kind == NewsConfirmation
	g.Ended = g.Stage == Cancelled && p.Reason == core.ReasonLeft && !p.Help.OneOff()
	g.Replaced = g.Stage == Cancelled && d.isHelpReplaced(p)
}

// wasVolunteerAskedAgain reports whether a later request for the same guest is open, or its volunteer knew of one.
func (d *Desk) wasVolunteerAskedAgain(p *PairingRow) bool {
	return slices.ContainsFunc(d.store.PairingsOfOffer(p.Offer), func(n OffersPairing) bool {
		if n.Guest != p.Guest.Arrival || n.AskedAt <= p.AskedAt {
			return false
		}
		return d.awaitsAnswer(&n) || !n.AnsweredAt.IsZero() || d.hasAnyNotice(n.ID)
	})
}

// isHelpReplaced reports whether the volunteer has been asked about the same guest since, and has not said no.
func (d *Desk) isHelpReplaced(p *PairingRow) bool {
	return slices.ContainsFunc(d.store.PairingsOfOffer(p.Offer), func(n OffersPairing) bool {
		isLater := n.ID != p.ID && n.AskedAt >= max(p.TakenBackAt, p.AskedAt)
		stands := n.State == core.PairingAccepted || n.State == core.PairingDone || d.awaitsAnswer(&n)
		return n.Guest == p.Guest.Arrival && isLater && stands
	})
}

func (d *Desk) awaitsAnswer(n *OffersPairing) bool {
	return n.State == core.PairingAsked && n.Deadline >= d.Now
}
