package duty

import (
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// OfOffer returns the entries that this device must write for the offer now, as its keeper or for its guests' leads.
func OfOffer(v command.View, o *core.Offer) ([]core.Draft, error) {
	if !members.HasDutiesFor(v, o.Facts.Volunteer) {
		return nil, nil
	}
	if rooms.InheritsFromKeeper(v, o.Keeper, o.Facts.Volunteer) {
		return volunteers.HandOffer{Offer: o.ID, To: v.Actor().Device}.Decide(v)
	}
	if due := offerKeeperDue(v, o); len(due) > 0 {
		return due, nil
	}
	if due, err := amend.JoinsDue(v, o); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := volunteerBriefsDue(v, o); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := volunteers.ContactNotesDue(v, o); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := volunteers.NewNumbersDue(v, o); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := volunteers.MovedNumbersDue(v, o); err != nil || len(due) > 0 {
		return due, err
	}
	return volunteers.NodeDue(v, o)
}

// offerKeeperDue returns the entries that are due if this device keeps the offer: OfferBegan, then answers to claims. It
// answers none while the offer has unreadable entries.
func offerKeeperDue(v command.View, o *core.Offer) []core.Draft {
	if v.Actor().Device != o.Keeper {
		return nil
	}
	if !o.Kept.Begun {
		if !rooms.KeeperMayBegin(v, &o.Kept) {
			return nil
		}
		return []core.Draft{{Subject: o.ID, Fact: &core.OfferBegan{Opened: o.Kept.Opened}}}
	}
	if o.NeedsNewer {
		return nil
	}
	for _, p := range o.Pairings {
		if p.Claim.IsZero() {
			continue
		}
		// One at a time, because each may take the last slot.
		freed := volunteers.FreeEndedSlots(o)
		if raised, err := volunteers.RaiseCapacity(v, o, len(freed)); err == nil && !volunteers.IsFullFor(v, o, p) {
			return append(append(freed, raised...), core.Draft{Subject: o.ID, Fact: &core.PairingAnswered{Pairing: p.ID, Accept: true}})
		}
		return []core.Draft{{Subject: o.ID, Fact: &core.PairingAnswered{Pairing: p.ID, Reason: core.ReasonTooBusy}}}
	}
	return nil
}
