package marketplace

import (
	"slices"
	"strings"

	"settle.example/settle/internal/fit"
)

// bookingOf returns a booking with its room.
func bookingOf(v View, id ID) (*Room, *Booking, error) {
	r, err := v.RoomOfBooking(id)
	if err != nil {
		return nil, nil, err
	}
	b, ok := r.BookingByID(id)
	if !ok {
		return nil, nil, Errorf(NotFound, "Settle cannot find this booking. This computer may not be up to date. "+
			"Check the list of bookings.")
	}
	return r, b, nil
}

// onSide returns a booking if the actor may act for that side of it. SideNone means either side.
func onSide(v View, id ID, side Side) (*Room, *Booking, error) {
	r, b, err := bookingOf(v, id)
	if err != nil {
		return nil, nil, err
	}
	host, guest := r.Sides(v.System(), b, v.Actor(), DateOf(v.Now()))
	if !guest && (side == SideGuest || side == SideNone && !host) {
		if err := b.refuseNewTrust(v, r.ID); err != nil {
			return nil, nil, err
		}
	}
	switch {
	case side == SideHost && !host:
		return nil, nil, Errorf(NotAllowed, "Only the host, or a lead at %s acting for them, can do this. Ask %s.",
			OrgLabel(r.Facts.HostOrg), LeadsToAsk(v, r.Facts.HostOrg))
	case side == SideGuest && !guest:
		return nil, nil, Errorf(NotAllowed, "Only a lead at %s or a coordinator can do this.", OrgLabel(b.Facts.GuestOrg))
	case !host && !guest:
		return nil, nil, Errorf(NotAllowed, "Only the host, the guest’s lead or someone acting for them can do this.")
	}
	return r, b, nil
}

// refuse returns stateError with a suggestion of what to do instead.
func (b *Booking) refuse(v View, r *Room) *Error {
	now := InstantOf(v.Now())
	e := b.stateError(now)
	_, guest := r.Sides(v.System(), b, v.Actor(), now.Date())
	ahead := Range{max(b.Dates.From, now.Date()), b.Dates.To}
	switch state := b.StateAt(now); {
	case state == StateDraft:
		return e.Instead(v, Way{Label: "Send request", Say: "Send the request first.", Do: RequestBooking{Booking: b.ID}})
	case state == StateRequested && b.answered():
		if cover := r.CoverWay(v); cover.Do != nil || cover.Open {
			cover.Say = strings.TrimSpace("The host has agreed, but the nights are not held yet. " + cover.Say)
			return e.Instead(v, cover)
		}
		return e.Instead(v, Way{Say: "The host has agreed. Wait for the computer that manages the room’s calendar to connect.", Open: true})
	case state == StateRequested:
		return e.Instead(v, Way{Say: "The host needs to answer first.", Open: true})
	case state.Open() || state == StateCompleted || state == StateMoved && guest || ahead.Nights() <= 0:
		return e
	case !guest:
		return e.Instead(v, Way{Say: "The guest’s lead can request the room again.", Open: true})
	}
	another := findRoom("Find another room", b.Guests(), ahead)
	another.Say = "Request another room."
	again := Way{Label: "Request again", Say: "Request the room again.", Do: RequestBooking{Room: r.ID, Arrivals: b.Guests(), Dates: ahead}}
	if b.IsCalledOff() { // a plain request would lose its terms
		again = Way{Label: "Correct this booking", Say: "If that was a mistake, reinstate it.", Do: CorrectBooking{Booking: b.ID, Reinstate: true}}
	}
	return e.Instead(v, again, another)
}

// endings returns the ways to end a booking. Its state decides which of them is allowed.
func (b *Booking) endings(why Reason) []Way {
	return []Way{
		{Label: "Cancel booking", Say: "Cancel the booking instead.", Do: CancelBooking{Booking: b.ID, Reason: why}},
		{Label: "Withdraw request", Say: "Withdraw the request instead.", Do: WithdrawBooking{Booking: b.ID}},
		{Label: "Decline request", Say: "Decline the request instead.", Do: DeclineBooking{Booking: b.ID, Reason: why}},
	}
}

// refuseEnd returns a refusal that suggests the allowed way to end the booking.
func (b *Booking) refuseEnd(v View, why Reason) *Error {
	if b.ArrivedOn.IsZero() || !b.LeftOn.IsZero() || b.State == StateConflict {
		return b.stateError(InstantOf(v.Now())).Instead(v, b.endings(why)...)
	}
	// The arrival may only have been assumed, and a departure would keep its rent.
	refusal := Errorf(Refused, "The guest is recorded as arriving on %s. If they never came, use “Change” to "+
		"undo the arrival, then try again.", b.ArrivedOn.Long())
	if why.neverCame() {
		return refusal.Offering(v, CorrectionWay(b.ID))
	}
	return refusal.Instead(v, Way{Label: "Record departure", Say: "Otherwise, record the date they leave.", Do: MarkLeft{Booking: b.ID}})
}

