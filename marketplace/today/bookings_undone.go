package today

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

const (
	taskBookingUndone  core.TaskKind = "booking_undone"
	taskBookingMissing core.TaskKind = "booking_missing"
	taskBookingHeldUp  core.TaskKind = "booking_held_up"
	taskChangesAhead   core.TaskKind = "changes_ahead"
)

// sidesOf returns the sides of a booking that the reader acts for.
func (r *reader) sidesOf(host core.ID, hostOrg, guestOrg string) (forHost, forGuest bool) {
	return slices.Contains(r.affairs.People, host) || host.IsZero() && r.responsibleFor(hostOrg), r.responsibleFor(guestOrg)
}

// findUndoneBookings tells both sides that a booking is no longer as they left it.
func (r *reader) findUndoneBookings() {
	for _, l := range r.rows.Computer.Undone {
		forHost, forGuest := r.sidesOf(l.Was.Host, l.Was.HostOrg, l.Was.GuestOrg)
		if !forHost && !forGuest || !r.isNews(l.At) {
			continue
		}
		t := task{kind: taskBookingUndone, about: l.Is.ID}
		if l.Is.ID.IsZero() {
			t.kind = taskBookingMissing
		}
		r.add(t, func() text {
			title, advice := describeLoss(l, forGuest, cmp.Or(r.PersonName(l.Was.Lead), "their recruitment lead"))
			return text{
				title: fmt.Sprintf(title, r.lostGuest(l, forGuest)),
				detail: sentences(fmt.Sprintf("It was for %s.", l.Was.Dates),
					"Some changes stopped counting because a computer was lost, was restored to an earlier state, was copied or had the wrong date.", advice),
			}
		})
	}
}

// lostGuest names the guest, whose record may have gone with the booking.
func (r *reader) lostGuest(l bookings.ForkLoss, forGuest bool) string {
	if !l.Is.ID.IsZero() {
		return r.BookingRow(l.Is.ID).Guest
	}
	if _, err := r.View().Arrival(l.Was.Arrival); err == nil && forGuest {
		return r.ArrivalName(l.Was.Arrival)
	}
	return "a guest"
}

// describeLoss returns a title with a place for the guest's name, and what to do.
func describeLoss(l bookings.ForkLoss, forGuest bool, lead string) (title, advice string) {
	title = "The booking for %s is no longer confirmed"
	if l.Was.State == core.StateAccepted {
		title = "The request for %s is no longer accepted"
	}
	switch {
	case !l.Was.Open():
		return "The booking for %s had ended, but is open again", "Check the booking and record again how it ended."
	case l.Is.Open() && l.Is.Dates != l.Was.Dates && l.Is.State >= core.StateConfirmed:
		return "The booking for %s has gone back to its earlier dates", "Agree the change of dates again."
	case l.Is.State == core.StateConfirmed:
		return "The booking for %s no longer shows that they arrived", "Record their arrival again."
	case l.Is.ID.IsZero():
		title = "The booking for %s is missing"
	}
	switch {
	case !forGuest:
		return title, "The guest may still be relying on the room. Contact " + lead + " before you offer these nights to anyone else."
	case l.Is.State == core.StateAccepted:
		return title, "The host’s answer has been restored. Confirm the booking again."
	case l.Is.State == core.StateRequested:
		return title, "Phone the host today and ask them to accept again, then confirm. If the request has expired, send a new one."
	}
	return title, "Someone else may now have these nights. Phone the host today, then book the room again or find another one."
}

// findHeldUpBookings tells both sides that what they see of a booking may be out of date.
func (r *reader) findHeldUpBookings() {
	c := &r.rows.Computer
	if c.Clock.Sure && c.Clock.Ahead < 0 { // every other computer seems to be ahead, and that has its own task
		return
	}
	r.findChangesAhead()
	for _, h := range c.HeldUp {
		forHost, forGuest := r.sidesOf(h.Host, h.HostOrg, h.GuestOrg)
		if !forHost && !forGuest || slices.ContainsFunc(c.Undone, func(l bookings.ForkLoss) bool { return l.Is.ID == h.ID }) {
			continue
		}
		r.add(task{kind: taskBookingHeldUp, about: h.ID}, func() text {
			cause := "The computer listed as %s has saved changes with a future date, so they do not count yet. " +
				"Check the date on your computer, then ask for the date on that one to be corrected."
			if h.Forked {
				cause = "The computer listed as %s manages this room’s calendar, and has been restored to an earlier state or copied. " +
					"It cannot accept bookings until it has connected and has a new key."
			}
			return text{
				title:  fmt.Sprintf("A computer problem is delaying the booking for %s", r.BookingRow(h.ID).Guest),
				detail: sentences(fmt.Sprintf(cause, quoted(r.ownerName(h.Device))), "Until then, check this booking by phone."),
			}
		})
	}
}

// findChangesAhead warns leads and coordinators of changes that they cannot see. The words are the same whatever is waiting,
// because a report may be about the reader.
func (r *reader) findChangesAhead() {
	const staff = core.RoleLead | core.RoleCoordinator
	for _, id := range r.rows.Computer.Ahead {
		owner, _ := r.sys.ActorOf(id)
		if id == r.me.Device || !r.me.Roles.Has(staff) || !owner.Roles.Has(staff) && !r.mayActFor(owner.Org) {
			continue
		}
		r.addWorded(task{kind: taskChangesAhead, about: owner.Person}, text{
			title: fmt.Sprintf("Changes from the computer listed as %s have a future date", quoted(r.ownerName(id))),
			detail: "They do not count yet, and could include a safety report or a stop on placements. " +
				"If your own date is correct, phone that computer’s user today. Ask what they changed, and ask them to correct their date.",
		})
	}
}
