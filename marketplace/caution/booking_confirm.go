package caution

import (
	"errors"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

func (c *checker) confirming(booking core.ID, drafts []core.Draft) error {
	r, b, err := c.booking(booking)
	if err != nil {
		return err
	}
	if _, leads := r.Sides(c.System(), b, c.Actor(), c.today()); !leads {
		return nil
	}
	names, err := c.Index().GuestNames(b)
	if err != nil {
		return err
	}
	return errors.Join(c.sendingGuests(r, b, names, drafts), c.askIfDifferent(nil, r.ID))
}

func (c *checker) bookingByPhone(call bookings.BookByPhone, drafts []core.Draft) error {
	switch {
	case call.Answer == bookings.PhoneDecline:
		return nil
	case call.Request != nil:
		return errors.Join(c.bookingAtOnce(drafts), c.askIfDifferent(nil, call.Request.Room))
	}
	return errors.Join(c.confirming(call.Booking, drafts), c.accepting(call.Booking))
}

// bookingAtOnce has the cautions of both requesting and confirming.
func (c *checker) bookingAtOnce(drafts []core.Draft) error {
	request, d := drafted[*core.BookingRequested](drafts)
	if request == nil {
		return c.requestTerms(drafts)
	}
	r, err := c.Room(d.Subject)
	if err != nil {
		return err
	}
	var came core.Date
	if note, _ := drafted[*core.StayNoted](drafts); note != nil {
		came = note.Came
	}
	b := &core.Booking{ID: unsaved, Facts: request.Facts, Dates: request.Facts.Dates, ArrivedOn: came}
	names := strings.Split(d.Private.Seal[0].Fields[core.FieldName], "\n")
	if err := c.sendingGuests(r, b, names, drafts); err != nil {
		return err
	}
	doubts, err := bookings.CautionsAbout(c, r, b, rooms.LevelNeverSuggest&^(rooms.WhenCautioning|rooms.ClearanceFindings))
	c.add(Read, doubts...)
	if c.isAskedByOthers(r, b, b.Dates) {
		c.add(Read, "This room has been requested for another guest on some of these nights. If you book it, they will need another room.")
	}
	return errors.Join(err, c.requestTerms(drafts))
}

// unsaved is the id of a booking that the command itself would begin.
var unsaved = core.ID{1}

func (c *checker) sendingGuests(r *core.Room, b *core.Booking, names []string, drafts []core.Draft) error {
	c.guests = plural.And(names)
	for _, guest := range b.Guests() {
		if a, err := c.Arrival(guest); err == nil && a.HomeDuring(b.Dates) == b.Dates {
			c.add(Acknowledge, "A guest on this booking has their own home for all these nights. Check that they still need the room.")
		}
	}
	c.promisedToAnother(r, b)
	return errors.Join(c.otherBookings(b, drafts), c.bookedInLookalike(r, b), c.suitability(r, b),
		c.warnAbout(b.Guests(), r.ID), c.letting(r, len(drafts) == 0))
}

// promisedToAnother warns of a yes that is waiting for the keeper, because the calendar still shows its nights as free.
func (c *checker) promisedToAnother(r *core.Room, b *core.Booking) {
	placement := bookings.Placing(r, b, b.Dates)
	placement.Now = core.InstantOf(c.Now())
	if promised := placement.PromisedToOthers(); promised.Nights() > 0 {
		c.add(Read, "The host has already accepted another request for this room, from "+promised.String()+". "+
			"Only one of them can be booked, so choose another room or other dates.")
	}
}

func (c *checker) suitability(r *core.Room, b *core.Booking) error {
	doubts, err := bookings.Cautions(c, r, b)
	if err != nil {
		return err
	}
	c.add(CheckFirst, doubts...)
	if err := c.addFindings(c, r, b, rooms.LevelWarn&^(rooms.WhenCautioning|rooms.ClearanceFindings)); err != nil {
		return err
	}
	needs, err := guests.PartyNeedsNow(c, b)
	c.add(Read, guests.NeedsQuestion(needs, &r.Facts), r.Facts.Lacks().Warning())
	return err
}

// otherBookings says what confirming means for the guest's other rooms and nights.
func (c *checker) otherBookings(b *core.Booking, drafts []core.Draft) error {
	explained, err := c.search(b)
	if err != nil {
		return err
	}
	for _, d := range drafts {
		if cancelled, ok := d.Fact.(*core.BookingCancelled); ok {
			explained = append(explained, cancelled.Booking)
			c.add(Acknowledge, "Confirming this booking also cancels the guest’s booking for a room that is no longer available. "+
				"Its host will see that the guest has another room.")
		}
	}
	isRival := func(other command.PlannedBed) bool {
		waiting := other.State == core.StateAccepted && other.Deadline >= c.now()
		return waiting && other.Booking != b.ID && other.Dates.Overlaps(b.Dates) && !slices.Contains(explained, other.Booking)
	}
	return c.eachPlan(b, func(a *core.Arrival, beds []command.PlannedBed) {
		if slices.ContainsFunc(beds, isRival) {
			c.add(Acknowledge, "Another host has also accepted this guest for these nights. Only confirm one of the bookings.")
		}
		if b.ID == unsaved || b.State == core.StateRequested {
			beds = slices.DeleteFunc(slices.Clone(beds), func(bed command.PlannedBed) bool { return bed.Booking == b.ID })
			beds = append(beds, command.PlannedBed{Booking: b.ID, State: core.StateConfirmed, Dates: b.Dates})
		}
		if b.ArrivedOn.IsZero() {
			c.movedLanding(b, a, beds)
		}
	})
}

// search says what has changed since a search for a bed sent the request. It returns the search's other acceptances.
func (c *checker) search(b *core.Booking) (spare []core.ID, _ error) {
	a, err := c.Arrival(b.Facts.People[0])
	if err != nil || len(a.Calls) == 0 {
		return nil, err
	}
	calls, err := bookings.CallsAt(c, a)
	if err != nil {
		return nil, err
	}
	asked, err := c.Opened(b.Began)
	for _, s := range calls {
		i := slices.IndexFunc(s.Requests, func(x bookings.CallRequest) bool { return x.Booking.ID == b.ID })
		if i < 0 {
			continue
		}
		for _, x := range s.Requests {
			if x.Booking.ID != b.ID && x.Booking.StateAt(c.now()) == core.StateAccepted {
				spare = append(spare, x.Booking.ID)
				c.add(CheckFirst, "2 hosts have accepted. When you confirm one booking, the other will be cancelled.")
			}
		}
		if b.Dates.To != s.Nights.To || b.Dates.From < s.Nights.From {
			c.add(CheckFirst, "The host accepted different dates from the ones the guest now needs. Check the dates before you confirm.")
		}
		c.add(CheckFirst, s.Doubt(s.Requests[i], core.NeedsOf(asked)))
	}
	return spare, err
}
