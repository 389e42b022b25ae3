package notice

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// news collects what one host or volunteer has to be told about an agreement, at one time.
type news struct {
	*Agreement
	now     core.Instant
	notices []Notice
}

// currentNotices returns all that is still true and still useful to tell them.
func (a *Agreement) currentNotices(now core.Instant) []Notice {
	due := news{Agreement: a, now: now}
	due.addNewContactDetails()
	due.addStage()
	due.addIntroduction()
	due.addMovedLanding()
	due.addWhoIsStaying()
	due.addMoney()
	due.addChanges()

	a.countTries(due.notices)
	return due.notices
}

func (d *news) addNewContactDetails() {
	if d.hasLeadNews() {
		d.addWhileFresh(kindLead, fingerprint(d.Lead), d.LeadChanged)
	}
	if d.hasOldLeadNumber() {
		d.addWhileFresh(kindLeadNumber, int64(d.LeadNumberAt), d.LeadNumberAt)
	}
	if d.isNewDetail(d.NameAt) {
		d.addWhileFresh(kindName, int64(d.NameAt), d.NameAt)
	}
	if d.isNewDetail(d.NumberAt) {
		d.addWhileFresh(kindNumber, int64(d.NumberAt), d.NumberAt)
	}
}

// addStage adds the request itself, or the news that it is confirmed or off.
func (d *news) addStage() {
	request := Notice{arose: d.Since, Due: d.AnswerBy}
	switch {
	case d.Stage == Asked && d.Room.IsZero():
		d.add(command.TaskAnswerPairing, 0, request)
	case d.Stage == Asked:
		d.add(command.TaskAnswerRequest, 0, request)
	case d.thinksCancelled():
		d.addWhileFresh(kindConfirmed, int64(d.heardCancelled()), d.heardCancelled())
	case d.isConfirmed():
		d.addWhileFresh(kindConfirmed, 0, d.Since)
	case d.Stage == Cancelled, d.Stage == Withdrawn:
		d.addIfNeeded(d.ending(d.now))
	}
}

func (d *news) addIntroduction() {
	if d.needsIntroduction(d.now) {
		d.add(kindIntroduction, fingerprint(d.Introduction.Version), Notice{arose: d.Introduction.Since, Due: d.starts()})
	}
}

// addMovedLanding tells someone who has agreed, and whom the landing affects. who_landings.go says whom it affects.
func (d *news) addMovedLanding() {
	hasAgreed := d.Stage == Accepted || d.Stage == Confirmed
	if !hasAgreed || d.Lands.IsZero() || d.Moved.IsZero() {
		return
	}

	cause := fingerprint(int64(d.Moved), int64(d.Lands), d.Airport)
	if d.Crossed { // they may have heard the new landing first, and then the old one
		cause = fingerprint(cause)
	}
	d.addWhileFresh(kindMoved, cause, d.Moved)
}

// addWhoIsStaying adds an early departure, and a change in who shares the booking.
func (d *news) addWhoIsStaying() {
	if !d.Departure.On.IsZero() {
		left := d.departure()
		d.add(kindLeft, left.Key.Cause, left)
	}
	if d.hasGuestNews(d.now) {
		n := Notice{arose: d.GuestsAt}
		if d.Stage != Over { // else the stay has begun
			n.Due = d.starts()
		}
		d.add(kindGuests, fingerprint(int64(d.GuestsAt), d.People), n)
	}
}

// addMoney adds a new payer, and a correction of the nights slept.
func (d *news) addMoney() {
	if d.OfTrust {
		return
	}
	if !d.PayerAt.IsZero() {
		d.add(kindPayer, int64(d.PayerAt), Notice{arose: d.PayerAt})
	}
	if !d.CorrectedAt.IsZero() {
		d.add(kindCorrected, int64(d.CorrectedAt), Notice{arose: d.CorrectedAt})
	}
}

// addChanges comes last, because a difference in the terms is only news if no other notice gives it.
func (d *news) addChanges() {
	d.addIfNeeded(d.closedChange(d.now))
	d.addIfNeeded(d.difference(d.notices, d.now))
	d.addIfNeeded(d.receipt(d.now))
	for _, c := range d.Changes {
		d.add(command.TaskAnswerChange, fingerprint(c.ID), Notice{arose: c.Asked, Due: c.Deadline, change: c})
	}
}

// addWhileFresh adds news that goes stale: after [NewsDays], or once the day has passed with nobody staying.
func (d *news) addWhileFresh(kind core.TaskKind, cause int64, at core.Instant) {
	hasNightsLeft := d.Dates.To > d.now.Date()
	undoesCancellation := kind == kindConfirmed && hasNightsLeft && d.thinksCancelled()
	isFresh := at > d.now-NewsDays*day || undoesCancellation || d.cannotFindOut(kind, at)
	if d.OfTrust || !isFresh {
		return
	}

	mayBeStaying := d.Stage == Confirmed && d.isPast(d.now) && hasNightsLeft // nobody has recorded the arrival
	isFirstConfirmation := kind == kindConfirmed && d.Unconfirmed
	isNewDetail := newDetails[kind] != "" && at >= d.Upgraded
	mattersDuringStay := undoesCancellation || isFirstConfirmation || isNewDetail
	switch {
	case d.Staying, mayBeStaying && mattersDuringStay:
		d.add(kind, cause, Notice{arose: at})
	case !d.isPast(d.now):
		d.add(kind, cause, Notice{arose: at, Due: d.starts()})
	}
}

// cannotFindOut reports whether they have no other way to learn of some news, however old it is.
func (d *news) cannotFindOut(kind core.TaskKind, at core.Instant) bool {
	if d.Delivery[at].IsAwaited() {
		return true
	}
	return kind == kindMoved && (d.Crossed || d.needsIntroduction(d.now))
}

func (d *news) addIfNeeded(n Notice, needed bool) {
	if needed {
		d.add(n.Key.Kind, n.Key.Cause, n)
	}
}

// add works out whether a notice has been given and whether a lead must phone, and adds it with any reminder.
func (d *news) add(kind core.TaskKind, cause int64, n Notice) {
	if cause >= 0 && d.changesNothing(kind, cause) {
		return
	}

	n.Agreement = d.Agreement
	n.Key = core.NoticeKey{Person: d.Person, Kind: kind, About: d.ID, Cause: cause}
	n.Current = true
	n.At = n.arose
	n.State = n.stateUntold()
	n.applyGiven()
	if n.LeftEarly {
		n.Call = n.reasonAfterDeparture(d.now)
	} else {
		n.Call = n.reasonToCall(d.now)
	}

	d.notices = append(d.notices, n)
	d.notices = append(d.notices, n.reminder(d.now)...)
}

// isNewDetail leaves out someone who gets a new number or name when they are first told who is coming. That call records the
// one that it gave, so a call from a computer that had an older one leaves this notice open.
func (a *Agreement) isNewDetail(changed core.Instant) bool {
	if changed.IsZero() {
		return false
	}

	noIntroduction := a.Introduction.Version == "" || a.isPast(changed) // none follows once the stay should have begun
	changedSinceAgreed := changed > a.Since && (a.Room.IsZero() || noIntroduction)
	mayHaveGivenOldDetail := func(g Given) bool {
		cameFirst := g.At <= changed
		switch g.Key.Kind {
		case kindConfirmed: // the call that undoes a cancellation gives the details too
			return g.Key.Cause != 0 && cameFirst
		case kindIntroduction:
			return cameFirst || g.Outcome == core.NoticePhoned
		}
		return false
	}
	return changedSinceAgreed || slices.ContainsFunc(a.Given, mayHaveGivenOldDetail)
}
