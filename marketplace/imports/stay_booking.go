package imports

import (
	"cmp"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// WaitingAgreement returns the [core.StayAgreed] of a booking that is waiting to be confirmed, or nil.
func WaitingAgreement(v command.View, b *core.Booking) (*core.StayAgreed, error) {
	if b.Consent.IsZero() || !b.State.In(core.StateRequested, core.StateAccepted) {
		return nil, nil
	}
	return ImportedAgreement(v, b)
}

// ImportedAgreement returns the agreement that the guest's organisation recorded for a booking, or nil.
func ImportedAgreement(v command.View, b *core.Booking) (*core.StayAgreed, error) {
	links, err := v.Index().Links(core.StayAgreed{}.Kind(), b.ID)
	for _, e := range links {
		if f := e.Fact.(*core.StayAgreed); f.Booking == b.ID && f.Org == b.Facts.GuestOrg {
			return f, nil
		}
	}
	return nil, err
}

// correct makes a booking agree with its row.
func (c ImportStay) correct(v command.View) ([]core.Draft, error) {
	r, b, err := bookings.OnSide(v, c.Booking, core.SideGuest)
	if err != nil {
		return nil, err
	}
	f, batch := c.Stay, command.NewBatchView(v)
	if err := batch.Follow(r.ID); err != nil {
		return nil, err
	}
	switch {
	case f.Nights == core.Range{}:
		return bookings.TakeBack(v, b, r.ID, core.ReasonPlansChanged)
	case b.State == core.StateRequested && f.Room == r.ID && f.Nights == b.Dates && cmp.Or(f.Week, b.Week) == b.Week && !c.Unconfirmed:
		return bookings.AgreeImportedStay(v, &f, b.ID, nil)
	case b.State == core.StateRequested, f.Room != r.ID && !c.Unconfirmed:
		ended, refusal := bookings.TakeBack(v, b, r.ID, core.ReasonAddedByMistake)
		if refusal != nil {
			return nil, refusal
		}
		batch.Take(ended)
		batch.Cancelled = b.ID
		c.Booking = core.ID{}
		again, err := c.stayDrafts(batch)
		return append(batch.Drafts, again...), err
	case b.State == core.StateArrived && f.Nights.From == b.ArrivedOn && f.Nights.To <= core.DateOf(v.Now()):
		return bookings.MarkLeft{Booking: b.ID, On: f.Nights.To}.Decide(v)
	case c.Unconfirmed:
		return nil, core.Errorf(core.Invalid, "The list does not say that the host has agreed to this change. Enter “Confirmed” under “Status”.")
	default:
		change := bookings.ProposeChange{Booking: b.ID, Side: core.SideGuest, Dates: f.Nights, Week: f.Week}
		err = batch.Decide(change)
		if err == nil {
			err = batch.Decide(bookings.AnswerChange{Booking: b.ID, Agree: true})
		}
	}
	if err != nil {
		return nil, err
	}
	return batch.Drafts, nil
}

// WithoutAgreedRents leaves out the pairs of prices that [ImportStay] writes before a request.
// They leave the listing as it was.
func WithoutAgreedRents(all []*core.Entry) (kept []*core.Entry) {
	for _, e := range all {
		if asked, ok := e.Fact.(*core.BookingRequested); ok && len(kept) >= 2 {
			pair := kept[len(kept)-2:]
			lower, priced := pair[0].Fact.(*core.RoomPriced)
			_, back := pair[1].Fact.(*core.RoomPriced)
			if priced && back && lower.Week == asked.Facts.Week && pair[0].Ref == (core.Ref{Device: e.Ref.Device, Seq: e.Ref.Seq - 2}) {
				kept = kept[:len(kept)-2]
			}
		}
		kept = append(kept, e)
	}
	return kept
}
