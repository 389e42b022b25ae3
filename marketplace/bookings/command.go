package bookings

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// BookingOf returns a booking with its room.
func BookingOf(v command.View, id core.ID) (*core.Room, *core.Booking, error) {
	r, err := v.RoomOfBooking(id)
	if err != nil {
		return nil, nil, err
	}
	b, ok := r.BookingByID(id)
	if !ok {
		return nil, nil, core.Errorf(core.NotFound, "Settle cannot find this booking. This computer may not be up to date. "+
			"Check the list of bookings.")
	}
	return r, b, nil
}

// OnSide returns a booking if the actor may act for that side of it. SideNone means either side.
func OnSide(v command.View, id core.ID, side core.Side) (*core.Room, *core.Booking, error) {
	r, b, err := BookingOf(v, id)
	if err != nil {
		return nil, nil, err
	}
	host, guest := r.Sides(v.System(), b, v.Actor(), core.DateOf(v.Now()))
	if !guest && (side == core.SideGuest || side == core.SideNone && !host) {
		if err := refuseNewTrust(v, b, r.ID); err != nil {
			return nil, nil, err
		}
	}
	switch {
	case side == core.SideHost && !host:
		return nil, nil, core.Errorf(core.NotAllowed, "Only the host, or a lead at %s acting for them, can do this. Ask %s.",
			command.OrgLabel(r.Facts.HostOrg), rooms.LeadsToAsk(v, r.Facts.HostOrg))
	case side == core.SideGuest && !guest:
		return nil, nil, core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can do this.", command.OrgLabel(b.Facts.GuestOrg))
	case !host && !guest:
		return nil, nil, core.Errorf(core.NotAllowed, "Only the host, the guest’s lead or someone acting for them can do this.")
	}
	return r, b, nil
}

// WithdrawBooking withdraws a draft or request, even if it is accepted but not yet confirmed.
type WithdrawBooking struct {
	Booking core.ID
}

// Decide implements [command.Command].
func (c WithdrawBooking) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := OnSide(v, c.Booking, core.SideGuest)
	if err != nil {
		return nil, err
	}
	now := core.InstantOf(v.Now())
	if b.StateAt(now).In(core.StateDraft, core.StateRequested, core.StateAccepted) {
		withdrawn := core.Draft{Subject: r.ID, Fact: &core.BookingWithdrawn{Booking: b.ID}}
		return slices.Concat([]core.Draft{withdrawn}, answerWith(r, b, false, now), keepPastNights(b, r.ID, now.Date())), nil
	}
	return nil, RefuseEnd(v, b, core.ReasonOther)
}

// DeclineBooking declines a request for the host.
type DeclineBooking struct {
	Booking core.ID
	Reason  core.Reason
}

// Decide implements [command.Command].
func (c DeclineBooking) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := OnSide(v, c.Booking, core.SideHost)
	if err != nil {
		return nil, err
	}
	now := core.InstantOf(v.Now())
	if b.StateAt(now) != core.StateRequested {
		return nil, RefuseEnd(v, b, c.Reason)
	}
	if err := members.RefuseAnswerFor(v, r.Facts.Host); err != nil {
		return nil, err
	}
	declined := core.Draft{Subject: r.ID, Fact: &core.BookingDeclined{Booking: b.ID, Reason: c.Reason}}
	drafts := slices.Concat([]core.Draft{declined}, answerWith(r, b, false, now), keepPastNights(b, r.ID, now.Date()))
	if c.Reason == core.ReasonDatesNoLongerFree {
		drafts = append(drafts, rooms.WithholdDrafts(v, r, r.NightsToBlock(b, now), false)...)
	}
	return drafts, nil
}

// AcceptBooking accepts a request for the host. On the keeper it holds the nights; on another device it writes a
// consent for the keeper. It also seals address, telephone number and door notes to the guest's leads.
type AcceptBooking struct {
	Booking core.ID
	Via     core.Via // ViaPhone where the host told the person who records it
	// OnlyIfRead refuses while the host cannot read the guest's details. See [AwaitsBriefing].
	OnlyIfRead bool
}

