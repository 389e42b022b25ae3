package marketplace

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/fit"
)

// AcceptExpired records an acceptance that a lead only saw after the request expired. Every version rejects a late
// answer, so it repeats the request and accepts that in the same transaction. Nobody is asked again.
type AcceptExpired struct {
	Request ID // a booking or pairing
}

// Decide implements [Command].
func (c AcceptExpired) Decide(v View) ([]Draft, error) {
	b, renewed, now := newBatchView(v), SubjectOf(v.Next(0)), InstantOf(v.Now())
	changed := Errorf(Changed, "The plans have changed since this request was sent. Send a new request if you still need their help.")
	var ask, accept Command
	var record ID
	if r, old, err := bookingOf(v, c.Request); err == nil {
		if old.State != StateRequested || old.StateAt(now) != StateExpired || old.Week != r.Week || old.Dates.From < now.Date() {
			return nil, changed
		}
		party, err := ReadParty(v, old.Guests())
		if err != nil {
			return nil, err
		}
		placement := Placement{Room: r, Party: party, Nights: old.Dates}
		opened, err := v.Opened(old.Began)
		if err := cmp.Or(err, placement.read(v, fit.Renewing)); err != nil {
			return nil, err
		} else if placement.Check(fit.Renewing) != 0 {
			return nil, changed
		}
		ask = RequestBooking{Room: r.ID, Arrivals: old.Guests(), Dates: old.Dates, Note: opened[FieldNote]}
		record, accept = r.ID, AcceptBooking{Booking: renewed, Via: ViaPhone}
	} else {
		o, old, err := partyTo(v, c.Request)
		if err != nil {
			return nil, err
		} else if old.StateAt(now) != PairingExpired {
			return nil, changed
		}
		if o.Facts.Kind.canBeRecordedLate() && old.Facts.At <= now { // an acceptance does not show that it took place
			return nil, changed
		}
		opened, err := v.Opened(old.NamesIn())
		if err != nil {
			return nil, err
		}
		ask = AskVolunteer{Offer: o.ID, Arrival: old.Facts.Arrival, At: old.Facts.At, Note: opened[FieldNote]}
		record, accept = o.ID, AcceptPairing{Pairing: renewed}
	}
	request, err := ask.Decide(v)
	if _, writes := ViewAs[PastView](v); !writes { // a preview cannot fold the new request, so it only checks that
		return request, err
	}
	if err := cmp.Or(err, b.follow(record)); err != nil {
		return nil, err
	}
	b.take(request)
	if err := b.decide(accept); err != nil {
		return nil, err
	}
	return b.drafts, nil
}

// OfferOfPairing implements [View].
func (b *batchView) OfferOfPairing(id ID) (*Offer, error) {
	for offer, entries := range b.born {
		if slices.ContainsFunc(entries, func(e *Entry) bool { return SubjectOf(e.Ref) == id }) {
			return b.Offer(offer)
		}
	}
	return b.View.OfferOfPairing(id)
}
