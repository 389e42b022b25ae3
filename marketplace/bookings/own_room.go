package bookings

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// BookOwnRoom requests, accepts and confirms a room that belongs to the guests' trust. If another computer keeps the
// calendar, this one confirms once the nights are held, as it does for an imported stay.
type BookOwnRoom struct {
	Room    core.ID
	Request command.Command // a [RequestBooking] that replaces no booking, or a [CallHosts]
}

// Decide implements [command.Command].
func (c BookOwnRoom) Decide(v command.View) ([]core.Draft, error) {
	v = command.WithPast(v)
	drafts, err := c.Request.Decide(v)
	request := slices.IndexFunc(drafts, func(d core.Draft) bool {
		_, asks := d.Fact.(*core.BookingRequested)
		return asks && d.Subject == c.Room
	})
	if err != nil || request < 0 { // all the nights are past, or the call has turned to a reserve
		return drafts, err
	}
	if _, inTurn := c.Request.(CallHosts); inTurn { // its note asks a host to answer
		delete(drafts[request].Private.Seal[0].Fields, core.FieldNote)
	}
	batch := command.NewBatchView(v)
	if err := batch.Follow(c.Room); err != nil {
		return nil, err
	}
	batch.Take(drafts)
	if err := c.agree(batch, core.SubjectOf(v.Next(request))); err != nil {
		return nil, err
	}
	return batch.Drafts, nil
}

func (c BookOwnRoom) agree(batch *command.BatchView, booking core.ID) error {
	r, b, err := BookingOf(batch, booking)
	if err != nil {
		return err
	}
	if !r.Facts.BelongsTo(b.Facts.GuestOrg) {
		return command.AttachWay(batch.View, core.Errorf(core.Refused, "This room does not belong to the guest’s trust, so its host needs to agree. Send a request instead."), command.Way{Label: "Send request", Do: c.Request})
	}
	if !rooms.KeptBy(r, batch.Actor().Device) {
		if err := confirmOnceHeld(r, batch, b); err != nil {
			return err
		}
		return batch.Decide(AcceptBooking{Booking: booking})
	}
	if err := batch.Decide(AcceptBooking{Booking: booking}); err != nil {
		return err
	}
	return batch.Decide(ConfirmBooking{Booking: booking})
}

// confirmOnceHeld leaves it to a lead if confirming would cancel another booking, because that can alert a stopped host.
func confirmOnceHeld(r *core.Room, batch *command.BatchView, b *core.Booking) error {
	if err := Placing(r, b, b.Dates).refuse(batch, rooms.WhenMovingIn|rooms.WhenConfirming); err != nil {
		return err
	}
	_, unusable, err := bedElsewhere(batch, b.Facts.People[0], b.Dates, b.ID)
	if len(unusable) == 0 {
		batch.Take([]core.Draft{{Fact: &core.StayAgreed{Org: b.Facts.GuestOrg, Booking: b.ID, Room: r.ID, From: b.Dates.From}}})
	}
	return err
}

func (c ProposeChange) andAccept(v command.View, r *core.Room, b *core.Booking) ([]core.Draft, error) {
	c.OwnRoom = false
	if !r.Facts.BelongsTo(b.Facts.GuestOrg) {
		return nil, command.AttachWay(v, core.Errorf(core.Refused, "This is not the trust’s own room, so both sides need to agree. Propose the change instead."), command.Way{Label: "Propose change", Do: c})
	}
	proposal, err := c.Decide(v)
	if _, writes := command.ViewAs[command.PastView](v); err != nil || !writes { // a preview only checks the proposal
		return proposal, err
	}
	batch := command.NewBatchView(v)
	if err := batch.Follow(r.ID); err != nil {
		return nil, err
	}
	batch.Take(proposal)
	if err := batch.Decide(AnswerChange{Booking: b.ID, Agree: true}); err != nil {
		return nil, err
	}
	return batch.Drafts, nil
}
