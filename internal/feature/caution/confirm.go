package caution

import (
	"errors"
	"slices"
	"strings"

	"settle.example/settle/internal/fit"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
)

func (c *checker) confirming(booking marketplace.ID, drafts []marketplace.Draft) error {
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
	return c.sendingGuests(r, b, names, drafts)
}

func (c *checker) bookingByPhone(call marketplace.BookByPhone, drafts []marketplace.Draft) error {
	switch {
	case call.Answer == marketplace.PhoneDecline:
		return nil
	case call.Request != nil:
		return c.bookingAtOnce(drafts)
	}
	return errors.Join(c.confirming(call.Booking, drafts), c.accepting(call.Booking))
}

// bookingAtOnce has the cautions of both requesting and confirming.
func (c *checker) bookingAtOnce(drafts []marketplace.Draft) error {
	request, d := drafted[*marketplace.BookingRequested](drafts)
	if request == nil {
		return c.requestTerms(drafts)
	}
	r, err := c.Room(d.Subject)
	if err != nil {
		return err
	}
	b := &marketplace.Booking{ID: unsaved, Facts: request.Facts, Dates: request.Facts.Dates}
	if note, _ := drafted[*marketplace.StayNoted](drafts); note != nil {
		b.ArrivedOn = note.Came
	}
	names := strings.Split(d.Private.Seal[0].Fields[marketplace.FieldName], "\n")
	if err := c.sendingGuests(r, b, names, drafts); err != nil {
		return err
	}
	doubts, err := r.CautionsAbout(c, b, fit.NeverSuggest&^(fit.Cautioning|fit.Clearance))
	c.add(Read, doubts...)
	if c.isAskedByOthers(r, b, b.Dates) {
		c.add(Read, "This room has been requested for another guest on some of these nights. If you book it, they will need another room.")
	}
	return errors.Join(err, c.requestTerms(drafts))
}

// unsaved is the id of a booking that the command itself would begin.
var unsaved = marketplace.ID{1}

func (c *checker) sendingGuests(r *marketplace.Room, b *marketplace.Booking, names []string, drafts []marketplace.Draft) error {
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
func (c *checker) promisedToAnother(r *marketplace.Room, b *marketplace.Booking) {
	if b.Held.Valid() {
		return
	}
	for _, other := range r.Bookings {
		waits := other.State == marketplace.StateRequested && !other.Consent.IsZero()
		if waits && other.ID != b.ID && other.Dates.Overlaps(b.Dates) {
			c.add(Read, "The host has already accepted another request for this room, from "+other.Dates.String()+". "+
				"Only one of them can be booked, so choose another room or other dates.")
		}
	}
}

func (c *checker) suitability(r *marketplace.Room, b *marketplace.Booking) error {
	doubts, err := r.Cautions(c, b)
	if err != nil {
		return err
	}
	c.add(CheckFirst, doubts...)
	notes, err := r.CautionsAbout(c, b, fit.Warn&^(fit.Cautioning|fit.Clearance))
	if err != nil {
		return err
	}
	c.add(Read, notes...)
	needs, err := b.NeedsNow(c)
	c.add(Read, needs.Question(&r.Facts), r.Facts.Lacks().Warning())
	return err
}

// otherBookings says what confirming means for the guest's other rooms and nights.
func (c *checker) otherBookings(b *marketplace.Booking, drafts []marketplace.Draft) error {
	explained, err := c.search(b)
	if err != nil {
		return err
	}
	for _, d := range drafts {
		if cancelled, ok := d.Fact.(*marketplace.BookingCancelled); ok {
			explained = append(explained, cancelled.Booking)
			c.add(Acknowledge, "Confirming this booking also cancels the guest’s booking for a room that is no longer available. "+
				"Its host will see that the guest has another room.")
		}
	}
	isRival := func(other marketplace.PlannedBed) bool {
		waiting := other.State == marketplace.StateAccepted && other.Deadline >= c.now()
		return waiting && other.Booking != b.ID && other.Dates.Overlaps(b.Dates) && !slices.Contains(explained, other.Booking)
	}
	return c.eachPlan(b, func(a *marketplace.Arrival, beds []marketplace.PlannedBed) {
		if slices.ContainsFunc(beds, isRival) {
			c.add(Acknowledge, "Another host has also accepted this guest for these nights. Only confirm one of the bookings.")
		}
		if b.ID == unsaved || b.State == marketplace.StateRequested {
			beds = slices.DeleteFunc(slices.Clone(beds), func(bed marketplace.PlannedBed) bool { return bed.Booking == b.ID })
			beds = append(beds, marketplace.PlannedBed{Booking: b.ID, State: marketplace.StateConfirmed, Dates: b.Dates})
		}
		if b.ArrivedOn.IsZero() {
			c.movedLanding(b, a, beds)
		}
	})
}

// search says what has changed since a search for a bed sent the request. It returns the search's other acceptances.
func (c *checker) search(b *marketplace.Booking) (spare []marketplace.ID, _ error) {
	a, err := c.Arrival(b.Facts.People[0])
	if err != nil || len(a.Calls) == 0 {
		return nil, err
	}
	calls, err := a.CallsAt(c)
	if err != nil {
		return nil, err
	}
	asked, err := c.Opened(b.Began)
	for _, s := range calls {
		i := slices.IndexFunc(s.Requests, func(x marketplace.CallRequest) bool { return x.Booking.ID == b.ID })
		if i < 0 {
			continue
		}
		for _, x := range s.Requests {
			if x.Booking.ID != b.ID && x.Booking.StateAt(c.now()) == marketplace.StateAccepted {
				spare = append(spare, x.Booking.ID)
				c.add(CheckFirst, "2 hosts have accepted. When you confirm one booking, the other will be cancelled.")
			}
		}
		if b.Dates.To != s.Nights.To || b.Dates.From < s.Nights.From {
			c.add(CheckFirst, "The host accepted different dates from the ones the guest now needs. Check the dates before you confirm.")
		}
		c.add(CheckFirst, s.Doubt(s.Requests[i], marketplace.NeedsOf(asked)))
	}
	return spare, err
}
