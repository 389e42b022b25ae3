package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// openReasons puts back the private reasons that this computer can open, before a query folds the entries.
func (a *asking) openReasons(ctx context.Context, entries []storedEntry) error {
	for _, e := range entries {
		if e.deleteAfter.IsZero() || e.deleteAfter < a.today { // every sealed reason has a deletion date
			continue
		}
		if err := (safety.Guards{}).OpenReason(trialView{ctx, a}, e.entry); err != nil {
			return err
		}
	}
	return nil
}

// fillPairingReason gives a row of a list the reason that the user may know. It folds the offer only if the reason is
// hidden from some people, or may be sealed.
func (a *asking) fillPairingReason(ctx context.Context, r *volunteers.PairingRow) error {
	if r.State != core.PairingDeclined && r.State != core.PairingWithdrawn {
		return nil
	}
	if r.Reason == r.Reason.Plain() {
		maySeal := r.Reason == core.ReasonOther || r.Reason == core.ReasonHostUnavailable
		if !maySeal || r.Side == core.SideNone {
			return nil
		}
	}
	o, err := a.offerForReasons(ctx, r.Offer)
	r.Reason = r.Reason.Plain()
	if o == nil {
		return err
	}
	for _, p := range o.Pairings {
		if p.ID == r.Pairing {
			r.Reason = p.Reason
		}
	}
	return err
}

// offerForReasons folds an offer once for each query.
func (a *asking) offerForReasons(ctx context.Context, id core.ID) (*core.Offer, error) {
	if o, known := a.reasonsIn[id]; known {
		return o, nil
	}
	f, err := a.fold(ctx, id, core.AggregateOffer)
	if a.reasonsIn == nil {
		a.reasonsIn = map[core.ID]*core.Offer{}
	}
	a.reasonsIn[id] = f.offer
	return f.offer, err
}
