package caution

import (
	"errors"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

func (c *checker) correcting(cmd bookings.CorrectBooking, drafts []core.Draft) error {
	if len(drafts) == 0 {
		return nil
	}
	r, was, err := c.booking(cmd.Booking)
	if err != nil {
		return err
	}
	b, _, err := cmd.Preview(c.View)
	if err != nil {
		return err
	}
	if cmd.Mistake && len(was.Guests()) > 1 {
		c.add(Read, "This removes the stay for everyone who shares it. To take off only one person, remove that guest instead.")
	}
	if cmd.Mistake && was.State == core.StateArrived {
		c.add(Read, "This guest is recorded as staying now. Their room will become available for other guests.")
	}
	if b.ID == was.ID || !b.State.Open() {
		onlyRent := cmd.Week != 0 && cmd.Dates == core.Range{} && cmd.Pays == nil
		return errors.Join(c.otherParts(r, was, onlyRent), c.proposing(drafts))
	}
	// The booking's own refusal or cancellation is the slip, so it is no reason to doubt the room.
	err = c.addFindings(c.View, r, b, (rooms.LevelNeverSuggest|rooms.LevelWarn)&^(rooms.RefusalFindings|rooms.ClearanceFindings))
	return errors.Join(err, c.warnAbout(b.Guests(), r.ID), c.letting(r, false))
}

func (c *checker) editingGuest(drafts []core.Draft) error {
	if len(drafts) == 0 || len(drafts[0].Private.Seal) == 0 {
		return nil
	}
	guest, err := c.Arrival(drafts[0].Subject)
	if err != nil {
		return err
	}
	is := drafts[0].Private.Seal[0].Fields
	was, err := guest.Opened(c.Opened)
	c.add(Read, guest.PackWarning(was[core.FieldEmail], is[core.FieldEmail], c.today()))
	return errors.Join(err, c.naming(guests.PersonalOf(was), guests.PersonalOf(is)))
}