// stateError returns the refusal for a command that the booking's state does not allow.
func (b *Booking) stateError(now Instant) *Error {
	switch state := b.StateAt(now); {
	case state == StateExpired && b.State == StateRequested:
		return Errorf(Refused, "The host did not answer by %s, so the request has expired.", b.Facts.Deadline)
	case state == StateExpired && b.State == StateAccepted:
		return Errorf(Refused, "The booking was not confirmed by %s, so it has expired.", b.ConfirmBy)
	case state == StateDraft:
		return Errorf(Refused, "This request has not been sent yet.")
	default: // the host may be the one who reads it
		return Errorf(Refused, "You cannot do this now because the booking’s status is “%s”.", state.ForHost(b.Dates, b.LeftOn).Label())
	}
}

// WithdrawBooking withdraws a draft or request, even if it is accepted but not yet confirmed.
type WithdrawBooking struct {
	Booking ID
}

// Decide implements [Command].
func (c WithdrawBooking) Decide(v View) ([]Draft, error) {
	r, b, err := onSide(v, c.Booking, SideGuest)
	if err != nil {
		return nil, err
	}
	now := InstantOf(v.Now())
	if b.StateAt(now).In(StateDraft, StateRequested, StateAccepted) {
		withdrawn := Draft{Subject: r.ID, Fact: &BookingWithdrawn{Booking: b.ID}}
		return slices.Concat([]Draft{withdrawn}, r.answerWith(b, false, now), b.keepPastNights(r.ID, now.Date())), nil
	}
	return nil, b.refuseEnd(v, ReasonOther)
}

// DeclineBooking declines a request for the host.
type DeclineBooking struct {
	Booking ID
	Reason  Reason
}

// Decide implements [Command].
func (c DeclineBooking) Decide(v View) ([]Draft, error) {
	r, b, err := onSide(v, c.Booking, SideHost)
	if err != nil {
		return nil, err
	}
	now := InstantOf(v.Now())
	if b.StateAt(now) != StateRequested {
		return nil, b.refuseEnd(v, c.Reason)
	}
	if err := refuseAnswerFor(v, r.Facts.Host); err != nil {
		return nil, err
	}
	declined := Draft{Subject: r.ID, Fact: &BookingDeclined{Booking: b.ID, Reason: c.Reason}}
	drafts := slices.Concat([]Draft{declined}, r.answerWith(b, false, now), b.keepPastNights(r.ID, now.Date()))
	if c.Reason == ReasonDatesNoLongerFree && r.MayChange(v.System(), v.Actor(), now.Date()) {
		drafts = append(drafts, r.calendarDrafts(v, r.NightsToBlock(b, now), false)...)
	}
	return drafts, nil
}

// NightsToBlock returns the nights to block when a request is declined because its dates are not available. There are
// none if the calendar already explains that, as when the host prefers another request.
func (r *Room) NightsToBlock(request *Booking, now Instant) []Range {
	explains := func(x Busy) bool { return x.Booking != request.ID && r.withGap(x.Range).Overlaps(request.Dates) }
	if slices.ContainsFunc(r.Busy(now), explains) {
		return nil
	}
	return request.Dates.Without(Range{MinDate, now.Date()})
}

// AcceptBooking accepts a request for the host. On the keeper it holds the nights; on another device it writes a
// consent for the keeper. It also seals address, telephone number and door notes to the guest's leads.
type AcceptBooking struct {
	Booking ID
	Via     Via // ViaPhone where the host told the person who records it
	// OnlyIfRead refuses while the host cannot read the guest's details. See [Room.AwaitsBriefing].
	OnlyIfRead bool
}

