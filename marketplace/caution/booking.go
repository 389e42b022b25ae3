package caution

import (
	"errors"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func (c *checker) booking(id core.ID) (*core.Room, *core.Booking, error) {
	r, err := c.RoomOfBooking(id)
	if err != nil {
		return nil, nil, err
	}
	b, ok := r.BookingByID(id)
	if !ok {
		return nil, nil, core.ErrNotFound
	}
	return r, b, nil
}

// drafted returns the first draft with a kind of fact. The fact is nil if there is none.
func drafted[F core.Fact](drafts []core.Draft) (none F, _ core.Draft) {
	for _, d := range drafts {
		if fact, ok := d.Fact.(F); ok {
			return fact, d
		}
	}
	return none, core.Draft{}
}

func (c *checker) requesting(drafts []core.Draft) error {
	request, d := drafted[*core.BookingRequested](drafts)
	if request == nil {
		return c.requestTerms(drafts)
	}
	r, err := c.Room(d.Subject)
	if err != nil {
		return err
	}
	unsent := &core.Booking{Facts: request.Facts, Dates: request.Facts.Dates}
	err = c.addFindings(c, r, unsent, rooms.LevelNeverSuggest|rooms.LevelWarn)
	return errors.Join(err, c.requestTerms(drafts), c.bookedInLookalike(r, unsent), c.warnAbout(request.Facts.People, r.ID), c.letting(r, false))
}

// addFindings adds what counts against a room in a view. A guest's note that has no need in it is not a warning.
func (c *checker) addFindings(v command.View, r *core.Room, b *core.Booking, asked rooms.Findings) error {
	doubts, err := bookings.CautionsAbout(v, r, b, asked&^rooms.Remarked)
	if err != nil {
		return err
	}
	c.add(Read, doubts...)

	remarks, err := bookings.CautionsAbout(v, r, b, asked&rooms.Remarked)
	for _, text := range remarks {
		c.addOnce(Caution{Text: text, Guests: c.guests, Note: true})
	}
	return err
}

func (c *checker) addingGuest(booking core.ID, drafts []core.Draft) error {
	r, b, err := c.booking(booking)
	if err != nil {
		return err
	}
	c.add(Read, r.SharingRentWarning(b))
	return c.requesting(drafts)
}

// accepting shows the warnings about a host to the lead who answers for them. The lead who asked may not be able to read those.
func (c *checker) accepting(booking core.ID) error {
	r, b, err := c.booking(booking)
	if err != nil || r.HostPerson() == c.Actor().Person || b.Facts.Lead == c.Actor().Person {
		return err
	}
	return c.warnAbout(nil, r.ID)
}

// moving warns about the next host if the move also confirms their booking.
func (c *checker) moving(move bookings.MoveBooking, drafts []core.Draft) error {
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
func (c *checker) letting(r *core.Room, refused bool) error {
	clearance, err := command.RoomClearance(c, r)
	if r.HostPerson() != c.Actor().Person && !(refused && clearance.Barred()) {
		c.add(Read, clearance.Warning())
	}
	c.add(Read, rooms.TenancyWarning(r, c.today()))
	return err
}

func (c *checker) proposing(drafts []core.Draft) error {
	change, _ := drafted[*core.ChangeProposed](drafts)
	if change == nil {
		return nil
	}
	r, b, err := c.booking(change.Booking)
	if err != nil {
		return err
	}
	return c.newDates(r, b, change.Dates)
}

func (c *checker) answering(answer bookings.AnswerChange) error {
	r, b, err := c.booking(answer.Booking)
	if err != nil {
		return err
	}
	if change, ok := b.OpenChange(c.now()); ok && answer.Agree {
		return c.newDates(r, b, change.Facts.Dates)
	}
	return nil
}

func (c *checker) isAskedByOthers(r *core.Room, b *core.Booking, nights core.Range) bool {
	placement := bookings.Placement{Room: r, Party: bookings.Party{Arrivals: b.Guests()}, Nights: nights, Now: c.now()}
	return placement.Check(rooms.AskedByOthers) != 0
}

// newDates is read by hosts as well as leads.
func (c *checker) newDates(r *core.Room, b *core.Booking, dates core.Range) error {
	booked := bookings.BookingDetail{BookingRow: bookings.BookingRow{Dates: b.Dates}, CheckedUntil: r.CheckedUntil}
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
