package bookings

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// agreedByHost reports whether the host accepted the booking in person or by their own rules, or has since sent the
// address.
func agreedByHost(r *core.Room, sys *core.System, b *core.Booking) bool {
	sender := sys.Devices[b.WayIn.Device]
	return b.RecordedBy == r.Facts.Host || b.ConsentBy == r.Facts.Host || sender != nil && sender.Person == r.Facts.Host
}

// WithholdsAddress reports whether the host answers in person and has not agreed to the booking. Losing a computer
// does not end that.
func WithholdsAddress(v command.View, r *core.Room, b *core.Booking) (bool, error) {
	if r.Facts.Host.IsZero() || agreedByHost(r, v.System(), b) {
		return false, nil
	}
	d, err := members.ContactChoicesOf(v, r.Facts.Host)
	return d.KeepsAnswers(), err
}

// AwaitsOwnAnswer reports whether someone else accepted the booking for a host who answers in person. That happens on
// an older version, on a computer that had not heard of the choice, or while the host had no computer. The nights are
// held, and the host either accepts too or cancels.
func AwaitsOwnAnswer(v command.View, r *core.Room, b *core.Booking) (bool, error) {
	now := core.InstantOf(v.Now())
	if b.AcceptedAt.IsZero() || !b.Promised() || !b.StateAt(now).Open() || b.Dates.To <= now.Date() {
		return false, nil
	}
	return WithholdsAddress(v, r, b)
}

// acceptInPerson records the host's own agreement to a booking that a lead accepted, and sends the address.
func acceptInPerson(v command.View, r *core.Room, b *core.Booking) ([]core.Draft, error) {
	moved, _, err := AddressDue(v, r, b)
	if err != nil {
		return nil, err
	}
	d, err := rooms.WayInDraft(v, r, b, moved)
	return []core.Draft{d}, err
}

// AllowedActions is [core.Room.ActionsFor] for the view's actor, taking into account whether the host answers in person.
func AllowedActions(v command.View, r *core.Room, b *core.Booking) ([]core.BookingAction, error) {
	sys, actor, now := v.System(), v.Actor(), core.InstantOf(v.Now())
	can := r.ActionsFor(sys, b, actor, now)
	if r.Facts.Host == actor.Person {
		awaited, err := AwaitsOwnAnswer(v, r, b)
		if awaited {
			can = slices.Insert(can, 0, core.ActAccept)
		}
		return can, err
	}
	if barred, err := volunteers.BarredFromAnswering(v, r.Facts.Host); err != nil || !barred {
		return can, err
	}
	var forGuest []core.BookingAction
	if _, guest := r.Sides(sys, b, actor, now.Date()); guest {
		forGuest = b.Actions(now, core.SideGuest)
	}
	answers := []core.BookingAction{core.ActAccept, core.ActDecline, core.ActPropose, core.ActAgree, core.ActRefuse}
	return slices.DeleteFunc(can, func(a core.BookingAction) bool {
		return slices.Contains(answers, a) && !slices.Contains(forGuest, a)
	}), nil
}

// MayAnswer reports whether the view's actor may accept or decline requests for the offer.
func MayAnswer(v command.View, o *core.Offer) (bool, error) {
	if !o.MayChange(v.System(), v.Actor(), core.DateOf(v.Now())) {
		return false, nil
	}
	barred, err := volunteers.BarredFromAnswering(v, o.Facts.Volunteer)
	return !barred, err
}

// AddressDue reports whether this device has an address that a guest's leads lack. moved is their new trusts.
func AddressDue(v command.View, r *core.Room, b *core.Booking) (moved []string, due bool, err error) {
	now := core.InstantOf(v.Now())
	if r.Facts.Home.IsZero() || !b.Promised() || b.Dates.To <= now.Date() || !r.MayChange(v.System(), v.Actor(), now.Date()) {
		return moved, false, nil
	}
	address, err := rooms.Address(v, r)
	if address == "" {
		return moved, false, err
	}
	h, err := v.Home(r.Facts.Home)
	if err != nil {
		return moved, false, err
	}
	since, sentAt := max(h.Said, r.HomeSince), max(b.AcceptedAt, b.ConsentAt, b.WayInAt)
	changed := since == sentAt && (core.SubjectOf(h.Last) != h.ID || !r.HomeSince.IsZero()) // perhaps later in the same second
	for _, guest := range b.Guests() {
		if a, err := v.Arrival(guest); err == nil && a.Facts.Org != b.Facts.GuestOrg {
			moved, since, changed = append(moved, a.Facts.Org), max(since, a.OrgSince), true
		}
	}
	if min(since, now) > sentAt || changed && b.WayIn.IsZero() {
		// Sending the same address again would put the guest's pack out of date.
		sent, err := v.Opened(cmp.Or(b.WayIn, b.Consent, b.Accepted))
		if err != nil || len(moved) > 0 || sent[core.FieldAddress] != address {
			return moved, true, err
		}
	}
	if len(moved) > 0 { // the last one may have been sent before this computer heard of the move
		sent, err := v.Opened(b.WayIn)
		missed := func(org string) bool { return !slices.Contains(strings.Fields(sent[core.FieldSentTo]), org) }
		if err != nil || len(sent) > 0 && slices.ContainsFunc(moved, missed) {
			return moved, true, err
		}
	}
	if due, err = rooms.SentWithoutAddress(v, b); !due && err == nil {
		due, err = volunteers.HasNewNumber(v, r, b, sentAt)
	}
	return moved, due, err
}
