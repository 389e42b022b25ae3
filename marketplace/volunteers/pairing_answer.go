package volunteers

import (
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// MayAnswer reports whether the view's actor may accept or decline requests for the offer.
func MayAnswer(v command.View, o *core.Offer) (bool, error) {
	if !o.MayChange(v.System(), v.Actor(), core.DateOf(v.Now())) {
		return false, nil
	}
	barred, err := members.BarredFromAnswering(v, o.Facts.Volunteer)
	return !barred, err
}

// AnswerPairing accepts or declines a request for the volunteer. Only the offer's keeper can accept, because it
// enforces the capacity.
type AnswerPairing struct {
	Pairing core.ID
	Accept  bool
	Reason  core.Reason // for declining
}

// Decide implements [command.Command].
func (c AnswerPairing) Decide(v command.View) ([]core.Draft, error) { return c.decide(v, false) }

func (c AnswerPairing) decide(v command.View, mayConsent bool) ([]core.Draft, error) {
	o, p, err := PairingOf(v, c.Pairing)
	if err != nil {
		return nil, err
	}
	if !o.MayChange(v.System(), v.Actor(), core.DateOf(v.Now())) {
		return nil, core.Errorf(core.NotAllowed, "Only the volunteer or a lead at %s can answer this request. Ask %s.",
			command.OrgLabel(o.Facts.Org), rooms.LeadsToAsk(v, o.Facts.Org))
	}
	switch state := p.StateAt(core.InstantOf(v.Now())); state {
	case core.PairingAsked:
	case core.PairingExpired:
		return nil, core.Errorf(core.Refused, "This request expired on %s. You do not need to do anything.", p.Facts.Deadline)
	default:
		e := core.Errorf(core.Refused, "This request has already been answered or withdrawn. Its status is “%s”.", state.Label())
		if c.Accept {
			return nil, e
		}
		return nil, command.SuggestInstead(v, e, takingBack(p, c.Reason))
	}
	if err := members.RefuseAnswerFor(v, o.Facts.Volunteer); err != nil {
		return nil, err
	}
	if !p.Claim.IsZero() {
		return nil, core.Errorf(core.Refused, "This request has already been accepted on another computer. "+
			"You do not need to do anything. Settle will check that the volunteer is still available.")
	}
	answer := core.Draft{Subject: o.ID, Fact: &core.PairingAnswered{Pairing: p.ID, Accept: c.Accept}}
	if !c.Accept {
		answer.Fact.(*core.PairingAnswered).Reason = c.Reason
		return []core.Draft{answer}, nil
	}
	if o.Facts.Volunteer != v.Actor().Person { // a lead who records the answer is placing the guest
		if err := command.RefuseBarredOffer(v, o); err != nil {
			return nil, err
		}
	}
	if _, active := v.System().ActorOf(o.Keeper); mayConsent && active && o.Keeper != v.Actor().Device {
		if err := checkRoomFor(v, o, p); err != nil || !p.ConsentAt.IsZero() {
			return nil, err
		}
		return []core.Draft{withAgreedDay(v, noteDraft(o, p, core.NoteConsent), p)}, nil
	}
	if o.Keeper != v.Actor().Device {
		return nil, command.SuggestInstead(v, core.Errorf(core.Refused, "Another computer manages this offer."),
			command.Way{Label: "Manage on this computer", Say: "Accept the request on that computer, or transfer the offer to this " +
				"computer first.", Do: HandOffer{Offer: o.ID, To: v.Actor().Device}},
			command.Way{Label: "Take over offer", Say: "Accept the request on that computer, or take over the offer first.", Do: TakeOffer{Offer: o.ID}},
			command.Way{Say: "Accept the request on that computer. If that computer is lost, ask your Settle registrar (who " +
				"manages access) to take over the offer.", Open: true})
	}
	if !o.Kept.Begun {
		return nil, core.Errorf(core.Refused, "This computer is missing some earlier answers for this offer. "+
			"Connect to the other computers, then try again.")
	}
	freed := FreeEndedSlots(o)
	if err := checkRoomFor(v, o, p); err != nil {
		return nil, err
	}
	raised, err := RaiseCapacity(v, o, len(freed))
	if err != nil {
		return nil, err
	}
	return append(append(freed, raised...), withAgreedDay(v, answer, p)), nil
}

func withAgreedDay(v command.View, yes core.Draft, p *core.Pairing) core.Draft {
	if p.Facts.At.IsZero() { // a buddy agrees to no day
		return yes
	}
	day := p.Facts.At.Date()
	return command.WithAgreedNights(v, yes, core.Range{From: day, To: day + 1})
}

// AcceptPairing accepts a request on any computer of the volunteer or their leads. If another computer keeps the offer,
// the answer waits for that one, which alone knows whether a place is left.
type AcceptPairing struct {
	Pairing core.ID
	Phone   string // see [GivePhone]. For a pickup, the default is the number in the driver's contact details
	NoPhone bool   // do not use that default

	Lands   core.Instant // with Airport, the [NewLanding] that the driver was shown, if any
	Airport string
}

// Decide implements [command.Command].
func (c AcceptPairing) Decide(v command.View) ([]core.Draft, error) {
	drafts, err := AnswerPairing{Pairing: c.Pairing, Accept: true}.decide(v, true)
	if err == nil && !c.Lands.IsZero() {
		drafts, err = c.withNewLanding(v, drafts)
	}
	if err == nil && strings.TrimSpace(c.Phone) == "" && !c.NoPhone {
		c.Phone, err = usualPhone(v, c.Pairing)
	}
	if err != nil || strings.TrimSpace(c.Phone) == "" {
		return drafts, err
	}
	phone, err := GivePhone{Pairing: c.Pairing, Phone: c.Phone}.Decide(v)
	return append(drafts, phone...), err
}

// usualPhone returns a driver's own number, unless the pickup has a number already or theirs does not fit in a pack.
func usualPhone(v command.View, pairing core.ID) (string, error) {
	o, p, err := PartyTo(v, pairing)
	if err != nil || o.Facts.Kind != core.OfferPickup {
		return "", err
	}
	if given, err := ReadPairingDetails(v.Opened, p.DetailsIn()); err != nil || given.VolunteerPhone != "" {
		return "", err
	}
	merges, err := v.Index().Merges()
	if err != nil {
		return "", err
	}
	contact, err := members.ContactOf(v, merges.Kept(o.Facts.Volunteer))
	if !fitsPack(contact.Phone) {
		return "", err
	}
	return contact.Phone, err
}
