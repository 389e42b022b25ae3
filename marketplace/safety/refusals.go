package safety

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// refuseUnsafe holds the refusals that a dry run must not see, because a missing button would give away a stop or an incident.
func refuseUnsafe(v command.View, drafts []core.Draft) error {
	for _, draft := range drafts {
		var check func(*desk) error
		switch f := draft.Fact.(type) {
		case *core.ArrivalErased:
			check = func(d *desk) error { return d.refuseErasure(f) }
		case *core.StayUndone:
			check = func(d *desk) error {
				return d.refuseMoreNights(f.Room, func(b *core.Booking) bool { return b.ID == f.Booking && !b.State.Open() })
			}
		case *core.ChangeAnswered:
			check = func(d *desk) error {
				return d.refuseMoreNights(draft.Subject, func(b *core.Booking) bool {
					change, open := b.OpenChange(d.now)
					return open && change.ID == f.Change && f.Agree && len(change.Facts.Dates.Without(b.Dates)) > 0
				})
			}
		default:
			continue
		}
		if _, err := decide(v, check); err != nil {
			return err
		}
	}
	return nil
}

func (d *desk) refuseErasure(f *core.ArrivalErased) error {
	atRisk := slices.ContainsFunc(d.incidents(), func(x *incident) bool {
		return x.kind == KindSafety && !x.ended && !x.reporterOnly && slices.Contains(x.records, f.Arrival)
	})
	if !atRisk || len(f.Lifts) > 0 {
		return nil
	}
	return core.Errorf(core.Refused, "You cannot erase these details yet, because an open safety incident involves "+
		"this person and someone may need to reach them. Close the incident first.")
}

// refuseMoreNights stops a host who is kept from a guest from lengthening her stay.
func (d *desk) refuseMoreNights(room core.ID, lengthens func(*core.Booking) bool) error {
	r, err := d.Room(room)
	if err != nil {
		return err
	}
	orders := d.ordersReceived().Orders
	for _, b := range r.Bookings {
		for _, guest := range b.Guests() {
			if lengthens(b) && slices.ContainsFunc(orders[guest], func(o KeptAwayOrder) bool { return o.Keeps(d.me) }) {
				return core.Errorf(core.NotAllowed, "The guest’s lead needs to make this change. "+
					"Send them a message from the booking.")
			}
		}
	}
	return nil
}