// Decide implements [Command].
func (c AcceptBooking) Decide(v View) ([]Draft, error) {
	r, b, err := onSide(v, c.Booking, SideHost)
	if err != nil {
		return nil, err
	}
	if err := refuseAnswerFor(v, r.Facts.Host); err != nil {
		return nil, err
	}
	awaited, err := r.AwaitsOwnAnswer(v, b)
	if err != nil {
		return nil, err
	}
	now, actor := InstantOf(v.Now()), v.Actor()
	switch {
	case awaited && actor.Person == r.Facts.Host:
		return r.acceptInPerson(v, b)
	case b.StateAt(now) != StateRequested:
		return nil, b.refuse(v, r)
	case !b.Consent.IsZero():
		return nil, Errorf(Refused, "This request has already been accepted. The nights will be held when the computer "+
			"that manages this room’s calendar connects.").Offering(v, r.KeeperWays(v)...)
	case b.waits:
		return nil, Errorf(Refused, "This request has already been accepted, but this computer is not up to date. "+
			"Connect to the other computers, then check again.")
	case r.NeedsNewer:
		return nil, Errorf(Refused, "This room’s details were changed using a newer version of Settle. "+
			"Install the latest version, then accept the request.")
	}
	if err := r.refuseUnread(v, b); c.OnlyIfRead && err != nil {
		return nil, err
	}
	by := actor.Person
	if !r.Facts.Host.IsZero() && r.Facts.Host != actor.Person {
		c.Via, by = ViaPhone, r.Facts.Host
	}
	if old, err := r.takenOver(v, b); err != nil {
		return nil, err
	} else if old != nil && old.promised() && old.Dates.Overlaps(b.Dates) {
		return r.acceptTakeOver(v, old, b, c.Via)
	}
	lost, err := r.checkFreed(v, b)
	if err != nil {
		return nil, err
	}
	if err := r.placing(b, b.Facts.Dates).refuse(v, fit.Accepting); err != nil {
		return nil, err
	}
	private, err := r.wayIn(v, b.Facts.GuestOrg)
	if err != nil {
		return nil, err
	}
	d := Draft{Subject: r.ID, Private: private, DeleteAfter: min(b.Facts.Dates.To+BookingKept, MaxDate)}
	if !r.keptBy(actor.Device) {
		d.Fact = &BookingConsented{Booking: b.ID, Via: c.Via}
		return r.keptAlive(v, []Draft{d}), nil
	}
	d.Fact = &KeeperAccepted{Booking: b.ID, By: by, Via: c.Via, Deadline: answerBy(now, b.neededBy()), Dates: b.Facts.Dates}
	return r.keptAlive(v, append(r.releaseLost(lost, []Range{b.Facts.Dates}), d)), nil
}

// ConfirmBooking is the lead's confirmation of an accepted booking, after which the address is shown. It works offline.
type ConfirmBooking struct {
	Booking ID
	// KeepOthers leaves the guest's bookings in unavailable rooms as they are, so that their hosts see nothing yet.
	KeepOthers bool
}

// Decide implements [Command].
func (c ConfirmBooking) Decide(v View) ([]Draft, error) {
	r, b, err := onSide(v, c.Booking, SideGuest)
	if err != nil {
		return nil, err
	}
	now := InstantOf(v.Now())
	if b.StateAt(now) != StateAccepted {
		return nil, b.refuse(v, r)
	}
	if err := r.checkSendGuests(v, b); err != nil {
		return nil, err
	}
	drafts := []Draft{r.confirmation(v, b)}
	if r.continues(b) { // the guest is already there
		drafts = append(drafts, Draft{Subject: r.ID, Fact: &BookingArrivedOn{Booking: b.ID, On: b.Dates.From}})
	}
	for i, person := range b.Guests() {
		elsewhere, void, err := bedElsewhere(v, person, b.Dates, b.ID)
		if err != nil {
			return nil, err
		}
		if elsewhere != nil && elsewhere.ArrivalOverdue(now.Date()) {
			return nil, Errorf(Refused, "This guest has another room from %s, but their arrival there has not been recorded. "+
				"If they moved in, record that arrival first. If not, record their move on that booking.", elsewhere.Dates).
				Offering(v, elsewhere.arrivalWay(v))
		}
		if elsewhere != nil && elsewhere.State == StateConfirmed && elsewhere.isSharedBy(person) {
			return nil, Errorf(Refused, "This guest is still on a shared booking from %s. Record their move on that booking first.",
				elsewhere.WholeStay()).Offering(v, Way{Label: "Record move", Do: MoveBooking{Booking: elsewhere.ID, To: b.ID}})
		}
		if elsewhere != nil && elsewhere.State == StateConfirmed {
			if old, _ := b.replaced(v); old != nil && old.ID == elsewhere.ID {
				return nil, Errorf(Refused, "The booking that this one replaces is still confirmed from %s. End or shorten it first.",
					old.Dates).Offering(v, old.waysToMove(v, b)...)
			}
			return nil, Errorf(Refused, "This guest already has a confirmed booking for another room from %s. "+
				"Cancel one of the bookings.", elsewhere.WholeStay())
		}
		// Cancel the guest's bookings in unavailable rooms, unless they may have moved in.
		for _, old := range void {
			occupied, err := old.mayBeOccupiedBy(v, person)
			if err != nil {
				return nil, err
			}
			if occupied || c.KeepOthers {
				continue
			}
			ended, err := CancelBooking{Booking: old.ID, Side: SideGuest, Reason: ReasonAlreadyPlaced}.Decide(dryRun{v})
			if err == nil && i == 0 && slices.Equal(old.Guests(), b.Guests()) {
				drafts = append(drafts, ended...)
			}
		}
	}
	checks, err := r.carryChecks(v, b)
	return append(drafts, checks...), err
}