// Decide implements [command.Command].
func (c AcceptBooking) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := OnSide(v, c.Booking, core.SideHost)
	if err != nil {
		return nil, err
	}
	if err := members.RefuseAnswerFor(v, r.Facts.Host); err != nil {
		return nil, err
	}
	awaited, err := AwaitsOwnAnswer(v, r, b)
	if err != nil {
		return nil, err
	}
	now, actor := core.InstantOf(v.Now()), v.Actor()
	switch {
	case awaited && actor.Person == r.Facts.Host:
		return acceptInPerson(v, r, b)
	case b.StateAt(now) != core.StateRequested:
		return nil, refuseInState(v, b, r)
	case !b.Consent.IsZero():
		return nil, command.AttachWay(v, core.Errorf(core.Refused, "This request has already been accepted. The nights will be held when the computer "+
			"that manages this room’s calendar connects."), rooms.KeeperWays(v, r)...)
	case b.AcceptanceWaits:
		return nil, core.Errorf(core.Refused, "This request has already been accepted, but this computer is not up to date. "+
			"Connect to the other computers, then check again.")
	case r.NeedsNewer:
		return nil, core.Errorf(core.Refused, "This room’s details were changed using a newer version of Settle. "+
			"Install the latest version, then accept the request.")
	}
	if err := refuseUnread(v, r, b); c.OnlyIfRead && err != nil {
		return nil, err
	}
	by := actor.Person
	if !r.Facts.Host.IsZero() && r.Facts.Host != actor.Person {
		c.Via, by = core.ViaPhone, r.Facts.Host
	}
	if old, err := takenOver(v, r, b); err != nil {
		return nil, err
	} else if old != nil && old.Promised() && old.Dates.Overlaps(b.Dates) {
		return acceptTakeOver(v, r, old, b, c.Via)
	}
	lost, err := checkFreed(v, r, b)
	if err != nil {
		return nil, err
	}
	if err := Placing(r, b, b.Facts.Dates).refuse(v, rooms.WhenAccepting); err != nil {
		return nil, err
	}
	private, err := rooms.WayIn(v, r, b.Facts.GuestOrg)
	if err != nil {
		return nil, err
	}
	d := core.Draft{Subject: r.ID, Private: private, DeleteAfter: min(b.Facts.Dates.To+core.BookingKept, core.MaxDate)}
	if !rooms.KeptBy(r, actor.Device) {
		d.Fact = &core.BookingConsented{Booking: b.ID, Via: c.Via}
		return rooms.WithReconfirmation(v, r, []core.Draft{command.WithAgreedNights(v, d, b.Facts.Dates)}), nil
	}
	d.Fact = &core.KeeperAccepted{Booking: b.ID, By: by, Via: c.Via, Deadline: command.AnswerBy(now, neededBy(b)), Dates: b.Facts.Dates}
	return rooms.WithReconfirmation(v, r, append(rooms.ReleaseLost(r, lost, []core.Range{b.Facts.Dates}), d)), nil
}

// ConfirmBooking is the lead's confirmation of an accepted booking, after which the address is shown. It works offline.
type ConfirmBooking struct {
	Booking core.ID
	// KeepOthers leaves the guest's bookings in unavailable rooms as they are, so that their hosts see nothing yet.
	KeepOthers bool
}

