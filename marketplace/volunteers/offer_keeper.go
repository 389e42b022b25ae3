package volunteers

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// HandOffer hands an offer to another device of the same person, of the volunteer, or in the offer's organisation. It
// runs on the keeper or on another device of the keeper's owner.
type HandOffer struct {
	Offer core.ID
	To    core.DeviceID
}

// Decide implements [command.Command].
func (c HandOffer) Decide(v command.View) ([]core.Draft, error) {
	o, err := v.Offer(c.Offer)
	if err != nil {
		return nil, err
	}
	sys, actor := v.System(), v.Actor()
	if d := sys.Devices[o.Keeper]; actor.Device != o.Keeper && (d == nil || d.Person != actor.Person) {
		return nil, core.Errorf(core.NotAllowed, "This offer is managed on someone else's computer. Ask them to transfer the offer. "+
			"If their computer is lost, ask your Settle registrar (who manages access) to take over the offer.")
	}
	to, err := rooms.NextKeeper(v, o.Keeper, c.To, o.Facts.Volunteer, "this offer")
	if err != nil {
		return nil, err
	}
	if to.Person != actor.Person && to.Person != o.Facts.Volunteer && !sys.Belongs(to, o.Facts.Org, core.DateOf(v.Now())) {
		return nil, core.Errorf(core.Refused, "Transfer the offer to a computer that belongs to you, the volunteer or someone at %s.", command.OrgLabel(o.Facts.Org))
	}
	return []core.Draft{{Subject: o.ID, Fact: o.Transfer(c.To)}}, nil
}

// TakeOffer is like [rooms.TakeKeeper], for an offer.
type TakeOffer struct {
	Offer core.ID
	To    core.DeviceID // zero is this one
}

// Decide implements [command.Command].
func (c TakeOffer) Decide(v command.View) ([]core.Draft, error) {
	o, err := v.Offer(c.Offer)
	if err != nil {
		return nil, err
	}
	transfer, isCover, err := keepingOf(v, o).TakeOver(v, c.To, "this offer")
	if err != nil {
		return nil, err
	}
	if isCover {
		return []core.Draft{{Subject: o.ID, Fact: (*core.OfferCovered)(&transfer)}}, nil
	}
	return []core.Draft{{Subject: o.ID, Fact: (*core.OfferTaken)(&transfer)}}, nil
}

func keepingOf(v command.View, o *core.Offer) rooms.Keeping {
	return rooms.Keeping{
		Epoch: &o.Kept, Org: o.Facts.Org, Owner: o.Facts.Volunteer, Noun: "offer", Agreements: "matches",
		Hand: HandOffer{Offer: o.ID, To: v.Actor().Device}, Take: TakeOffer{Offer: o.ID},
	}
}

// CoverWay is like [rooms.CoverWay], for a match.
func CoverWay(v command.View, o *core.Offer) command.Way { return keepingOf(v, o).Cover(v) }
