package marketplace

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/plural"
)

// MoveRoom makes a listing live, paused or retired. A coordinator can also suspend it with a reason, and lifts a
// suspension by choosing another state.
type MoveRoom struct {
	Room   ID
	To     RoomState
	Reason Reason // of a suspension
}

// Decide implements [Command].
func (c MoveRoom) Decide(v View) ([]Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	sys, actor, now := v.System(), v.Actor(), InstantOf(v.Now())
	switch {
	case c.To == RoomDraft || c.To > RoomRetired:
		return nil, Errorf(Invalid, "Choose whether to publish, pause, retire or suspend the listing.").On("to")
	case c.To == RoomSuspended || r.State == RoomSuspended:
		if !actor.Roles.Has(RoleCoordinator) {
			return nil, Errorf(NotAllowed, "Only a coordinator can suspend a listing or lift a suspension. Ask your coordinator.")
		}
	default:
		if r, err = roomToChange(v, c.Room); err != nil {
			return nil, err
		}
	}
	if r.StateAt(now) == c.To {
		return nil, Errorf(Refused, "This listing’s status is already “%s”.", c.To.Label())
	}
	switch c.To {
	case RoomLive:
		if r.WaitsForHost() {
			return nil, Errorf(Refused, "You cannot publish this room until its host has been added. Ask a coordinator to add them.")
		}
		if err := r.checkPublishable(sys, now.Date()); err != nil {
			return nil, err
		}
	case RoomRetired:
		if err := r.refuseWhileBooked(v); err != nil {
			return nil, err
		}
	case RoomDraft, RoomPaused, RoomSuspended, RoomLapsed:
	}
	fact := &RoomMoved{To: c.To}
	if c.To == RoomSuspended {
		fact.Reason = c.Reason
	}
	return []Draft{{Subject: r.ID, Fact: fact}}, nil
}

// refuseWhileBooked names the guests who count on a room that its host wants to stop offering.
func (r *Room) refuseWhileBooked(v View) error {
	now := InstantOf(v.Now())
	var stays []string
	var ways []Way
	for _, b := range r.Bookings {
		hasNightsLeft := b.Dates.To > now.Date() // a departure is often never recorded
		if !hasNightsLeft || !b.StateAt(now).In(StateAccepted, StateConfirmed, StateArrived, StateConflict) {
			continue
		}
		names, err := v.Index().GuestNames(b)
		if err != nil {
			return err
		}
		stays = append(stays, cmp.Or(plural.And(names), "a guest")+" ("+b.WholeStay().String()+")")
		ways = append(ways, Way{
			Label: "Cancel booking", Say: "Cancel any booking that the host cannot keep. To keep them and stop new requests, pause the listing.",
			Do: CancelBooking{Booking: b.ID, Side: SideHost, Reason: ReasonDatesNoLongerFree},
		})
	}
	if len(stays) == 0 {
		return nil
	}
	return Errorf(Refused, "You cannot stop offering the room yet, because it is booked for %s.", plural.And(stays)).Instead(v, append(ways,
		Way{Label: "Pause listing", Say: "Pause the listing to stop new requests.", Do: MoveRoom{Room: r.ID, To: RoomPaused}},
		Way{Label: "View booking", Say: "Wait until the guest has left, or agree an earlier leaving date.", Open: true})...)
}

// ReconfirmRoom says that the listing is still true. It lasts six months.
type ReconfirmRoom struct {
	Room ID
}

// Decide implements [Command].
func (c ReconfirmRoom) Decide(v View) ([]Draft, error) {
	r, err := roomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	if err := r.refuseOverdue(DateOf(v.Now())); err != nil {
		return nil, err
	}
	return []Draft{{Subject: r.ID, Fact: &RoomReconfirmed{On: DateOf(v.Now())}}}, nil
}

// keptAlive adds a reconfirmation to drafts that accept a guest who is still to come, if the actor may give one.
func (r *Room) keptAlive(v View, drafts []Draft) []Draft {
	today := DateOf(v.Now())
	accepts := func(d Draft) bool {
		switch f := d.Fact.(type) {
		case *KeeperAccepted:
			return f.Dates.From >= today
		case *BookingConsented:
			b, ok := r.BookingByID(f.Booking)
			return ok && b.Dates.From >= today
		}
		return false
	}
	if r.ConfirmedOn >= today || !slices.ContainsFunc(drafts, accepts) || !r.MayChange(v.System(), v.Actor(), today) {
		return drafts
	}
	return append(drafts, Draft{Subject: r.ID, Fact: &RoomReconfirmed{On: today}})
}