// Decide implements [command.Command].
func (c ConfirmBooking) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := OnSide(v, c.Booking, core.SideGuest)
	if err != nil {
		return nil, err
	}
	now := core.InstantOf(v.Now())
	if b.StateAt(now) != core.StateAccepted {
		return nil, refuseInState(v, b, r)
	}
	if err := checkSendGuests(v, r, b); err != nil {
		return nil, err
	}
	drafts := []core.Draft{guests.ConfirmationDraft(v, r, b)}
	if continues(r, b) { // the guest is already there
		drafts = append(drafts, core.Draft{Subject: r.ID, Fact: &core.BookingArrivedOn{Booking: b.ID, On: b.Dates.From}})
	}
	for i, person := range b.Guests() {
		elsewhere, void, err := bedElsewhere(v, person, b.Dates, b.ID)
		if err != nil {
			return nil, err
		}
		if elsewhere != nil && elsewhere.ArrivalOverdue(now.Date()) {
			return nil, command.AttachWay(v, core.Errorf(core.Refused, "This guest has another room from %s, but their arrival there has not been recorded. "+
				"If they moved in, record that arrival first. If not, record their move on that booking.", elsewhere.Dates), arrivalWay(v, elsewhere))
		}
		if elsewhere != nil && elsewhere.State == core.StateConfirmed && IsSharedBy(elsewhere, person) {
			return nil, command.AttachWay(v, core.Errorf(core.Refused, "This guest is still on a shared booking from %s. Record their move on that booking first.",
				elsewhere.WholeStay()), command.Way{Label: "Record move", Do: MoveBooking{Booking: elsewhere.ID, To: b.ID, On: b.Dates.From}})
		}
		if elsewhere != nil && elsewhere.State == core.StateConfirmed {
			if old, _ := replaced(v, b); old != nil && old.ID == elsewhere.ID {
				return nil, command.AttachWay(v, core.Errorf(core.Refused, "The booking that this one replaces is still confirmed from %s. End or shorten it first.",
					old.Dates), WaysToMove(v, old, b)...)
			}
			return nil, core.Errorf(core.Refused, "This guest already has a confirmed booking for another room from %s. "+
				"Cancel one of the bookings.", elsewhere.WholeStay())
		}
		// Cancel the guest's bookings in unavailable rooms, unless they may have moved in.
		for _, old := range void {
			occupied, err := mayBeOccupiedBy(v, old, person)
			if err != nil {
				return nil, err
			}
			if occupied || c.KeepOthers {
				continue
			}
			ended, err := CancelBooking{Booking: old.ID, Side: core.SideGuest, Reason: core.ReasonAlreadyPlaced}.Decide(command.DryRun{View: v})
			if err == nil && i == 0 && slices.Equal(old.Guests(), b.Guests()) {
				drafts = append(drafts, ended...)
			}
		}
	}
	checks, err := carryChecks(v, r, b)
	return append(drafts, checks...), err
}

// mayBeOccupiedBy reports whether cancelling a confirmed booking could lose nights that a guest has slept, or alert a
// stopped host while the guest is in their home.
func mayBeOccupiedBy(v command.View, b *core.Booking, guest core.ID) (bool, error) {
	now := core.InstantOf(v.Now())
	if b.State != core.StateConfirmed || !b.HasBegun(now.Date()) {
		return false, nil
	}
	a, err := v.Arrival(guest)
	if err != nil {
		return true, command.UnlessMissing(err)
	}
	if b.ArrivalOverdue(now.Date()) && guests.NightOf(a.Facts.At) < now.Date() {
		return true, nil
	}
	r, err := v.RoomOfBooking(b.ID)
	if err != nil {
		return false, err
	}
	clearance, err := command.RoomClearance(v, r)
	if err != nil {
		return false, err
	}
	return clearance.Stopped && a.Facts.At.Date() <= now.Date(), nil
}

// arrivalWay records that the guests came when they probably did.
func arrivalWay(v command.View, b *core.Booking) command.Way {
	return command.Way{Label: "Record arrival", Do: MarkArrived{Booking: b.ID, On: firstNightDate(v, b)}}
}

// checkSendGuests checks the room of a booking that is being confirmed, or that guests are moving to. A booking that is
// already confirmed no longer needs an approved host.
func checkSendGuests(v command.View, r *core.Room, b *core.Booking) error {
	if guests.BedOf(r, v.System(), b).Out != command.CauseNone {
		return command.SuggestInstead(v, core.Errorf(core.Refused, "This room is not available because it has been suspended or its host has left."), FindRoomWay("Find another room", b.Guests(), b.Dates))
	}
	return Placing(r, b, b.Dates).refuse(v, rooms.WhenMovingIn|rooms.WhenConfirming.If(b.State == core.StateAccepted))
}

