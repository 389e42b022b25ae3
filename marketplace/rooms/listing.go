package rooms

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// ReconfirmRoom says that the listing is still true. It lasts six months.
type ReconfirmRoom struct {
	Room core.ID
}

// Decide implements [command.Command].
func (c ReconfirmRoom) Decide(v command.View) ([]core.Draft, error) {
	r, err := RoomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	if err := refuseOverdue(r, core.DateOf(v.Now())); err != nil {
		return nil, err
	}
	return []core.Draft{{Subject: r.ID, Fact: &core.RoomReconfirmed{On: core.DateOf(v.Now())}}}, nil
}

// KeptAlive adds a reconfirmation to drafts that accept a guest who is still to come, if the actor may give one.
func KeptAlive(v command.View, r *core.Room, drafts []core.Draft) []core.Draft {
	today := core.DateOf(v.Now())
	accepts := func(d core.Draft) bool {
		switch f := d.Fact.(type) {
		case *core.KeeperAccepted:
			return f.Dates.From >= today
		case *core.BookingConsented:
			b, ok := r.BookingByID(f.Booking)
			return ok && b.Dates.From >= today
		}
		return false
	}
	if r.ConfirmedOn >= today || !slices.ContainsFunc(drafts, accepts) || !r.MayChange(v.System(), v.Actor(), today) {
		return drafts
	}
	return append(drafts, core.Draft{Subject: r.ID, Fact: &core.RoomReconfirmed{On: today}})
}

// ClaimRoom makes the person the host of a room that an import brought.
type ClaimRoom struct {
	Room core.ID
	Home core.ID // the person's own; may be empty until it is added
}

// Decide implements [command.Command].
func (c ClaimRoom) Decide(v command.View) ([]core.Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	sys, actor, today := v.System(), v.Actor(), core.DateOf(v.Now())
	switch {
	case !r.Owner.IsZero() && r.Owner == actor.Person && r.Facts.Host == r.Owner: // see ownRoomDue
		if c.Home.IsZero() || c.Home == r.Facts.Home {
			return nil, nil
		}
		moved := r.Facts.Clone()
		moved.Home = c.Home
		return ChangeRoom{Room: r.ID, Facts: moved}.Decide(v)
	case !r.Facts.Host.IsZero():
		return nil, core.Errorf(core.Refused, "This room already has a host. If the room is yours, ask your coordinator to suspend "+
			"this listing. Then offer the room yourself.")
	case !r.Owner.IsZero() && r.Owner != actor.Person:
		return nil, core.Errorf(core.NotAllowed, "This room is listed for another host, so you cannot claim it. If it is yours, tell your recruitment lead.")
	case r.Facts.Supply != core.SupplyHome:
		return nil, core.Errorf(core.Refused, "This room belongs to %s and has no host, so there is nothing to claim.", command.OrgLabel(r.Facts.HostOrg))
	case !actor.Roles.Has(core.RoleHost):
		return nil, core.Errorf(core.NotAllowed, "You do not have the host role yet. Ask your Settle registrar (who manages access) "+
			"to add it.")
	case !sys.Belongs(actor, r.Facts.HostOrg, today):
		return nil, core.Errorf(core.NotAllowed, "Only staff at %s can claim this room.", command.OrgLabel(r.Facts.HostOrg))
	}
	facts := r.Facts
	facts.Host, facts.Home = actor.Person, c.Home
	if err := checkHome(v, &facts); err != nil {
		return nil, err
	}
	return []core.Draft{{Subject: r.ID, Fact: &core.RoomClaimed{Host: actor.Person, Home: c.Home}}}, nil
}

// until returns the last day on which all checks are valid, or zero if none expires. Alarm tests never expire, and an
// electrician's report counts only if one is needed.
func (s RoomSafety) until(report bool) (last core.Date) {
	if !s.NoGas && !s.Gas.IsZero() {
		last = AfterRule(s.Gas, "gas_check_every")
	}
	if report && !s.Electrical.IsZero() {
		wiring := AfterRule(s.Electrical, "electrical_check_every")
		last = min(cmp.Or(last, wiring), wiring)
	}
	return last
}

// ChecksDue drafts, on the host's device, the expiry date of safety checks that an older version entered without one.
func ChecksDue(v command.View, r *core.Room) ([]core.Draft, error) {
	if r.Facts.Host.IsZero() || r.Facts.Host != v.Actor().Person || r.CheckedUntil > core.DateOf(v.Now())+CheckAhead {
		return nil, nil
	}
	opened, err := r.Opened(v.Opened)
	var s RoomSafety
	s.Gas, _ = core.ParseDate(opened[core.FieldGasSafety]) // zero where there is none
	s.Electrical, _ = core.ParseDate(opened[core.FieldElectrical])
	return checkedDrafts(r.ID, r.CheckedUntil, max(r.CheckedUntil, s.until(r.Facts.NeedsElectricalReport(r.Declared().Premises)))), err
}

// CheckAhead is how many days before a safety check expires its host gets a task.
const CheckAhead = 30

// checkedDrafts drafts a RoomChecked if the expiry date has changed.
func checkedDrafts(room core.ID, current, until core.Date) []core.Draft {
	if until == current {
		return nil
	}
	return []core.Draft{{Fact: &core.RoomChecked{Room: room, Until: until}}}
}

// refuseOverdue refuses a room whose safety checks have expired.
func refuseOverdue(r *core.Room, today core.Date) error {
	if !r.ChecksOver(today) {
		return nil
	}
	return core.Errorf(core.Refused, "This room’s gas check or electrician’s report expired on %s. "+
		"Enter the date of the new check or report to make the room available again.", r.CheckedUntil.Long()).On("gas check")
}

// CheckPublishable says why a room cannot go live.
func CheckPublishable(r *core.Room, sys *core.System, today core.Date) error {
	_, overCap := CheckRent(sys, r.Week, &r.Facts, today)
	return cmp.Or(checkLive(&r.Facts, r.Week), refuseOverdue(r, today), overCap)
}
