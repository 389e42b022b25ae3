package marketplace

import (
	"cmp"
	"slices"
)

// A host or volunteer can choose to answer every request themselves. The folds cannot enforce that, because older
// computers must agree about who has a bed. So commands refuse a lead's answer, and the host's computers withhold the
// address from a booking that a lead accepted all the same.

// keepsAnswers reports whether the member has said themselves that their leads must not answer for them.
func (d ContactDetails) keepsAnswers() bool { return d.OwnChoice && !d.LeadsAnswer }

// AnswersInPerson reports whether only the member may accept or decline their requests. While they have no computer
// their leads may too, or nobody could.
func AnswersInPerson(v View, person ID) (bool, error) {
	if !v.System().Reachable(person) {
		return false, nil
	}
	d, err := ContactChoicesOf(v, person)
	return d.keepsAnswers(), err
}

// barredFromAnswering reports whether the person's choice stops the actor from answering for them.
func barredFromAnswering(v View, person ID) (bool, error) {
	if person == v.Actor().Person {
		return false, nil
	}
	return AnswersInPerson(v, person)
}

// refuseAnswerFor refuses an answer on behalf of someone who answers in person.
func refuseAnswerFor(v View, person ID) error {
	if barred, err := barredFromAnswering(v, person); err != nil || !barred {
		return err
	}
	text, err := v.Text(v.System().Persons[person].Name)
	if err != nil {
		return err
	}
	return Errorf(NotAllowed, "%s has chosen to answer requests themselves, so you cannot answer for them. "+
		"Ask them to answer in Settle.", cmp.Or(text[FieldName], "This person"))
}

// agreedByHost reports whether the host accepted the booking in person or by their own rules, or has since sent the
// address.
func (r *Room) agreedByHost(sys *System, b *Booking) bool {
	sender := sys.Devices[b.WayIn.Device]
	return b.RecordedBy == r.Facts.Host || b.ConsentBy == r.Facts.Host || sender != nil && sender.Person == r.Facts.Host
}

// withholdsAddress reports whether the host answers in person and has not agreed to the booking. Losing a computer
// does not end that.
func (r *Room) withholdsAddress(v View, b *Booking) (bool, error) {
	if r.Facts.Host.IsZero() || r.agreedByHost(v.System(), b) {
		return false, nil
	}
	d, err := ContactChoicesOf(v, r.Facts.Host)
	return d.keepsAnswers(), err
}

// AwaitsOwnAnswer reports whether someone else accepted the booking for a host who answers in person. That happens on
// an older version, on a computer that had not heard of the choice, or while the host had no computer. The nights are
// held, and the host either accepts too or cancels.
func (r *Room) AwaitsOwnAnswer(v View, b *Booking) (bool, error) {
	now := InstantOf(v.Now())
	if b.AcceptedAt.IsZero() || !b.promised() || !b.StateAt(now).Open() || b.Dates.To <= now.Date() {
		return false, nil
	}
	return r.withholdsAddress(v, b)
}

// acceptInPerson records the host's own agreement to a booking that a lead accepted, and sends the address.
func (r *Room) acceptInPerson(v View, b *Booking) ([]Draft, error) {
	moved, _, err := r.addressDue(v, b)
	if err != nil {
		return nil, err
	}
	d, err := r.wayInDraft(v, b, moved)
	return []Draft{d}, err
}

// AllowedActions is [Room.ActionsFor] for the view's actor, taking into account whether the host answers in person.
func (r *Room) AllowedActions(v View, b *Booking) ([]BookingAction, error) {
	sys, actor, now := v.System(), v.Actor(), InstantOf(v.Now())
	can := r.ActionsFor(sys, b, actor, now)
	if r.Facts.Host == actor.Person {
		awaited, err := r.AwaitsOwnAnswer(v, b)
		if awaited {
			can = slices.Insert(can, 0, ActAccept)
		}
		return can, err
	}
	if barred, err := barredFromAnswering(v, r.Facts.Host); err != nil || !barred {
		return can, err
	}
	var forGuest []BookingAction
	if _, guest := r.Sides(sys, b, actor, now.Date()); guest {
		forGuest = b.Actions(now, SideGuest)
	}
	answers := []BookingAction{ActAccept, ActDecline, ActPropose, ActAgree, ActRefuse}
	return slices.DeleteFunc(can, func(a BookingAction) bool {
		return slices.Contains(answers, a) && !slices.Contains(forGuest, a)
	}), nil
}

// MayAnswer reports whether the view's actor may accept or decline requests for the offer.
func (o *Offer) MayAnswer(v View) (bool, error) {
	if !o.MayChange(v.System(), v.Actor(), DateOf(v.Now())) {
		return false, nil
	}
	barred, err := barredFromAnswering(v, o.Facts.Volunteer)
	return !barred, err
}
