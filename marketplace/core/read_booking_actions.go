package core

import "slices"

// BookingAction is something that can be done with a booking now.
type BookingAction string

// The actions.
const (
	ActSend     BookingAction = "send" // a draft
	ActWithdraw BookingAction = "withdraw"
	ActAccept   BookingAction = "accept"
	ActDecline  BookingAction = "decline"
	ActConfirm  BookingAction = "confirm"
	ActRelease  BookingAction = "release"
	ActCancel   BookingAction = "cancel"
	ActArrived  BookingAction = "arrived"
	ActLeft     BookingAction = "left"
	ActNoShow   BookingAction = "no_show"
	ActMove     BookingAction = "move"
	ActPropose  BookingAction = "propose_change"
	ActAgree    BookingAction = "agree_change"
	ActRefuse   BookingAction = "refuse_change"
	ActRTR      BookingAction = "right_to_rent"

	ActUndoArrived BookingAction = "undo_arrived"
	ActUndoLeft    BookingAction = "undo_left" // also a move
	ActUndoNoShow  BookingAction = "undo_no_show"
)

// EarlyArrivalDays is how many days before the first night the action "arrived" is offered.
const EarlyArrivalDays = 14

// Actions returns what one side may do with the booking now, the most likely first.
func (b *Booking) Actions(now Instant, side Side) []BookingAction {
	var can []BookingAction
	offer := func(ok bool, a ...BookingAction) {
		if ok {
			can = append(can, a...)
		}
	}
	state, today := b.StateAt(now), now.Date()
	host, guest := side == SideHost, side == SideGuest
	switch state {
	case StateDraft:
		offer(guest, ActSend, ActWithdraw)
	case StateRequested:
		offer(host && !b.Answered(), ActAccept, ActDecline)
		offer(guest, ActWithdraw)
	case StateAccepted:
		offer(guest, ActConfirm, ActCancel)
		offer(host, ActCancel)
	case StateExpired:
		offer(host && b.State == StateAccepted && b.Held.Nights() > 0, ActRelease)
	case StateConfirmed:
		offer(today >= b.Dates.From, ActArrived, ActNoShow)
		offer(today < b.Dates.From && today >= b.Dates.From-EarlyArrivalDays, ActArrived)
		offer(host || guest, ActCancel)
		offer(guest, ActMove)
	case StateArrived:
		offer(true, ActLeft)
		offer(guest, ActMove)
	case StateConflict:
		offer(host || guest, ActCancel)
		offer(guest, ActMove)
	case StateCompleted, StateWithdrawn, StateDeclined, StateCancelled, StateNoShow, StateEndedEarly, StateMoved:
	}
	if state == StateAccepted || state == StateConfirmed || state == StateArrived {
		can = append(can, b.changeActions(now, side)...)
		offer(state != StateAccepted, ActRTR)
	} else if c, open := b.OpenChange(now); open && !c.RentFrom.IsZero() {
		can = append(can, b.changeActions(now, side)...)
	}
	offer(state == StateArrived, ActArrived) // to correct the date
	offer(state == StateCompleted || state == StateEndedEarly, ActArrived, ActLeft)
	if state == StateExpired || state == StateNoShow || state == StateCancelled { // the guest may have come anyway
		offer(today > b.Dates.From, ActArrived)
		offer(!b.ArrivedOn.IsZero(), ActLeft)
	}
	if !host && !guest {
		return nil
	}
	return append(can, b.undoActions(now, side)...)
}

// changeActions returns what one side may do about a change of dates or rent.
func (b *Booking) changeActions(now Instant, side Side) []BookingAction {
	c, open := b.OpenChange(now)
	switch {
	case !open:
		return []BookingAction{ActPropose}
	case c.Facts.Side == side:
		return []BookingAction{ActRefuse} // withdraws the proposal
	}
	return []BookingAction{ActAgree, ActRefuse}
}

// undoActions returns what one side may undo.
func (b *Booking) undoActions(now Instant, side Side) []BookingAction {
	switch {
	case b.State == StateArrived:
		return []BookingAction{ActUndoArrived}
	case !b.Reopens(b.State) || b.UndoWaits(now) || b.Undo.byLead && side != SideGuest:
		return nil
	case b.State == StateNoShow:
		return []BookingAction{ActUndoNoShow}
	}
	return []BookingAction{ActUndoLeft}
}

// SideOf returns the person's main side of a booking. The host is on the host's side. Anyone else who may act for both
// sides is on the guest's.
func (r *Room) SideOf(sys *System, b *Booking, a Actor, on Date) Side {
	host, guest := r.Sides(sys, b, a, on)
	switch {
	case host && r.Facts.Host == a.Person:
		return SideHost
	case guest:
		return SideGuest
	case host:
		return SideHost
	}
	return SideNone
}

// ActionsFor returns what the person may do with the booking now, on whichever side they are.
func (r *Room) ActionsFor(sys *System, b *Booking, a Actor, now Instant) []BookingAction {
	host, guest := r.Sides(sys, b, a, now.Date())
	var can []BookingAction
	if host {
		can = b.Actions(now, SideHost)
	}
	if guest {
		for _, act := range b.Actions(now, SideGuest) {
			if !slices.Contains(can, act) {
				can = append(can, act)
			}
		}
	}
	if c, open := b.OpenChange(now); open && r.RequestBehind(c) != nil {
		waits := r.RequestBehind(c).State == StateRequested
		can = slices.DeleteFunc(can, func(act BookingAction) bool { return act == ActAgree || act == ActRefuse && waits })
	}
	return can
}

// WaitsFor is whose turn it is.
type WaitsFor uint8

// The turns.
const (
	WaitsForNobody WaitsFor = iota
	WaitsForHost            // to accept or decline
	WaitsForKeeper          // to hold or free nights, which is automatic
	WaitsForGuest           // to confirm
)

// WaitsFor returns whose turn it is with a booking of the room now.
func (r *Room) WaitsFor(sys *System, b *Booking, now Instant) WaitsFor {
	switch b.StateAt(now) {
	case StateRequested:
		if b.Answered() || r.Instant.On && r.AcceptsAtOnce(sys, b, now) {
			return WaitsForKeeper
		}
		return WaitsForHost
	case StateAccepted:
		return WaitsForGuest
	default:
	}
	if _, due := b.ReleaseDue(); due {
		return WaitsForKeeper
	}
	if b.AwaitsCalendar() && b.Held.Nights() > 0 {
		return WaitsForKeeper
	}
	return WaitsForNobody
}
