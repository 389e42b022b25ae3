package bookings

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
)

// RecordUnanswered records that a host or volunteer did not answer the phone, or undoes that. They still need to be told.
type RecordUnanswered core.NoticeUnanswered

// Decide implements [command.Command].
func (c RecordUnanswered) Decide(v command.View) ([]core.Draft, error) {
	// Whoever can record a call can record an attempt.
	if _, err := (RecordNotices{{Key: c.Key, Outcome: core.NoticePhoned}}).Decide(v); err != nil {
		return nil, err
	}
	return []core.Draft{{Fact: (*core.NoticeUnanswered)(&c)}}, nil
}

// Undo implements [command.Undoable].
func (c RecordUnanswered) Undo(r command.Receipt) (command.Command, bool) {
	return RecordUnanswered{Key: c.Key, Undoes: core.SubjectOf(r.Refs[0])}, c.Undoes.IsZero()
}

// RecordNotices records emails that this node has sent, or phone calls by a lead of either side.
type RecordNotices []core.NoticeGiven

// Decide implements [command.Command].
func (c RecordNotices) Decide(v command.View) (drafts []core.Draft, err error) {
	for _, given := range c {
		if !given.Allows(nil, v.Actor(), 0) {
			return nil, core.Errorf(core.NotAllowed, "Only a lead or coordinator can record a phone call. Ask one of them.")
		}
		if given.Outcome == core.NoticePhoned {
			err = mayPhoneAbout(v, given.Key.About)
		}
		if err != nil {
			return nil, err
		}
		draft := core.Draft{Fact: &given}
		if given.Terms != "" {
			draft.Private.Text, draft.DeleteAfter = map[core.Field]string{FieldTerms: given.Terms}, min(core.DateOf(v.Now())+core.BookingKept, core.MaxDate)
		}
		given.Terms, drafts = "", append(drafts, draft)
	}
	return drafts, nil
}

// mayPhoneAbout allows either side of a booking or pairing. It also allows the leads of a guest who has since changed
// trust, because they pass on news to her. A call to a guest can also be recorded against the guest.
func mayPhoneAbout(v command.View, agreement core.ID) error {
	leads := func(guest core.ID) bool { _, err := guests.ArrivalToChange(v, guest); return err == nil }
	if _, err := guests.ArrivalToChange(v, agreement); core.CodeOf(err) != core.NotFound {
		return err
	}
	if _, b, err := BookingOf(v, agreement); core.CodeOf(err) != core.NotFound {
		if err == nil && !slices.ContainsFunc(b.Guests(), leads) {
			_, _, err = OnSide(v, agreement, core.SideNone)
		}
		return err
	}
	_, p, err := volunteers.PairingOf(v, agreement)
	if err == nil && !leads(p.Facts.Arrival) {
		_, _, err = volunteers.PartyTo(v, agreement)
	}
	return err
}

// FieldTerms is the text of a [core.NoticeGiven], with the terms as the teller's computer had them. Package notice writes and reads it.
const FieldTerms core.Field = 239
