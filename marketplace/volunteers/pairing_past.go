package volunteers

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// CanBeRecordedLate leaves out a pickup, because its time follows the landing.
func CanBeRecordedLate(k core.OfferKind) bool { return k.OneOff() && k != core.OfferPickup }

// mayHaveHappened tells help that has been given from a mistyped date, which must not cancel a match or count as help.
func (c AskVolunteer) mayHaveHappened(kind core.OfferKind, a *core.Arrival) bool {
	wasHere := a.Resident || c.At >= core.LandsFrom(a.Facts.At)
	return CanBeRecordedLate(kind) && c.Instead.IsZero() && wasHere
}

// recordAsGiven takes a request for a past time as far as this computer can, so that the volunteer need not be asked.
func (c AskVolunteer) recordAsGiven(v command.View, request []core.Draft) ([]core.Draft, error) {
	o, err := v.Offer(c.Offer)
	if err != nil {
		return nil, err
	}
	_, writes := command.ViewAs[command.PastView](v) // a preview only checks the request
	mayAnswer := o.MayChange(v.System(), v.Actor(), core.DateOf(v.Now())) && members.RefuseAnswerFor(v, o.Facts.Volunteer) == nil
	if !writes || !mayAnswer || !CanBeRecordedLate(o.Facts.Kind) {
		return request, nil
	}
	batch, pairing := command.NewBatchView(v), core.SubjectOf(v.Next(0))
	if err := batch.Follow(o.ID); err != nil {
		return nil, err
	}
	batch.Take(request)
	if err := batch.Decide(AcceptPairing{Pairing: pairing}); err != nil {
		return nil, err
	}
	if o.Keeper != v.Actor().Device { // the acceptance waits for the keeper, and Home then asks whether the help took place
		return batch.Drafts, nil
	}
	if err := batch.Decide(FinishPairing{Pairing: pairing, To: core.PairingDone, On: c.At.Date()}); err != nil {
		return nil, err
	}
	return batch.Drafts, nil
}
