package marketplace

import (
	"cmp"
	"fmt"
)

// changesOfHome returns what would not stop a new booking, but is not what the guest was told.
func (r *Room) changesOfHome(v View, b *Booking) (all []Objection, _ error) {
	then, now := b.fit, r.fit()
	if b.State == StateRequested {
		return nil, nil
	}
	object := func(changed bool, key, words string) {
		if changed {
			all = append(all, Objection{Cause: CauseChanged, Words: words, key: key})
		}
	}
	object(then.outcode != "" && now.outcode != then.outcode, "outcode "+now.outcode,
		"The room’s address has changed from "+then.outcode+" to "+now.outcode+". Tell the guest and their driver.")
	object(then.adults > 0 && now.adults > then.adults, fmt.Sprint("adults ", now.adults),
		"More adults now live in the home. Tell the guest, and ask whether the household needs new checks.")
	expired := r.ChecksOver(DateOf(v.Now())) && b.State != StateArrived // once a guest lives there, renewing it is urgent instead
	object(expired, "checks "+r.CheckedUntil.String(),
		"Its gas or electrical check expired on "+r.CheckedUntil.Long()+". Ask the host for the new certificate before the guest moves in.")
	was, is := then.said, now.said
	if r.Facts.Supply == SupplyHome { // as for tax, and in the guest's mind
		was.premises = cmp.Or(was.premises, MainHome)
	}
	const rights = " Tell the guest, because this can change their housing rights."
	object(isReplaced(was.premises, is.premises), "premises "+is.premises.String(), "The type of home is now “"+is.premises.Label()+"”."+rights)
	object(was.shared == SharedYes && is.shared == SharedNo, "not shared", "The guest will no longer share any living space."+rights)
	object(was.shared == SharedNo && is.shared == SharedYes, "shared", "The guest will now share living space."+rights)
	object(isReplaced(was.bed, is.bed), fmt.Sprint("bed ", int(is.bed)), "The bed is now “"+is.bed.Label()+"”. Tell the guest.")
	lostBathroom, lost := was.ownBathroom && !is.ownBathroom, was.features&^is.features
	if !lostBathroom && lost == 0 {
		return all, nil
	}
	short, err := r.ShortfallOf(v, b) // a loss that goes against a guest's needs has its own words
	object(lostBathroom && short.Needs&NeedOwnBathroom == 0, "bathroom", "The room no longer has its own bathroom. Tell the guest.")
	for _, feature := range AllFeatures() {
		needed := short.Needs.Unsaid(&RoomFacts{Features: feature}) != short.Needs
		object(lost.Has(feature) && !needed, "lost "+feature.Names()[0], "The listing no longer says “"+feature.Labels()[0]+"”. Tell the guest.")
	}
	return all, err
}

// isReplaced reports whether one answer has become another. Zero is no answer.
func isReplaced[T Premises | Bed](was, is T) bool { return was != 0 && is != 0 && was != is }
