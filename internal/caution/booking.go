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

func (c *checker) requesting(drafts []marketplace.Draft) error {
	for _, d := range drafts {
		request, ok := d.Fact.(*marketplace.BookingRequested)
		if !ok {
			continue
		}
		r, err := c.Room(d.Subject)
		if err != nil {
			return err
		}
		unsent := &marketplace.Booking{Facts: request.Facts, Dates: request.Facts.Dates}
		doubts, err := r.CautionsAbout(c, unsent, fit.NeverSuggest|fit.Warn)
		c.add(Read, doubts...)
		return errors.Join(err, c.openNotes(request.Facts.People, r.HostPerson()), c.letting(r, false))
	}
	return nil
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
	for _, d := range drafts {
		if change, ok := d.Fact.(*marketplace.ChangeProposed); ok {
			r, b, err := c.booking(change.Booking)
			if err != nil {
				return err
			}
			return c.newDates(r, b, change.Dates)
		}
	}
	return nil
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

// newDates is read by hosts as well as leads.
func (c *checker) newDates(r *marketplace.Room, b *marketplace.Booking, dates marketplace.Range) error {
	booked := marketplace.BookingDetail{BookingRow: marketplace.BookingRow{Dates: b.Dates}, CheckedUntil: r.CheckedUntil}
	c.add(Read, booked.ExtensionWarning(dates, c.today()))
	if _, leads := r.Sides(c.System(), b, c.Actor(), c.today()); !leads {
		return nil
	}
	return c.changedNights(b, dates)
}
