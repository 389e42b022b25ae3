package core

import "slices"

// PartyBriefed seals the guests' details to a host or volunteer again: for a device that replaced a lost one, or after
// the flight, terminal or telephone number changed. Leads' devices write it as a duty. It is attached to the room or
// offer.
type PartyBriefed struct {
	Of      ID       `cbor:"1,keyasint"`
	About   ID       `cbor:"2,keyasint"` // the booking or pairing
	People  []ID     `cbor:"3,keyasint"` // whom it names, so that it is erased with them
	For     DeviceID `cbor:"4,keyasint,omitzero"`
	Changes int      `cbor:"5,keyasint,omitzero"` // how many changes of the arrival its author had seen
}

// Record implements [Attached].
func (f *PartyBriefed) Record() ID { return f.Of }

// Kind implements [Fact].
func (PartyBriefed) Kind() string { return "party.briefed" }

// Version implements [Fact].
func (PartyBriefed) Version() uint { return 1 }

// Briefing is the fold of the PartyBriefed entries of a booking or pairing. changes and devices only grow, so devices
// with different data cannot trigger each other for ever.
type Briefing struct {
	entry   Ref
	Changes int
	devices []DeviceID
}

func (b *Briefing) take(e *Entry, fact *PartyBriefed) {
	news := !fact.For.IsZero() && !slices.Contains(b.devices, fact.For)
	if news {
		b.devices = append(b.devices, fact.For)
	}
	if news || fact.Changes >= b.Changes {
		b.entry, b.Changes = e.Ref, max(b.Changes, fact.Changes)
	}
}

func (f *offerFold) brief(e *Entry, actor Actor, fact *PartyBriefed) (Outcome, string) {
	p := f.offer.Pairing(fact.About)
	switch {
	case p == nil:
		return Waiting, "pairing"
	case !f.sys.ActsFor(actor, p.Facts.GuestOrg, e.Date()):
		return Void, "not_allowed"
	}
	p.Brief.take(e, fact)
	return Applied, ""
}

// briefHost applies new details of the guests. Unless they are for a new computer, the lead has checked the room again.
func (f *roomFold) briefHost(e *Entry, b *Booking, fact *PartyBriefed) string {
	if b.Brief.take(e, fact); fact.For.IsZero() {
		b.Fit = f.fits[e.Ref]
	}
	return ""
}
