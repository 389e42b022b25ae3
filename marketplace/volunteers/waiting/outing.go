package waiting

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// An outing, such as a tour for 6, is not stored. It is the pairings of one offer for one time, so every version agrees
// about each guest.

// Is reports whether guests go out to meet the volunteer for this kind of help. Worship is left out, because it is private.
func Is(kind core.OfferKind) bool {
	others := []core.OfferKind{core.OfferPickup, core.OfferKeys, core.OfferKit, core.OfferWorship}
	return kind.OneOff() && !slices.Contains(others, kind)
}

// Key is the same for all the pairings of an outing.
type Key struct {
	offer core.ID
	at    core.Instant
}

// KeyOf returns zero for help that is not an outing.
func KeyOf(kind core.OfferKind, offer core.ID, at core.Instant) Key {
	if !Is(kind) || offer.IsZero() {
		return Key{}
	}
	return Key{offer, at}
}

// Same reports whether both keys are of one outing.
func (k Key) Same(other Key) bool { return k != Key{} && k == other }

// Together reports whether two pairings are at the same stage of one outing, so that one action covers both.
func Together(a, b *volunteers.PairingRow) bool {
	return KeyOf(a.Kind, a.Offer, a.At).Same(KeyOf(b.Kind, b.Offer, b.At)) && a.State == b.State && a.Consented == b.Consented
}

// Party returns a pairing, then those of the rows that are together with it and that the user is a party to.
func Party(first volunteers.PairingRow, rows []volunteers.PairingRow) []volunteers.PairingRow {
	party := []volunteers.PairingRow{first}
	for _, p := range rows {
		if p.Pairing != first.Pairing && Together(&first, &p) && (p.MayAnswer || p.Side != core.SideNone) {
			party = append(party, p)
		}
	}
	return party
}

// AskedFrom returns a request and its lead's later ones for the same outing, in the order in which emails take them.
func AskedFrom(o *core.Offer, request core.ID) []*core.Pairing {
	first, ok := o.PairingByID(request)
	if !ok || !Is(o.Facts.Kind) {
		return nil
	}
	order := func(a, b *core.Pairing) int {
		return cmp.Or(cmp.Compare(a.AskedAt, b.AskedAt), slices.Compare(a.ID[:], b.ID[:]))
	}
	return slices.DeleteFunc(slices.SortedFunc(slices.Values(o.Pairings), order), func(p *core.Pairing) bool {
		return p.Facts.At != first.Facts.At || p.Facts.Lead != first.Facts.Lead || order(p, first) < 0
	})
}
