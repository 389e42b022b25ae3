package notice

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// The news of a proposed change that has closed.
const (
	kindChangeMade = "change_made"
	kindChangeOff  = "change_off"
)

// ending returns the notice that a plan or request is off, if they need one.
func (a *Agreement) ending(now core.Instant) (n Notice, needed bool) {
	n = Notice{arose: a.Since, Key: core.NoticeKey{Kind: kindWithdrawn}}
	if a.Stage == Cancelled {
		n.Key = core.NoticeKey{Kind: kindCancelled, Cause: a.lastRestored()}
	}
	isPast := a.isPast(now)
	if !isPast {
		n.Due = a.starts()
	}

	isRecent := a.Delivery[a.Since].IsAwaited() || a.Since > now-NewsDays*day
	n.beforeUpgrade = a.Since < a.Upgraded && a.wasSilentBeforeUpgrade(isPast, isRecent)
	isFresh := isRecent && !n.beforeUpgrade
	mayBeUnread := a.Own && a.Stage == Cancelled && !a.ByThem && !n.Due.IsZero() // so Home keeps it until the day
	isNews := isFresh || mayBeUnread || a.stillExpects(n.Key.Cause)

	roomIsKept := a.Dates.To > now.Date() && !a.GuestCame
	stillMatters := !isPast || roomIsKept
	return n, a.knewOfPlan() && isNews && stillMatters && !a.OfTrust
}

// knewOfPlan reports whether they had heard of the plan or request that is now off.
func (a *Agreement) knewOfPlan() bool {
	if a.wasTold() {
		return true
	}
	if a.Stage == Cancelled {
		return !a.ImportUndone
	}
	missedOnHome := a.Own && a.Cause == CauseExpired && !a.Room.IsZero() // they may still want to host
	stillShowsOnTheirComputer := a.Delivery[a.AskedAt] == computer.DeliveryHeld && a.Delivery[a.Since].IsAwaited()
	return missedOnHome || stillShowsOnTheirComputer
}

// wasSilentBeforeUpgrade reports whether earlier versions said nothing of such an ending. An upgrade sends no emails about it.
func (a *Agreement) wasSilentBeforeUpgrade(isPast, isRecent bool) bool {
	nobodyChoseIt := a.Cause != 0
	isLateRequest := a.Stage == Withdrawn && a.Room.IsZero() && a.Deadline < a.Upgraded
	isOldAndUntold := !isRecent && !a.wasTold()
	return nobodyChoseIt || isPast || isLateRequest || isOldAndUntold
}

// stillExpects reports whether someone without Settle agreed to a plan, and has not heard that it is off.
func (a *Agreement) stillExpects(cause int64) bool {
	knows := false
	for _, g := range a.Given {
		if g.Key.Kind == kindCancelled && g.Key.Cause == cause {
			knows = g.Outcome != core.NoticeRefused
		}
	}
	return a.Stage == Cancelled && !a.UsesSettle && !a.ByThem && !a.starts().IsZero() && !knows
}

// heardCancelled returns when they were last told that a plan was off, if it is now on.
func (a *Agreement) heardCancelled() core.Instant {
	last := a.HeardCancelled
	for _, g := range a.Given {
		if g.Key.Kind == kindCancelled && g.Outcome != core.NoticeRefused && g.At >= a.Upgraded {
			last = max(last, g.At)
		}
	}
	return last
}

// thinksCancelled reports whether news of an undone ending came after the first confirmation.
func (a *Agreement) thinksCancelled() bool {
	heard := a.heardCancelled()
	confirmedSince := func(g Given) bool { return g.Key.Kind == kindConfirmed && g.Key.Cause == 0 && g.At > heard }
	return a.goesAhead() && !heard.IsZero() && !slices.ContainsFunc(a.Given, confirmedSince)
}

