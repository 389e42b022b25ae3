package marketplace

// canBeRecordedLate leaves out a pickup, because its time follows the landing.
func (k OfferKind) canBeRecordedLate() bool { return k.OneOff() && k != OfferPickup }

// mayHaveHappened tells help that has been given from a mistyped date, which must not cancel a match or count as help.
func (c AskVolunteer) mayHaveHappened(kind OfferKind, a *Arrival) bool {
	wasHere := a.Resident || c.At >= LandsFrom(a.Facts.At)
	return kind.canBeRecordedLate() && c.Instead.IsZero() && wasHere
}

// recordAsGiven takes a request for a past time as far as this computer can, so that the volunteer need not be asked.
func (c AskVolunteer) recordAsGiven(v View, request []Draft) ([]Draft, error) {
	o, err := v.Offer(c.Offer)
	if err != nil {
		return nil, err
	}
	_, writes := ViewAs[PastView](v) // a preview only checks the request
	mayAnswer := o.MayChange(v.System(), v.Actor(), DateOf(v.Now())) && refuseAnswerFor(v, o.Facts.Volunteer) == nil
	if !writes || !mayAnswer || !o.Facts.Kind.canBeRecordedLate() {
		return request, nil
	}
	batch, pairing := newBatchView(v), SubjectOf(v.Next(0))
	if err := batch.follow(o.ID); err != nil {
		return nil, err
	}
	batch.take(request)
	if err := batch.decide(AcceptPairing{Pairing: pairing}); err != nil {
		return nil, err
	}
	if o.Keeper != v.Actor().Device { // the acceptance waits for the keeper, and Home then asks whether the help took place
		return batch.drafts, nil
	}
	if err := batch.decide(FinishPairing{Pairing: pairing, To: PairingDone, On: c.At.Date()}); err != nil {
		return nil, err
	}
	return batch.drafts, nil
}
