package safety

import (
	"fmt"

	"settle.example/settle/marketplace"
)

// reasonKeptDays is as long as the names in a booking are kept.
const reasonKeptDays = 366

func needsHiding(d marketplace.Draft) bool {
	reason := reasonIn(d.Fact)
	return reason != nil && *reason != reason.Plain()
}

// sealReason moves a private reason from a draft's fact to its private part, for the two sides.
func (d *desk) sealReason(draft *marketplace.Draft) {
	if !needsHiding(*draft) || givesSafety(*draft) {
		return
	}
	reason := reasonIn(draft.Fact)
	content := fields{fieldReason: fmt.Sprintf("%03d", uint8(*reason))} // the length must not tell reasons apart
	*reason = reason.Plain()
	if to, until := d.reasonReaders(draft); to != nil {
		draft.Private.Seal = append(draft.Private.Seal, marketplace.Seal{Class: marketplace.ClassB, To: to, Fields: content})
		draft.DeleteAfter = until
	}
}

// reasonReaders returns who may read a draft's reason, and until when. It is nobody for a keeper's repetition of a
// reason, and for the removal of a computer, which no private reason describes.
func (d *desk) reasonReaders(draft *marketplace.Draft) (to []marketplace.Audience, until marketplace.Date) {
	var person, about marketplace.ID
	var orgs []string
	until = min(d.today+reasonKeptDays, marketplace.MaxDate)
	switch f := draft.Fact.(type) {
	case *marketplace.BookingDeclined:
		about = f.Booking
	case *marketplace.BookingCancelled:
		about = f.Booking
	case *marketplace.BookingLeftOn:
		about = f.Booking
	case *marketplace.PairingAnswered:
		about = f.Pairing
	case *marketplace.PairingTakenBack:
		about = f.Pairing
	case *marketplace.RoomMoved, *marketplace.ArrivalClosed:
	default:
		return nil, 0
	}
	switch draft.Fact.(type) {
	case *marketplace.ArrivalClosed:
		if a, err := d.Arrival(draft.Subject); d.found(err) && !a.Erased {
			orgs, until = []string{a.Facts.Org}, min(until, d.keptUntil(a.Facts.Org))
		}
	case *marketplace.PairingAnswered, *marketplace.PairingTakenBack:
		if o, p, err := d.pairing(about); d.found(err) && p.State != marketplace.PairingWithdrawn {
			person, orgs = o.Facts.Volunteer, with(nil, o.Facts.Org, p.Facts.GuestOrg)
		}
	default:
		if r, err := d.Room(draft.Subject); d.found(err) {
			person, orgs = r.HostPerson(), with(nil, r.Facts.HostOrg)
			if b, ok := r.BookingByID(about); ok {
				orgs = with(orgs, b.Facts.GuestOrg)
			}
		}
	}
	if d.sys.Reachable(person) {
		to = append(to, marketplace.Audience{Ring: marketplace.RingPerson, Person: person})
	}
	for _, org := range orgs {
		to = append(to, marketplace.Audience{Ring: marketplace.RingLeads, Org: d.sys.OrgOn(org, d.today)})
	}
	return to, until
}

// keepPrivateReason copies the sealed reason of a departure into the draft that corrects its date, to be sealed again.
func keepPrivateReason(v marketplace.View, booking marketplace.ID, drafts []marketplace.Draft) error {
	r, err := v.RoomOfBooking(booking)
	if err != nil {
		return err
	}
	b, ok := r.BookingByID(booking)
	for _, d := range drafts {
		if _, leaves := d.Fact.(*marketplace.BookingLeftOn); leaves && ok && !b.EndedIn().IsZero() {
			if b.Reason != marketplace.ReasonSafety { // an older version may have written a private one in the clear
				*reasonIn(d.Fact) = b.Reason
			}
			return Guards{}.OpenReason(v, &marketplace.Entry{Ref: b.EndedIn(), Fact: d.Fact})
		}
	}
	return nil
}

// OpenReason puts a sealed reason back into a freshly read entry, if the view can open it. Only queries may fold the
// result: a command or duty might repeat the reason in the clear.
func (Guards) OpenReason(v marketplace.View, e *marketplace.Entry) error {
	plain := reasonIn(e.Fact)
	if plain == nil {
		return nil
	}
	opened, err := v.Opened(e.Ref)
	sealed := marketplace.Reason(fields(opened).number(fieldReason))
	// Folds decide by some reasons, so a sealed one counts only if the fact has its code.
	if opened[fieldReason] != "" && sealed.Plain() == *plain && sealed != marketplace.ReasonSafety {
		*plain = sealed
	}
	return err
}
