package bookings

import (
	"cmp"
	"fmt"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// changesOfHome returns what would not stop a new booking, but is not what the guest was told.
func changesOfHome(v command.View, r *core.Room, b *core.Booking) (all []command.Objection, _ error) {
	then, now := b.Fit, r.Fit()
	if b.State == core.StateRequested {
		return nil, nil
	}
	object := func(changed bool, key, words string) {
		if changed {
			all = append(all, command.Objection{Cause: command.CauseChanged, Words: words, Key: key})
		}
	}
	object(then.Outcode != "" && now.Outcode != then.Outcode, "outcode "+now.Outcode,
		"The room’s address has changed from "+then.Outcode+" to "+now.Outcode+". Tell the guest and their driver.")
	object(then.Adults > 0 && now.Adults > then.Adults, fmt.Sprint("adults ", now.Adults),
		"More adults now live in the home. Tell the guest, and ask whether the household needs new checks.")
	expired := r.ChecksOver(core.DateOf(v.Now())) && b.State != core.StateArrived // once a guest lives there, renewing it is urgent instead
	object(expired, "checks "+r.CheckedUntil.String(),
		"Its gas or electrical check expired on "+r.CheckedUntil.Long()+". Ask the host for the new certificate before the guest moves in.")
	was, is := then.Claims, now.Claims
	if r.Facts.Supply == core.SupplyHome { // as for tax, and in the guest's mind
		was.Premises = cmp.Or(was.Premises, core.MainHome)
	}
	const rights = " Tell the guest, because this can change their housing rights."
	object(isReplaced(was.Premises, is.Premises), "premises "+is.Premises.String(), "The type of home is now “"+is.Premises.Label()+"”."+rights)
	object(was.Shared == core.SharedYes && is.Shared == core.SharedNo, "not shared", "The guest will no longer share any living space."+rights)
	object(was.Shared == core.SharedNo && is.Shared == core.SharedYes, "shared", "The guest will now share living space."+rights)
	object(isReplaced(was.Bed, is.Bed), fmt.Sprint("bed ", int(is.Bed)), "The bed is now “"+is.Bed.Label()+"”. Tell the guest.")
	lostBathroom, lost := was.OwnBathroom && !is.OwnBathroom, was.Features&^is.Features
	if !lostBathroom && lost == 0 {
		return all, nil
	}
	short, err := guests.ShortfallOf(v, r, b) // a loss that goes against a guest's needs has its own words
	object(lostBathroom && short.Needs&core.NeedOwnBathroom == 0, "bathroom", "The room no longer has its own bathroom. Tell the guest.")
	for _, feature := range core.AllFeatures() {
		needed := short.Needs.Unsaid(&core.RoomFacts{Features: feature}) != short.Needs
		object(lost.Has(feature) && !needed, "lost "+feature.Names()[0], "The listing no longer says “"+feature.Labels()[0]+"”. Tell the guest.")
	}
	return all, err
}

// isReplaced reports whether one answer has become another. Zero is no answer.
func isReplaced[T core.Premises | core.Bed](was, is T) bool { return was != 0 && is != 0 && was != is }
