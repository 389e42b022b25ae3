package marketplace

import "settle.example/settle/internal/reach"

// Words returns the offer's title and note. It leaves out the contact details that earlier releases saved in them.
func (o *Offer) Words(text func(Ref) (map[Field]string, error)) (map[Field]string, error) {
	saved, err := gatherFields(o.Text, o.Merged.Value().Apart, text)
	words := make(map[Field]string, len(saved))
	for field, typed := range saved {
		words[field] = reach.Hide(typed)
	}
	return words, err
}

// NoteIn returns the entry whose text holds the offer's note.
func (o *Offer) NoteIn() Ref { return heldIn(o.Text, o.Merged.Value().Apart, FieldOffers) }

// Duties returns the entries that this device must write for the offer now, as its keeper or for its guests' leads.
func (o *Offer) Duties(v View) ([]Draft, error) {
	if inherits(v, o.Keeper) {
		return HandOffer{Offer: o.ID, To: v.Actor().Device}.Decide(v)
	}
	if due := o.keeperDuties(v); len(due) > 0 {
		return due, nil
	}
	if due, err := o.joinsDue(v); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := o.briefsDue(v); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := o.contactNotesDue(v); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := o.newNumbersDue(v); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := o.movedNumbersDue(v); err != nil || len(due) > 0 {
		return due, err
	}
	return o.nodeDue(v)
}

// keeperDuties returns the entries that are due if this device keeps the offer: OfferBegan, then answers to claims. It
// answers none while the offer has unreadable entries.
func (o *Offer) keeperDuties(v View) []Draft {
	if v.Actor().Device != o.Keeper {
		return nil
	}
	if !o.Kept.Begun {
		if !o.Kept.mayBegin(v) {
			return nil
		}
		return []Draft{{Subject: o.ID, Fact: &OfferBegan{Opened: o.Kept.Opened}}}
	}
	if o.NeedsNewer {
		return nil
	}
	for _, p := range o.Pairings {
		if p.Claim.IsZero() {
			continue
		}
		// One at a time, because each may take the last slot.
		freed := o.freeEnded()
		if raised, err := o.raise(v, len(freed)); err == nil && !o.fullFor(v, p) {
			return append(append(freed, raised...), Draft{Subject: o.ID, Fact: &PairingAnswered{Pairing: p.ID, Accept: true}})
		}
		return []Draft{{Subject: o.ID, Fact: &PairingAnswered{Pairing: p.ID, Reason: ReasonTooBusy}}}
	}
	return nil
}

// HandOffer hands an offer to another device of the same person, of the volunteer, or in the offer's organisation. It
// runs on the keeper or on another device of the keeper's owner.
type HandOffer struct {
	Offer ID
	To    DeviceID
}

// Decide implements [Command].
func (c HandOffer) Decide(v View) ([]Draft, error) {
	o, err := v.Offer(c.Offer)
	if err != nil {
		return nil, err
	}
	sys, actor := v.System(), v.Actor()
	if d := sys.Devices[o.Keeper]; actor.Device != o.Keeper && (d == nil || d.Person != actor.Person) {
		return nil, Errorf(NotAllowed, "This offer is managed on someone else's computer. Ask them to transfer the offer. "+
			"If their computer is lost, ask your Settle registrar (who manages access) to take over the offer.")
	}
	to, err := sys.nextKeeper(o.Keeper, c.To, "this offer")
	if err != nil {
		return nil, err
	}
	if to.Person != actor.Person && to.Person != o.Facts.Volunteer && !sys.belongs(to, o.Facts.Org, DateOf(v.Now())) {
		return nil, Errorf(Refused, "Transfer the offer to a computer that belongs to you, the volunteer or someone at %s.", OrgLabel(o.Facts.Org))
	}
	return []Draft{{Subject: o.ID, Fact: &OfferHanded{To: c.To, Ends: o.Kept.Opened, Last: o.Kept.last}}}, nil
}

// TakeOffer is like [TakeKeeper], for an offer.
type TakeOffer struct {
	Offer ID
	To    DeviceID // zero is this one
}

// Decide implements [Command].
func (c TakeOffer) Decide(v View) ([]Draft, error) {
	o, err := v.Offer(c.Offer)
	if err != nil {
		return nil, err
	}
	transfer, isCover, err := o.keeping(v).takeOver(v, c.To, "this offer")
	if err != nil {
		return nil, err
	}
	if isCover {
		return []Draft{{Subject: o.ID, Fact: (*OfferCovered)(&transfer)}}, nil
	}
	return []Draft{{Subject: o.ID, Fact: (*OfferTaken)(&transfer)}}, nil
}
