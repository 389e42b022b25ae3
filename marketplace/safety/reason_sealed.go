package safety

import (
	"fmt"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// reasonKeptDays is as long as the names in a booking are kept.
const reasonKeptDays = 366

func needsHiding(d core.Draft) bool {
	reason := reasonIn(d.Fact)
	return reason != nil && *reason != reason.Plain()
}

// sealReason moves a private reason from a draft's fact to its private part, for the two sides.
func (d *desk) sealReason(draft *core.Draft) {
	if !needsHiding(*draft) || givesSafety(*draft) {
		return
	}
	reason := reasonIn(draft.Fact)
	content := fields{fieldReason: fmt.Sprintf("%03d", uint8(*reason))} // the length must not tell reasons apart
	*reason = reason.Plain()
	if to, until := d.reasonReaders(draft); to != nil {
		draft.Private.Seal = append(draft.Private.Seal, core.Seal{Class: core.ClassB, To: to, Fields: content})
		draft.DeleteAfter = until
	}
}

// reasonReaders returns who may read a draft's reason, and until when. It is nobody for a keeper's repetition of a
// reason, and for the removal of a computer, which no private reason describes.
func (d *desk) reasonReaders(draft *core.Draft) (to []core.Audience, until core.Date) {
	var person, about core.ID
	var orgs []string
	until = min(d.today+reasonKeptDays, core.MaxDate)
	switch f := draft.Fact.(type) {
	case *core.BookingDeclined:
		about = f.Booking
	case *core.BookingCancelled:
		about = f.Booking
	case *core.BookingLeftOn:
		about = f.Booking
	case *core.PairingAnswered:
		about = f.Pairing
	case *core.PairingTakenBack:
		about = f.Pairing
	case *core.RoomMoved, *core.ArrivalClosed:
	default:
		return nil, 0
	}
	switch draft.Fact.(type) {
	case *core.ArrivalClosed:
		if a, err := d.Arrival(draft.Subject); d.found(err) && !a.Erased {
			orgs, until = []string{a.Facts.Org}, min(until, d.keptUntil(a.Facts.Org))
		}
	case *core.PairingAnswered, *core.PairingTakenBack:
		if o, p, err := d.pairing(about); d.found(err) && p.State != core.PairingWithdrawn {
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
		to = append(to, core.Audience{Ring: core.RingPerson, Person: person})
	}
	for _, org := range orgs {
		to = append(to, core.Audience{Ring: core.RingLeads, Org: d.sys.OrgOn(org, d.today)})
	}
	return to, until
}

// keepPrivateReason copies the sealed reason of a departure into the draft that corrects its date, to be sealed again.
func keepPrivateReason(v command.View, booking core.ID, drafts []core.Draft) error {
	r, err := v.RoomOfBooking(booking)
	if err != nil {
		return err
	}
	b, ok := r.BookingByID(booking)
	for _, d := range drafts {
		if _, leaves := d.Fact.(*core.BookingLeftOn); leaves && ok && !b.EndedIn().IsZero() {
			if b.Reason != core.ReasonSafety { // an older version may have written a private one in the clear
				*reasonIn(d.Fact) = b.Reason
			}
			return Guards{}.OpenReason(v, &core.Entry{Ref: b.EndedIn(), Fact: d.Fact})
		}
	}
	return nil
}

// OpenReason puts a sealed reason back into a freshly read entry, if the view can open it. Only queries may fold the
// result: a command or duty might repeat the reason in the clear.
func (Guards) OpenReason(v command.View, e *core.Entry) error {
	plain := reasonIn(e.Fact)
	if plain == nil {
		return nil
	}
	opened, err := v.Opened(e.Ref)
	sealed := core.Reason(fields(opened).number(fieldReason))
	// Folds decide by some reasons, so a sealed one counts only if the fact has its code.
	if opened[fieldReason] != "" && sealed.Plain() == *plain && sealed != core.ReasonSafety {
		*plain = sealed
	}
	return err
}