// lastRestored tells a second cancellation from one that they were told had been undone.
func (a *Agreement) lastRestored() (cause int64) {
	for _, g := range a.Given {
		undone := func(x Given) bool { return x.Key.Kind == kindCancelled && int64(x.At) == g.Key.Cause }
		if g.Key.Kind == kindConfirmed && slices.ContainsFunc(a.Given, undone) {
			cause = g.Key.Cause
		}
	}
	return cause
}

// closedChange returns the notice of the last change that the host knew of, unless she closed it or has a newer question.
func (a *Agreement) closedChange(now core.Instant) (n Notice, needed bool) {
	refused := false // that ends earlier questions too, but does not tell her that an earlier change was made
	for _, c := range slices.Backward(a.Closed) {
		refusal := bookings.HostRefusalKey(a.ID, c.ID)
		refused = refused || c.ByThem || a.wasGiven(refusal.Kind, refusal.Cause)
		knew := c.Agreed || c.Cause == CauseNightsTaken || a.wasGiven(command.TaskAnswerChange, fingerprint(c.ID))
		isNoNews := c.Kind == NewsChangeOff && (refused || !knew)
		if c.ByThem || isNoNews {
			continue
		}
		n = Notice{arose: c.At, closed: c, Key: core.NoticeKey{Kind: kindChangeOff, Cause: fingerprint(c.ID)}}
		if c.Kind == NewsChangeMade {
			n.Key.Kind = kindChangeMade
		}
		isNews := c.Kind != 0 && c.At >= max(now-NewsDays*day, a.Upgraded)
		return n, isNews && !a.OfTrust && len(a.Changes) == 0
	}
	return n, false
}

// receipt confirms a change that the host has accepted. It is only ever emailed by the relay.
func (a *Agreement) receipt(now core.Instant) (n Notice, needed bool) {
	if len(a.Closed) == 0 || len(a.Changes) > 0 || !a.goesAhead() || a.LeftEarly || a.state() != Waiting {
		return n, false
	}
	c := a.Closed[len(a.Closed)-1]
	n = Notice{arose: c.At, closed: c, Key: core.NoticeKey{Kind: kindChangeMade, Cause: fingerprint(c.ID)}}
	return n, n.isReceipt() && c.At >= max(now-NewsDays*day, a.PromisedFrom, a.Node.Since.Instant())
}

func (n *Notice) isReceipt() bool { return n.closed.Silence == TheirOwn && !n.closed.ByThem }

func (a *Agreement) wasGiven(kind core.TaskKind, cause int64) bool {
	return slices.ContainsFunc(a.Given, func(g Given) bool {
		return g.Key.Kind == kind && g.Key.Cause == cause && g.Outcome != core.NoticeRefused
	})
}

const thanksForAgreeing = "Your booking has changed. Thank you for agreeing."

const (
	bookingStands = " The dates and weekly rent stay as they were."
	sorry         = " We are sorry for the trouble, and thank you for offering your room."
	aboutRent     = "We have recorded no rent for this booking. If you have already been paid, or are out of pocket, please tell us."
)