// ReleaseBooking lets the host free the nights of an acceptance that was not confirmed in time. If a timely
// confirmation arrives later, the booking becomes a conflict.
type ReleaseBooking struct {
	Booking core.ID
}

// Decide implements [command.Command].
func (c ReleaseBooking) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := OnSide(v, c.Booking, core.SideHost)
	if err != nil {
		return nil, err
	}
	now := core.InstantOf(v.Now())
	if b.State == core.StateAccepted && b.StateAt(now) == core.StateAccepted {
		return nil, core.Errorf(core.Refused, "The lead has until %s to confirm the booking. "+
			"If you want to cancel the booking before then, you must give a reason.", b.ConfirmBy)
	}
	if b.State != core.StateAccepted || b.Held.Nights() <= 0 {
		return nil, refuseInState(v, b, r)
	}
	if v.Index().IsCatchingUp() {
		return nil, core.Errorf(core.Refused, "You cannot release these nights yet, because the booking may have been confirmed "+
			"since your backup was made. Get your colleagues’ latest changes first.")
	}
	d := core.Draft{Subject: r.ID, Fact: &core.KeeperReleased{Booking: b.ID}}
	if r.Keeper != v.Actor().Device || !r.Kept.Begun {
		d.Fact = &core.BookingCancelled{Booking: b.ID, Side: core.SideHost, Notice: daysOfNotice(b, now), Unconfirmed: true}
	}
	return []core.Draft{d}, nil
}

// CancelBooking ends a booking before the arrival. The keeper then frees its nights, or blocks them: see [blockDue].
type CancelBooking struct {
	Booking core.ID
	Side    core.Side // SideNone means the actor's side
	Reason  core.Reason
}

// Decide implements [command.Command].
func (c CancelBooking) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := OnSide(v, c.Booking, c.Side)
	if err != nil {
		return nil, err
	}
	now := core.InstantOf(v.Now())
	if c.Side == core.SideNone {
		c.Side = r.SideOf(v.System(), b, v.Actor(), now.Date())
		host, _ := r.Sides(v.System(), b, v.Actor(), now.Date())
		if host && (c.Reason.IsHosts() || c.Reason == core.ReasonDatesNoLongerFree) {
			c.Side = core.SideHost // a lead who acts for both sides is passing on the host's message
		}
	}
	switch b.StateAt(now) {
	case core.StateAccepted, core.StateConfirmed, core.StateConflict:
	default:
		return nil, RefuseEnd(v, b, c.Reason)
	}
	return []core.Draft{{Subject: r.ID, Fact: &core.BookingCancelled{Booking: b.ID, Side: c.Side, Reason: c.Reason, Notice: daysOfNotice(b, now)}}}, nil
}

// daysOfNotice returns the days left before the first night.
func daysOfNotice(b *core.Booking, now core.Instant) int { return max(0, int(b.Dates.From-now.Date())) }

// MarkNoShow says that the guest did not come.
type MarkNoShow struct {
	Booking core.ID
}

// Decide implements [command.Command].
func (c MarkNoShow) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := OnSide(v, c.Booking, core.SideNone)
	if err != nil {
		return nil, err
	}
	now := core.InstantOf(v.Now())
	switch {
	case b.StateAt(now) == core.StateArrived:
		return nil, RefuseEnd(v, b, core.ReasonArrivalCancelled)
	case b.StateAt(now) != core.StateConfirmed:
		return nil, refuseInState(v, b, r)
	case now.Date() < b.Dates.From:
		return nil, core.Errorf(core.Refused, "It is too early to record that the guest did not arrive. "+
			"Wait until the first night (%s), or cancel the booking now.", b.Dates.From.Long())
	}
	return []core.Draft{{Subject: r.ID, Fact: &core.BookingNoShowed{Booking: b.ID}}}, nil
}

