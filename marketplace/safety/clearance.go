package safety

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Guards applies stops and approvals to the commands and queries of a store.
type Guards struct{}

var _ command.Safeguards = Guards{}

// RoomClearance implements [command.Safeguards].
func (g Guards) RoomClearance(v command.View, r *core.Room) (command.Clearance, error) {
	return g.RowClearance(v, RoomPlaceOf(r))
}

// RowClearance is RoomClearance for a room that has not been folded.
func (Guards) RowClearance(v command.View, r command.RoomPlace) (command.Clearance, error) {
	return withDesk(v, func(d *desk) (command.Clearance, error) {
		if !isStaff(d.me) {
			return command.Clearance{}, nil
		}
		c := command.Clearance{Stopped: d.stops().covers(r), Unapproved: d.hostWarning(r), Required: d.policy().Required}
		c.MayRequest = c.Barred() && !c.Stopped
		if c.Unapproved != "" {
			c.ApprovedUntil = d.approvalEnds(r.Host).host
		}
		return c, nil
	})
}

// OfferClearance implements [command.Safeguards].
func (g Guards) OfferClearance(v command.View, o *core.Offer) (command.Clearance, error) {
	return g.HelpClearance(v, command.OfferedHelp{Volunteer: o.Facts.Volunteer, Kind: o.Facts.Kind})
}

// HelpClearance is OfferClearance for an offer that has not been folded.
func (Guards) HelpClearance(v command.View, o command.OfferedHelp) (command.Clearance, error) {
	return withDesk(v, func(d *desk) (command.Clearance, error) {
		if !isStaff(d.me) {
			return command.Clearance{}, nil
		}
		c := command.Clearance{Stopped: d.stops().people[o.Volunteer], Unapproved: d.volunteerWarning(o), Required: d.policy().Required}
		switch person := d.merges().Kept(o.Volunteer); {
		case c.Unapproved == "":
		case o.Kind == core.OfferPickup:
			c.ApprovedUntil = d.approvalEnds(person).driver
		default:
			c.ApprovedUntil = d.approvalEnds(person).volunteer
		}
		return c, nil
	})
}

// IsStopped is the part of a member's clearance that needs no approvals to be read.
func (Guards) IsStopped(v command.View, person core.ID) (bool, error) {
	return withDesk(v, func(d *desk) (bool, error) { return d.stops().people[person], nil })
}

// ConfirmCautions implements [command.Safeguards].
func (Guards) ConfirmCautions(v command.View, r *core.Room, b *core.Booking) ([]string, error) {
	return withDesk(v, func(d *desk) (all []string, _ error) {
		if b.ConfirmedAt.IsZero() && (d.stops().awaited || d.stopsMayBeAhead()) {
			all = append(all, StopsAwaited)
		}
		if warning := d.knownRoomWarning(r, b); warning != "" && b.ConfirmedAt.IsZero() {
			all = append(all, warning)
		}
		if d.feedback(r, b).Choice == core.WishNo {
			all = append(all, "The guest has seen this room and would like another one.")
		}
		return all, nil
	})
}

func (d *desk) stopsMayBeAhead() bool {
	if !isStaff(d.me) {
		return false
	}
	may, err := d.index.StopsMayBeAhead()
	return d.found(err) && may
}

// StopsAwaited warns a lead whose computer joined after a stop, until another lead's computer has passed it on.
const StopsAwaited = "This computer does not yet know which rooms and volunteers are unavailable. " +
	"Check with a coordinator before you confirm a booking or ask a volunteer."

// StoppedRooms selects the rooms that are stopped. It is nil if there are no stops.
func (Guards) StoppedRooms(v command.View) (*command.RoomSet, error) {
	return withDesk(v, func(d *desk) (*command.RoomSet, error) {
		if stops := d.stops(); len(stops.all) > 0 {
			return &stops.filter, nil
		}
		return nil, nil
	})
}

// approvalEnds is when someone's last approval in each role ends or ended.
type approvalEnds struct{ host, volunteer, driver core.Instant }

// approvalEnds includes the approvals of someone's earlier trusts.
func (d *desk) approvalEnds(person core.ID) approvalEnds {
	type key struct{ person core.ID }
	if person.IsZero() {
		return approvalEnds{}
	}
	return cached(d, key{person}, func() (ends approvalEnds) {
		for _, e := range d.listed(ListApprovals, person) {
			next := func(was core.Instant, until core.Date) core.Instant {
				if until.IsZero() { // withdrawn, unless it had ended already
					return min(was, e.Clock.Instant())
				}
				return max(core.InstantOf((until + 1).Time()), min(was, e.Clock.Instant()))
			}
			f := e.Fact.(*core.MemberChecked)
			asHost := f.AnyHome
			for _, h := range f.Homes {
				asHost = max(asHost, h.Until)
			}
			ends = approvalEnds{next(ends.host, asHost), next(ends.volunteer, f.Volunteer), next(ends.driver, f.Driver)}
		}
		return ends
	})
}

// LastIncidents returns, by guest, when the latest safety incident that involves them was reported. It leaves out those
// marked [Report.AtRisk], which are no reason to check a room again.
func (Guards) LastIncidents(v command.View) (map[core.ID]core.Instant, error) {
	return withDesk(v, func(d *desk) (map[core.ID]core.Instant, error) {
		last := map[core.ID]core.Instant{}
		for _, x := range d.incidents() {
			for _, guest := range x.records {
				if x.kind == KindSafety && !x.reporterOnly && x.mistake == "" && !x.atRisk {
					last[guest] = max(last[guest], x.opened())
				}
			}
		}
		return last, nil
	})
}

// StoppedOn returns the day on which a room was stopped, or zero.
func (Guards) StoppedOn(v command.View, room core.ID) (core.Date, error) {
	return withDesk(v, func(d *desk) (core.Date, error) {
		rows := d.rooms(command.RoomSet{IDs: ids(room)})
		for _, s := range d.stops().all {
			if slices.ContainsFunc(rows, s.covers) {
				return s.since.Date(), nil
			}
		}
		return 0, nil
	})
}