// endingWords returns the words for an ending that nobody chose, an early departure or a closed change. It is zero for other notices.
func (n *Notice) endingWords() wording {
	cancels := n.Key.Kind == kindCancelled
	switch {
	case n.Key.Kind == kindLeft:
		return n.departureWords()
	case n.Key.Kind == kindTerms:
		return n.differenceWords()
	case n.isReceipt():
		return wording{"Your booking has changed", thanksForAgreeing}
	case n.Key.Kind == kindChangeMade:
		return wording{"Your booking has changed", "We have agreed to the change that you asked for."}
	case n.Key.Kind == kindChangeOff && slices.ContainsFunc(n.Closed, func(c ClosedChange) bool { return c.Kind == NewsChangeMade }):
		return wording{"The latest change is not going ahead", n.whyUnchanged() +
			" The dates and weekly rent stay as they were after your earlier change, which we agreed to."}
	case n.Key.Kind == kindChangeOff:
		return wording{"A change is not going ahead", n.whyUnchanged() + bookingStands}
	case n.Key.Kind == kindConfirmed && n.thinksCancelled() && !n.Room.IsZero():
		return wording{"Your booking is going ahead", "Your booking is confirmed. We told you by mistake that this booking was off. We are sorry."}
	case n.isCalledOff() && n.HasAnother && !n.Replaced && !n.Clashed:
		return wording{"One request is not going ahead", "This request will not go ahead. Your other booking for the same guest is not affected."}
	case n.Key.Kind == kindWithdrawn && n.Cause == CauseExpired:
		return wording{"Our request has closed", "We did not record an answer in time, so this request has closed. " +
			"If you have already said yes, or can still help, please tell us."}
	case n.Key.Kind == kindWithdrawn && n.Replaced:
		return wording{"We have replaced a request", "A newer request for the same guest replaces this one. You do not need to answer this one."}
	case cancels && n.Replaced && !n.Room.IsZero() && !n.HasAnother:
		return wording{"We would like to replace a booking", "This booking has been cancelled. " +
			"We have made a new request for the same guest, which is not confirmed yet."}
	case cancels && n.Replaced && !n.Room.IsZero():
		return wording{"We have replaced a booking", "A new booking for the same guest replaces this one. Please use the new dates and rent."}
	case cancels && n.Cause == CauseExpired && !n.Room.IsZero():
		return wording{"Your booking is not going ahead", "We did not confirm this booking in time, so it has been cancelled. " +
			"The guest will not be staying with you."}
	case cancels && n.Cause == CauseNoShow:
		return wording{"Your guest is not coming", "The guest did not arrive, so this booking has ended. You do not need to keep the room free."}
	}
	return wording{}
}

func (n *Notice) whyUnchanged() string {
	switch {
	case n.closed.Cause == CauseNightsTaken:
		return "We could not change the dates, because some of the nights were already taken."
	case n.closed.Agreed:
		return "We are sorry, but we have not agreed to the change that you asked for."
	case n.closed.Cause == CauseExpired:
		return "We did not record an answer in time, so the change that we proposed has expired."
	}
	return "The change that we proposed is not going ahead, so you do not need to answer."
}

// losesRent reports whether the notice tells a host that nobody is coming.
func (n *Notice) losesRent() bool {
	mayHaveGuest := n.Replaced || n.ImportUndone || n.Clashed || n.GuestCame || n.HasAnother
	return n.Key.Kind == kindCancelled && !n.Room.IsZero() && !mayHaveGuest
}

// depositBack is for news that the guest has gone or is not coming, unless they have another booking with this host.
func (n *Notice) depositBack() []string {
	isOff := n.Key.Kind == kindCancelled && !n.Replaced && !n.HasAnother && !n.ImportUndone
	hasDeposit := n.Stay != nil && n.Stay.Deposit != 0
	isOver := isOff || n.saysStayHasEnded()
	if !hasDeposit || !isOver {
		return nil
	}
	return []string{n.Stay.DepositBack(payment.ToHost)}
}

func (n *Notice) thanks() string {
	switch {
	case !n.losesRent():
		return ""
	case n.ByThem:
		return " Thank you for letting us know, and for offering your room."
	}
	return sorry
}

// spokenNews opens what a lead says on the phone. It is empty if the details that follow are the news.
func (n *Notice) spokenNews() string {
	words := n.endingWords().opening
	switch {
	case n.StillGo() != nil:
		words = "The flight now lands on " + n.newFlight() + ". Can you still meet them?"
	case n.Key.Kind == kindMoved && len(n.landings()) > 1:
		words = "Your guests now land on " + n.landing() + "."
	case n.Key.Kind == kindMoved:
		words = "The time of arrival is now " + n.landing() + "."
	case n.Key.Kind == kindCancelled, n.Key.Kind == kindWithdrawn, n.Key.Kind == kindGuests:
		words = n.wording().opening
	}
	if n.earlier != nil {
		words = n.earlier.spokenNews() + " " + words
	}
	return strings.TrimSpace(words)
}