// mayBeOccupiedBy reports whether cancelling a confirmed booking could lose nights that a guest has slept, or alert a
// stopped host while the guest is in their home.
func (b *Booking) mayBeOccupiedBy(v View, guest ID) (bool, error) {
	now := InstantOf(v.Now())
	if b.State != StateConfirmed || !b.hasBegun(now.Date()) {
		return false, nil
	}
	a, err := v.Arrival(guest)
	if err != nil {
		return true, unlessMissing(err)
	}
	if b.ArrivalOverdue(now.Date()) && NightOf(a.Facts.At) < now.Date() {
		return true, nil
	}
	r, err := v.RoomOfBooking(b.ID)
	if err != nil {
		return false, err
	}
	clearance, err := r.Clearance(v)
	if err != nil {
		return false, err
	}
	return clearance.Stopped && a.Facts.At.Date() <= now.Date(), nil
}

// arrivalWay records that the guests came when they probably did.
func (b *Booking) arrivalWay(v View) Way {
	return Way{Label: "Record arrival", Do: MarkArrived{Booking: b.ID, On: b.ProbableFirstNight(v)}}
}

// checkSendGuests checks the room of a booking that is being confirmed, or that guests are moving to. A booking that is
// already confirmed no longer needs an approved host.
func (r *Room) checkSendGuests(v View, b *Booking) error {
	if r.BedOf(v.System(), b).Out != CauseNone {
		return Errorf(Refused, "This room is not available because it has been suspended or its host has left.").
			Instead(v, findRoom("Find another room", b.Guests(), b.Dates))
	}
	return r.placing(b, b.Dates).refuse(v, fit.MovingIn|fit.Confirming.If(b.State == StateAccepted))
}

// ReleaseBooking lets the host free the nights of an acceptance that was not confirmed in time. If a timely
// confirmation arrives later, the booking becomes a conflict.
type ReleaseBooking struct {
	Booking ID
}

// Decide implements [Command].
func (c ReleaseBooking) Decide(v View) ([]Draft, error) {
	r, b, err := onSide(v, c.Booking, SideHost)
	if err != nil {
		return nil, err
	}
	now := InstantOf(v.Now())
	if b.State == StateAccepted && b.StateAt(now) == StateAccepted {
		return nil, Errorf(Refused, "The lead has until %s to confirm the booking. "+
			"If you want to cancel the booking before then, you must give a reason.", b.ConfirmBy)
	}
	if b.State != StateAccepted || b.Held.Nights() <= 0 {
		return nil, b.refuse(v, r)
	}
	d := Draft{Subject: r.ID, Fact: &KeeperReleased{Booking: b.ID}}
	if r.Keeper != v.Actor().Device || !r.Kept.Begun {
		d.Fact = &BookingCancelled{Booking: b.ID, Side: SideHost, Notice: b.notice(now), Unconfirmed: true}
	}
	return []Draft{d}, nil
}

// CancelBooking ends a booking before the arrival. The keeper then frees its nights, or blocks them: see [Room.blockDue].
type CancelBooking struct {
	Booking ID
	Side    Side // SideNone means the actor's side
	Reason  Reason
}

// Decide implements [Command].
func (c CancelBooking) Decide(v View) ([]Draft, error) {
	r, b, err := onSide(v, c.Booking, c.Side)
	if err != nil {
		return nil, err
	}
	now := InstantOf(v.Now())
	if c.Side == SideNone {
		c.Side = r.SideOf(v.System(), b, v.Actor(), now.Date())
		host, _ := r.Sides(v.System(), b, v.Actor(), now.Date())
		if host && (c.Reason.isHosts() || c.Reason == ReasonDatesNoLongerFree) {
			c.Side = SideHost // a lead who acts for both sides is passing on the host's message
		}
	}
	switch b.StateAt(now) {
	case StateAccepted, StateConfirmed, StateConflict:
	default:
		return nil, b.refuseEnd(v, c.Reason)
	}
	return []Draft{{Subject: r.ID, Fact: &BookingCancelled{Booking: b.ID, Side: c.Side, Reason: c.Reason, Notice: b.notice(now)}}}, nil
}

