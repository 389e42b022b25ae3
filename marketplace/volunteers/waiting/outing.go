package waiting

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// An outing, such as a tour for 6, is not stored. It is the pairings of one offer for one time, so every version agrees
// about each guest.

// IsOuting reports whether guests go out to meet the volunteer for this kind of help. Worship is left out, because it is private.
func IsOuting(kind core.OfferKind) bool {
	others := []core.OfferKind{core.OfferPickup, core.OfferKeys, core.OfferKit, core.OfferWorship}
	return kind.OneOff() && !slices.Contains(others, kind)
}

// OutingKey is the same for all the pairings of an outing.
type OutingKey struct {
	offer core.ID
	at    core.Instant
}

// OutingKeyOf returns zero for help that is not an outing.
func OutingKeyOf(kind core.OfferKind, offer core.ID, at core.Instant) OutingKey {
	if !IsOuting(kind) || offer.IsZero() {
		return OutingKey{}
	}
	return OutingKey{offer, at}
}

// Same reports whether both keys are of one outing.
func (k OutingKey) Same(other OutingKey) bool { return k != OutingKey{} && k == other }

// SameOuting reports whether two pairings are at the same stage of one outing, so that one action covers both.
func SameOuting(a, b *volunteers.PairingRow) bool {
	return OutingKeyOf(a.Kind, a.Offer, a.At).Same(OutingKeyOf(b.Kind, b.Offer, b.At)) && a.State == b.State && a.Consented == b.Consented
}

// OutingParty returns a pairing, then those of the rows that are together with it and that the user is a party to.
func OutingParty(first volunteers.PairingRow, rows []volunteers.PairingRow) []volunteers.PairingRow {
	party := []volunteers.PairingRow{first}
	for _, p := range rows {
		if p.Pairing != first.Pairing && SameOuting(&first, &p) && (p.MayAnswer || p.Side != core.SideNone) {
			party = append(party, p)
		}
	}
	return party
}

// OutingRequestsFrom returns a request and its lead's later ones for the same outing, in the order in which emails take them.
func OutingRequestsFrom(o *core.Offer, request core.ID) []*core.Pairing {
	first, ok := o.PairingByID(request)
	if !ok || !IsOuting(o.Facts.Kind) {
		return nil
	}
	order := func(a, b *core.Pairing) int {
		return cmp.Or(cmp.Compare(a.AskedAt, b.AskedAt), slices.Compare(a.ID[:], b.ID[:]))
	}
	return slices.DeleteFunc(slices.SortedFunc(slices.Values(o.Pairings), order), func(p *core.Pairing) bool {
		return p.Facts.At != first.Facts.At || p.Facts.Lead != first.Facts.Lead || order(p, first) < 0
	})
}
