package marketplace

import (
	"slices"

	"settle.example/settle/internal/fit"
)

// BelongsTo reports whether an organisation answers for the room itself, so that it has nobody to ask.
func (f *RoomFacts) BelongsTo(org string) bool { return f.OfOrganisation() && f.HostOrg == org }

// BookOwnRoom requests, accepts and confirms a room that belongs to the guests' trust. If another computer keeps the
// calendar, this one confirms once the nights are held, as it does for an imported stay.
type BookOwnRoom struct {
	Room    ID
	Request Command // a [RequestBooking] that replaces no booking, or a [CallHosts]
}

// Decide implements [Command].
func (c BookOwnRoom) Decide(v View) ([]Draft, error) {
	v = withPast(v)
	drafts, err := c.Request.Decide(v)
	request := slices.IndexFunc(drafts, func(d Draft) bool {
		_, asks := d.Fact.(*BookingRequested)
		return asks && d.Subject == c.Room
	})
	if err != nil || request < 0 { // all the nights are past, or the call has turned to a reserve
		return drafts, err
	}
	if _, inTurn := c.Request.(CallHosts); inTurn { // its note asks a host to answer
		delete(drafts[request].Private.Seal[0].Fields, FieldNote)
	}
	batch := newBatchView(v)
	if err := batch.follow(c.Room); err != nil {
		return nil, err
	}
	batch.take(drafts)
	if err := c.agree(batch, SubjectOf(v.Next(request))); err != nil {
		return nil, err
	}
	return batch.drafts, nil
}

func (c BookOwnRoom) agree(batch *batchView, booking ID) error {
	r, b, err := bookingOf(batch, booking)
	if err != nil {
		return err
	}
	if !r.Facts.BelongsTo(b.Facts.GuestOrg) {
		return Errorf(Refused, "This room does not belong to the guest’s trust, so its host needs to agree. Send a request instead.").
			Offering(batch.View, Way{Label: "Send request", Do: c.Request})
	}
	if !r.keptBy(batch.Actor().Device) {
		if err := r.confirmOnceHeld(batch, b); err != nil {
			return err
		}
		return batch.decide(AcceptBooking{Booking: booking})
	}
	if err := batch.decide(AcceptBooking{Booking: booking}); err != nil {
		return err
	}
	return batch.decide(ConfirmBooking{Booking: booking})
}

// confirmOnceHeld leaves it to a lead if confirming would cancel another booking, because that can alert a stopped host.
func (r *Room) confirmOnceHeld(batch *batchView, b *Booking) error {
	if err := r.placing(b, b.Dates).refuse(batch, fit.MovingIn|fit.Confirming); err != nil {
		return err
	}
	_, unusable, err := bedElsewhere(batch, b.Facts.People[0], b.Dates, b.ID)
	if len(unusable) == 0 {
		batch.take([]Draft{{Fact: &StayAgreed{Org: b.Facts.GuestOrg, Booking: b.ID, Room: r.ID, From: b.Dates.From}}})
	}
	return err
}

func (c ProposeChange) andAccept(v View, r *Room, b *Booking) ([]Draft, error) {
	c.OwnRoom = false
	if !r.Facts.BelongsTo(b.Facts.GuestOrg) {
		return nil, Errorf(Refused, "This is not the trust’s own room, so both sides need to agree. Propose the change instead.").
			Offering(v, Way{Label: "Propose change", Do: c})
	}
	proposal, err := c.Decide(v)
	if _, writes := ViewAs[PastView](v); err != nil || !writes { // a preview only checks the proposal
		return proposal, err
	}
	batch := newBatchView(v)
	if err := batch.follow(r.ID); err != nil {
		return nil, err
	}
	batch.take(proposal)
	if err := batch.decide(AnswerChange{Booking: b.ID, Agree: true}); err != nil {
		return nil, err
	}
	return batch.drafts, nil
}