// MoveBooking records that the guest moves to another booking. The room is free from that day, unless other guests
// stay in it.
type MoveBooking struct {
	Booking core.ID
	To      core.ID   // the booking that replaces it
	On      core.Date // zero is today, or the first night of the other booking before the arrival or if that was entered late
	// Finish also confirms the other booking, and records the arrival there of a guest who was staying. It leaves both to
	// the guest's new trust if they have one.
	Finish bool
}

// Decide implements [command.Command].
func (c MoveBooking) Decide(v command.View) ([]core.Draft, error) {
	if c.Finish {
		return c.finish(v)
	}
	r, b, err := OnSide(v, c.Booking, core.SideNone)
	if err != nil {
		return nil, err
	}
	other, to, err := BookingOf(v, c.To)
	if err != nil {
		return nil, err
	}
	now := core.InstantOf(v.Now())
	switch to.StateAt(now) {
	case core.StateArrived:
	case core.StateAccepted, core.StateConfirmed:
		if err := checkSendGuests(v, other, to); err != nil {
			return nil, err
		}
	case core.StateRequested:
		return nil, core.Errorf(core.Refused, "The host has not accepted the request for the new room yet. Wait for them to accept it.")
	default:
		return nil, refuseInState(v, to, other)
	}
	movers := slices.DeleteFunc(slices.Clone(b.Guests()), func(id core.ID) bool { return !slices.Contains(to.Guests(), id) })
	switch {
	case to.ID == b.ID || len(movers) == 0:
		return nil, core.Errorf(core.Invalid, "Choose the booking that the guest is moving to. "+
			"It must be a different booking for the same guest.").On("to")
	case len(movers) < len(b.Guests()):
		return moveSome(v, b, movers, c.On)
	case b.State == core.StateArrived:
		if c.On.IsZero() {
			c.On = min(now.Date(), b.Dates.To)
			if BeganEarlier(to) && to.ArrivedOn >= b.ArrivedOn {
				c.On = min(c.On, to.ArrivedOn)
			}
		}
		if c.On > now.Date() || c.On < b.ArrivedOn || c.On > b.Dates.To {
			return nil, core.Errorf(core.Invalid, "Enter the date the guest moved. It must be between %s and today.", b.ArrivedOn.Long()).On("on")
		}
	case b.State == core.StateConfirmed || b.State == core.StateConflict:
		if c.On.IsZero() {
			c.On = to.Dates.From
		}
	default:
		return nil, refuseInState(v, b, r)
	}
	return []core.Draft{{Subject: r.ID, Fact: &core.BookingMovedTo{Booking: b.ID, To: to.ID, On: c.On}}}, nil
}

// NeverCame reports whether a record closed for this reason had no help, whatever was agreed.
func NeverCame(r core.Reason) bool {
	return r == core.ReasonArrivalCancelled || r == core.ReasonAddedByMistake
}

// checkFreed refuses a request whose nights are taken, unless they are held for lost requests. It returns those.
func checkFreed(v command.View, r *core.Room, request *core.Booking) (lost []core.Unasked, err error) {
	dates := request.Facts.Dates
	if r.FreeBut(dates, request.ID) || len(r.Unasked) == 0 {
		return nil, Placing(r, request, dates).refuse(v, rooms.Taken|rooms.NoGap)
	}
	lost, late := rooms.LostRequestsIn(v, r, []core.Range{dates})
	if late.Nights() > 0 {
		return nil, rooms.RefuseLateRequest(late)
	}
	var held []core.Range
	for _, u := range lost {
		held = append(held, u.Nights)
	}
	without := *r
	without.Blocks = nil
	for _, b := range core.SubtractRanges(rooms.BlockedNights(r), core.JoinRanges(held)) {
		without.Blocks = append(without.Blocks, core.Block{Range: b})
	}
	return lost, Placing(&without, request, dates).refuse(v, rooms.Taken|rooms.NoGap)
}
