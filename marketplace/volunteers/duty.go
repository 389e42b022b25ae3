package volunteers

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// Duties returns what this device must write for the volunteer: answers to consents, and withdrawals over their limit.
func (w *Volunteer) Duties(v command.View) (due []core.Draft, err error) {
	if due = w.withdrawExcess(v); len(due) > 0 {
		return due, nil
	}
	held := w.Accepted(core.ID{})
	for _, o := range w.Offers {
		if o.Keeper != v.Actor().Device || !o.Kept.Begun || o.NeedsNewer {
			due = append(due, w.declineForNode(v, o, held)...)
			continue
		}
		if leaving, _ := NodeDue(v, o); len(leaving) > 0 { // the offer's own duties report an error
			continue // the next keeper answers
		}
		answers, err := w.answerConsents(v, o, &held)
		if err != nil {
			return nil, err
		}
		due = append(due, answers...)
	}
	return due, nil
}

// answerConsents turns what was accepted on other computers into the keeper's answers, and adds to held.
func (w *Volunteer) answerConsents(v command.View, o *core.Offer, held *[]Commitment) (answers []core.Draft, err error) {
	freed, accepted := FreeEndedSlots(o), 0
	for _, c := range w.Commitments {
		p := o.Pairing(c.Pairing)
		if p == nil || c.Accepted || p.ConsentAt.IsZero() || !p.Claim.IsZero() {
			continue
		}
		if w.ClashWith(o, &c, *held) != NoClash {
			answers = append(answers, core.Draft{Subject: o.ID, Fact: &core.PairingAnswered{Pairing: p.ID, Reason: core.ReasonTooBusy}})
			continue
		}
		*held, accepted = append(*held, c), accepted+1
		answers = append(answers, core.Draft{Subject: o.ID, Fact: &core.PairingAnswered{Pairing: p.ID, Accept: true}})
	}
	switch {
	case !o.MayChange(v.System(), v.Actor(), core.DateOf(v.Now())): // such a keeper can only fill free slots
		answers = slices.DeleteFunc(answers, func(d core.Draft) bool { return !d.Fact.(*core.PairingAnswered).Accept })
		return answers[:min(accepted, max(o.Facts.Capacity-o.HeldSlots, 0))], nil
	case accepted == 0:
		return answers, nil
	}
	raised, err := RaiseCapacity(v, o, len(freed)-accepted+1)
	if command.IsRefusal(err) {
		return nil, nil
	}
	return slices.Concat(freed, raised, answers), err
}

// withdrawExcess undoes an acceptance that was made without knowing of an earlier one, or of the limit. Each offer has
// its own keeper, so that can happen offline or on an older version. Help that has begun, or is about to, is left alone.
func (w *Volunteer) withdrawExcess(v command.View) (due []core.Draft) {
	me, now := v.Actor(), core.InstantOf(v.Now())
	keeps := slices.ContainsFunc(w.Offers, func(o *core.Offer) bool { return o.Keeper == me.Device })
	if w.Limit == 0 || !keeps && me.Device != w.described.Ref.Device {
		return nil
	}
	pairing := func(c Commitment) *core.Pairing { return w.offer(c.Offer).Pairing(c.Pairing) }
	accepted := w.Accepted(core.ID{})
	slices.SortStableFunc(accepted, func(x, y Commitment) int { return cmp.Compare(pairing(x).Accepted, pairing(y).Accepted) })
	var held []Commitment
	for _, c := range accepted {
		o, p := w.offer(c.Offer), pairing(c)
		movedSince := func(h Commitment) bool { return h.changed >= p.AnsweredAt }
		imminent := c.Kind.OneOff() && c.Span.From < now+command.CallUrgent*24*command.CallHour
		if p.Accepted < w.described.Clock || imminent || len(p.Contacts) > 0 || movedSince(c) || !o.MayChange(v.System(), me, now.Date()) ||
			w.ClashWith(o, &c, slices.DeleteFunc(slices.Clone(held), movedSince)) != ClashLimit {
			held = append(held, c)
			continue
		}
		due = append(due, core.Draft{Subject: o.ID, Fact: &core.PairingTakenBack{Pairing: p.ID, Reason: core.ReasonTooBusy}}, noteDraft(o, p, core.NoteOverLimit))
	}
	return due
}