// ClaimRoom makes the person the host of a room that an import brought.
type ClaimRoom struct {
	Room ID
	Home ID // the person's own; may be empty until it is added
}

// Decide implements [Command].
func (c ClaimRoom) Decide(v View) ([]Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	sys, actor, today := v.System(), v.Actor(), DateOf(v.Now())
	switch {
	case !r.Owner.IsZero() && r.Owner == actor.Person && r.Facts.Host == r.Owner: // see ownRoomDue
		if c.Home.IsZero() || c.Home == r.Facts.Home {
			return nil, nil
		}
		moved := r.Facts.clone()
		moved.Home = c.Home
		return ChangeRoom{Room: r.ID, Facts: moved}.Decide(v)
	case !r.Facts.Host.IsZero():
		return nil, Errorf(Refused, "This room already has a host. If the room is yours, ask your coordinator to suspend "+
			"this listing. Then offer the room yourself.")
	case !r.Owner.IsZero() && r.Owner != actor.Person:
		return nil, Errorf(NotAllowed, "This room is listed for another host, so you cannot claim it. If it is yours, tell your recruitment lead.")
	case r.Facts.Supply != SupplyHome:
		return nil, Errorf(Refused, "This room belongs to %s and has no host, so there is nothing to claim.", OrgLabel(r.Facts.HostOrg))
	case !actor.Roles.Has(RoleHost):
		return nil, Errorf(NotAllowed, "You do not have the host role yet. Ask your Settle registrar (who manages access) "+
			"to add it.")
	case !sys.belongs(actor, r.Facts.HostOrg, today):
		return nil, Errorf(NotAllowed, "Only staff at %s can claim this room.", OrgLabel(r.Facts.HostOrg))
	}
	facts := r.Facts
	facts.Host, facts.Home = actor.Person, c.Home
	if err := facts.checkHome(v); err != nil {
		return nil, err
	}
	return []Draft{{Subject: r.ID, Fact: &RoomClaimed{Host: actor.Person, Home: c.Home}}}, nil
}

// until returns the last day on which all checks are valid, or zero if none expires. Alarm tests never expire, and an
// electrician's report counts only if one is needed.
func (s RoomSafety) until(report bool) (last Date) {
	if !s.NoGas && !s.Gas.IsZero() {
		last = afterRule(s.Gas, "gas_check_every")
	}
	if report && !s.Electrical.IsZero() {
		wiring := afterRule(s.Electrical, "electrical_check_every")
		last = min(cmp.Or(last, wiring), wiring)
	}
	return last
}

// checksDue drafts, on the host's device, the expiry date of safety checks that an older version entered without one.
func (r *Room) checksDue(v View) ([]Draft, error) {
	if r.Facts.Host.IsZero() || r.Facts.Host != v.Actor().Person || r.CheckedUntil > DateOf(v.Now())+CheckAhead {
		return nil, nil
	}
	opened, err := r.Opened(v.Opened)
	var s RoomSafety
	s.Gas, _ = ParseDate(opened[FieldGasSafety]) // zero where there is none
	s.Electrical, _ = ParseDate(opened[FieldElectrical])
	return checkedDrafts(r.ID, r.CheckedUntil, max(r.CheckedUntil, s.until(r.Facts.NeedsElectricalReport(r.Declared().Premises)))), err
}

// CheckAhead is how many days before a safety check expires its host gets a task.
const CheckAhead = 30

// checkedDrafts drafts a RoomChecked if the expiry date has changed.
func checkedDrafts(room ID, current, until Date) []Draft {
	if until == current {
		return nil
	}
	return []Draft{{Fact: &RoomChecked{Room: room, Until: until}}}
}

// ChecksOver reports whether a safety check of the room has run out.
func (r *Room) ChecksOver(today Date) bool { return !r.CheckedUntil.IsZero() && today > r.CheckedUntil }

// refuseOverdue refuses a room whose safety checks have expired.
func (r *Room) refuseOverdue(today Date) error {
	if !r.ChecksOver(today) {
		return nil
	}
	return Errorf(Refused, "This room’s gas check or electrician’s report expired on %s. "+
		"Enter the date of the new check or report to make the room available again.", r.CheckedUntil.Long()).On("gas check")
}

// checkPublishable says why a room cannot go live.
func (r *Room) checkPublishable(sys *System, today Date) error {
	_, overCap := sys.checkRent(r.Week, &r.Facts, today)
	return cmp.Or(r.Facts.checkLive(r.Week), r.refuseOverdue(today), overCap)
}
