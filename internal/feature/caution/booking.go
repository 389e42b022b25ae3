package caution

import (
	"errors"

	"settle.example/settle/internal/fit"
	"settle.example/settle/marketplace"
)

func (c *checker) booking(id marketplace.ID) (*marketplace.Room, *marketplace.Booking, error) {
	r, err := c.RoomOfBooking(id)
	if err != nil {
		return nil, nil, err
	}
	b, ok := r.BookingByID(id)
	if !ok {
		return nil, nil, marketplace.ErrNotFound
	}
	return r, b, nil
}

// drafted returns the first draft with a kind of fact. The fact is nil if there is none.
func drafted[F marketplace.Fact](drafts []marketplace.Draft) (none F, _ marketplace.Draft) {
	for _, d := range drafts {
		if fact, ok := d.Fact.(F); ok {
			return fact, d
		}
	}
	return none, marketplace.Draft{}
}

func (c *checker) requesting(drafts []marketplace.Draft) error {
	request, d := drafted[*marketplace.BookingRequested](drafts)
	if request == nil {
		return c.requestTerms(drafts)
	}
	r, err := c.Room(d.Subject)
	if err != nil {
		return err
	}
	unsent := &marketplace.Booking{Facts: request.Facts, Dates: request.Facts.Dates}
	doubts, err := r.CautionsAbout(c, unsent, fit.NeverSuggest|fit.Warn)
	c.add(Read, doubts...)
	return errors.Join(err, c.requestTerms(drafts), c.bookedInLookalike(r, unsent), c.warnAbout(request.Facts.People, r.ID), c.letting(r, false))
}

func (c *checker) addingGuest(booking marketplace.ID, drafts []marketplace.Draft) error {
	r, b, err := c.booking(booking)
	if err != nil {
		return err
	}
	c.add(Read, r.SharingRentWarning(b))
	return c.requesting(drafts)
}

// accepting shows the warnings about a host to the lead who answers for them. The lead who asked may not be able to read those.
func (c *checker) accepting(booking marketplace.ID) error {
	r, b, err := c.booking(booking)
	if err != nil || r.HostPerson() == c.Actor().Person || b.Facts.Lead == c.Actor().Person {
		return err
	}
	return c.warnAbout(nil, r.ID)
}

// moving warns about the next host if the move also confirms their booking.
func (c *checker) moving(move marketplace.MoveBooking, drafts []marketplace.Draft) error {
	r, b, err := c.booking(move.To)
	if err != nil || !b.ConfirmedAt.IsZero() {
		return err
	}
	if move.Finish {
		return c.confirming(move.To, drafts)
	}
	return c.warnAbout(nil, r.ID)
}

// letting adds the host's approval and the kind of tenancy. A host who is also a lead is not told about their own
// approval, and a refusal already says if it is required.
func (c *checker) letting(r *marketplace.Room, refused bool) error {
	clearance, err := r.Clearance(c)
	if r.HostPerson() != c.Actor().Person && !(refused && clearance.Barred()) {
		c.add(Read, clearance.Warning())
	}
	c.add(Read, r.TenancyWarning(c.today()))
	return err
}

func (c *checker) proposing(drafts []marketplace.Draft) error {
	change, _ := drafted[*marketplace.ChangeProposed](drafts)
	if change == nil {
		return nil
	}
	r, b, err := c.booking(change.Booking)
	if err != nil {
		return err
	}
	return c.newDates(r, b, change.Dates)
}

func (c *checker) answering(answer marketplace.AnswerChange) error {
	r, b, err := c.booking(answer.Booking)
	if err != nil {
		return err
	}
	if change, ok := b.OpenChange(c.now()); ok && answer.Agree {
		return c.newDates(r, b, change.Facts.Dates)
	}
	return nil
}

func (c *checker) isAskedByOthers(r *marketplace.Room, b *marketplace.Booking, nights marketplace.Range) bool {
	placement := marketplace.Placement{Room: r, Party: marketplace.Party{Arrivals: b.Guests()}, Nights: nights, Now: c.now()}
	return placement.Check(fit.AskedByOthers) != 0
}

// newDates is read by hosts as well as leads.
func (c *checker) newDates(r *marketplace.Room, b *marketplace.Booking, dates marketplace.Range) error {
	booked := marketplace.BookingDetail{BookingRow: marketplace.BookingRow{Dates: b.Dates}, CheckedUntil: r.CheckedUntil}
	c.add(Read, booked.ExtensionWarning(dates, c.today()))
	for _, added := range dates.Without(b.Dates) {
		if c.isAskedByOthers(r, b, added) {
			c.add(Read, "The extra nights clash with another guest’s request for this room, which is waiting for an answer.")
		}
	}
	if _, leads := r.Sides(c.System(), b, c.Actor(), c.today()); !leads {
		return nil
	}
	return c.changedNights(b, dates)
}