// NodeDue hands an offer to a node or a lead when that is due, or to a computer that may free its slots once they are used up.
func NodeDue(v command.View, o *core.Offer) (due []core.Draft, err error) {
	sys, me, today := v.System(), v.Actor(), core.DateOf(v.Now())
	hand := func(to core.DeviceID) core.Draft {
		return core.Draft{Subject: o.ID, Fact: o.Transfer(to)}
	}
	keeps, mayFree := o.Keeper == me.Device && o.Kept.Begun, o.MayChange(sys, me, today)
	usedUp := o.HeldSlots >= slotsBeforeFreeing && len(FreeEndedSlots(o)) > core.MaxCapacity-slotsBeforeFreeing
	if usedUp && keeps && !mayFree {
		if other, member := sys.ActorOf(o.ConsentedOn); member && o.MayChange(sys, other, today) {
			return []core.Draft{hand(other.Device)}, nil
		}
	}
	if o.NeedsNewer || o.State == core.OfferClosed {
		return nil, nil
	}
	if lead, isDue, err := members.LeadToHandTo(v, &o.Kept, o.Facts.Org, o.Facts.Volunteer); err != nil {
		return nil, err
	} else if isDue {
		return []core.Draft{hand(lead)}, nil
	}

	to, ok := members.NodeToHandTo(v, &o.Kept, o.Facts.Org, usedUp && mayFree)
	if !ok || !sys.IsReadyNode(to) {
		return nil, nil
	}
	if keeps && mayFree {
		if due, err = openAllSlots(v, o); command.IsRefusal(err) {
			return nil, nil
		}
	}
	return append(due, hand(to)), err
}

func openAllSlots(v command.View, o *core.Offer) ([]core.Draft, error) {
	if o.Facts.Capacity == core.MaxCapacity {
		return FreeEndedSlots(o), nil
	}
	facts := o.Facts.Clone()
	facts.Capacity = core.MaxCapacity
	raised, err := ChangeOffer{Offer: o.ID, Facts: facts}.Decide(v)
	return slices.Concat(FreeEndedSlots(o), raised, []core.Draft{{Fact: &core.OfferLimited{Offer: o.ID}}}), err
}

// IsFullFor reports whether the volunteer has no room for a pairing.
func IsFullFor(v command.View, o *core.Offer, p *core.Pairing) bool {
	clash, _, err := clashOf(v, o, p)
	return err != nil || clash != NoClash
}

// RaiseCapacity makes room for an acceptance that does not overlap the others. The fold counts all held slots regardless of
// time, so if they are full the keeper first raises the capacity to the maximum. Means keeps the real number.
func RaiseCapacity(v command.View, o *core.Offer, freed int) ([]core.Draft, error) {
	if o.HeldSlots-freed < o.Facts.Capacity {
		return nil, nil
	}
	facts := o.Facts.Clone()
	facts.Capacity = core.MaxCapacity
	return ChangeOffer{Offer: o.ID, Facts: facts}.Decide(v)
}

// FreeEndedSlots drafts the keeper's entries that free the slots of pairings which other devices ended.
func FreeEndedSlots(o *core.Offer) []core.Draft {
	var drafts []core.Draft
	for _, p := range o.Pairings {
		if !p.Held || p.State == core.PairingAccepted {
			continue
		}
		d := core.Draft{Subject: o.ID, Fact: &core.PairingTakenBack{Pairing: p.ID, Reason: p.Reason}}
		if slices.Contains(o.Facts.Kind.Endings(), p.State) {
			d.Fact = &core.PairingFinished{Pairing: p.ID, To: p.State, On: p.FinishedOn}
		}
		drafts = append(drafts, d)
	}
	return drafts
}

// declineForNode declines the consents that no longer fit, where the keeper is a node that may not.
func (w *Volunteer) declineForNode(v command.View, o *core.Offer, held []Commitment) (due []core.Draft) {
	sys, today := v.System(), core.DateOf(v.Now())
	keeper, _ := sys.ActorOf(o.Keeper)
	if !sys.WasNamed(o.Keeper) || o.MayChange(sys, keeper, today) || !o.MayChange(sys, v.Actor(), today) {
		return nil
	}
	for _, c := range w.Commitments {
		p := o.Pairing(c.Pairing)
		if p != nil && !c.Accepted && !p.ConsentAt.IsZero() && p.Claim.IsZero() && w.ClashWith(o, &c, held) != NoClash {
			due = append(due, core.Draft{Subject: o.ID, Fact: &core.PairingAnswered{Pairing: p.ID, Reason: core.ReasonTooBusy}})
		}
	}
	return due
}