// notice returns the days left before the first night.
func (b *Booking) notice(now Instant) int { return max(0, int(b.Dates.From-now.Date())) }

// MarkNoShow says that the guest did not come.
type MarkNoShow struct {
	Booking ID
}

// Decide implements [Command].
func (c MarkNoShow) Decide(v View) ([]Draft, error) {
	r, b, err := onSide(v, c.Booking, SideNone)
	if err != nil {
		return nil, err
	}
	now := InstantOf(v.Now())
	switch {
	case b.StateAt(now) == StateArrived:
		return nil, b.refuseEnd(v, ReasonArrivalCancelled)
	case b.StateAt(now) != StateConfirmed:
		return nil, b.refuse(v, r)
	case now.Date() < b.Dates.From:
		return nil, Errorf(Refused, "It is too early to record that the guest did not arrive. "+
			"Wait until the first night (%s), or cancel the booking now.", b.Dates.From.Long())
	}
	return []Draft{{Subject: r.ID, Fact: &BookingNoShowed{Booking: b.ID}}}, nil
}

// MoveBooking records that the guest moves to another booking. The room is free from that day, unless other guests
// stay in it.
type MoveBooking struct {
	Booking ID
	To      ID   // the booking that replaces it
	On      Date // zero is today, or the first night of the other booking before the arrival or if that was entered late
	// Finish also confirms the other booking, and records the arrival there of a guest who was staying. It leaves both to
	// the guest's new trust if they have one.
	Finish bool
}

// Decide implements [Command].
func (c MoveBooking) Decide(v View) ([]Draft, error) {
	if c.Finish {
		return c.finish(v)
	}
	r, b, err := onSide(v, c.Booking, SideNone)
	if err != nil {
		return nil, err
	}
	other, to, err := bookingOf(v, c.To)
	if err != nil {
		return nil, err
	}
	now := InstantOf(v.Now())
	switch to.StateAt(now) {
	case StateArrived:
	case StateAccepted, StateConfirmed:
		if err := other.checkSendGuests(v, to); err != nil {
			return nil, err
		}
	case StateRequested:
		return nil, Errorf(Refused, "The host has not accepted the request for the new room yet. Wait for them to accept it.")
	default:
		return nil, to.refuse(v, other)
	}
	movers := slices.DeleteFunc(slices.Clone(b.Guests()), func(id ID) bool { return !slices.Contains(to.Guests(), id) })
	switch {
	case to.ID == b.ID || len(movers) == 0:
		return nil, Errorf(Invalid, "Choose the booking that the guest is moving to. "+
			"It must be a different booking for the same guest.").On("to")
	case len(movers) < len(b.Guests()):
		return b.moveSome(v, movers, c.On)
	case b.State == StateArrived:
		if c.On.IsZero() {
			c.On = min(now.Date(), b.Dates.To)
			if to.beganEarlier() && to.ArrivedOn >= b.ArrivedOn {
				c.On = min(c.On, to.ArrivedOn)
			}
		}
		if c.On > now.Date() || c.On < b.ArrivedOn || c.On > b.Dates.To {
			return nil, Errorf(Invalid, "Enter the date the guest moved. It must be between %s and today.", b.ArrivedOn.Long()).On("on")
		}
	case b.State == StateConfirmed || b.State == StateConflict:
		if c.On.IsZero() {
			c.On = to.Dates.From
		}
	default:
		return nil, b.refuse(v, r)
	}
	return []Draft{{Subject: r.ID, Fact: &BookingMovedTo{Booking: b.ID, To: to.ID, On: c.On}}}, nil
}

// earlyArrivalDays is how many days before the first night the action "arrived" is offered.
const earlyArrivalDays = 14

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
		offer(host && !b.answered(), ActAccept, ActDecline)
		offer(guest, ActWithdraw)
	case StateAccepted:
		offer(guest, ActConfirm, ActCancel)
		offer(host, ActCancel)
	case StateExpired:
		offer(host && b.State == StateAccepted && b.Held.Nights() > 0, ActRelease)
	case StateConfirmed:
		offer(today >= b.Dates.From, ActArrived, ActNoShow)
		offer(today < b.Dates.From && today >= b.Dates.From-earlyArrivalDays, ActArrived)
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
