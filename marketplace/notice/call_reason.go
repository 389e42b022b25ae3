package notice

import (
	"cmp"

	"settle.example/settle/marketplace/core"
)

// nearLanding is how long before a landing an email stops being enough.
const nearLanding = 48 * hour

const shortNotice = "The plans changed at short notice."

// reasonToCall says why a lead must phone. It is empty if there is no need. The first case that applies decides.
func (n *Notice) reasonToCall(now core.Instant) string {
	switch {
	case n.OfTrust, n.isReceipt():
		return ""
	case n.Key.Kind == kindIntroduction:
		return n.reasonToIntroduce(now)
	case n.needsChasing(now):
		return "They have not answered yet."
	case n.State == Telephoned, now < n.leftUntil():
		return ""
	case n.Key.Kind == kindNumber && n.At >= n.Upgraded, // no email has it
		newDetails[n.Key.Kind] != "" && n.State != Mailed: // only a lead's own email has them
		return newDetails[n.Key.Kind]
	case n.Key.Kind == kindConfirmed && n.thinksCancelled() && !n.byLead:
		return "They were told that this booking was cancelled, but it is going ahead."
	case n.missesNote():
		return "The note to the host has not been emailed."
	case n.isAtShortNotice():
		return shortNotice
	case n.isOverdue(now):
		return n.reasonNotReceived()
	case canBeRead(n.delivery()), n.isOnlyCourtesy():
		return ""
	case n.State == Waiting && now >= n.arose+patience:
		return "The email has still not been sent."
	}
	return n.obstacle()
}

// needsChasing reports whether an answer is late, and nobody has phoned since it became so.
func (n *Notice) needsChasing(now core.Instant) bool {
	late := n.chaseFrom()
	phonedTooEarly := n.State == Telephoned && n.At < late
	wasAsked := n.State == Mailed || phonedTooEarly
	return n.NeedsAnswer() && now >= late && wasAsked
}

// upsetsPlans reports whether the news changes what they expect, rather than confirming it.
func (n *Notice) upsetsPlans() bool {
	if n.closed.Agreed || n.closed.Cause == CauseNightsTaken {
		return true
	}
	switch n.Key.Kind {
	case kindMoved, kindCorrected, kindPayer, kindTerms:
		return true
	case kindGuests:
		return n.Stage != Over
	case kindCancelled:
		return !n.ByThem
	}
	return false
}

// isAtShortNotice reports whether plans changed within [nearLanding] of the start, when an email may be read too late.
func (n *Notice) isAtShortNotice() bool {
	if !n.upsetsPlans() || n.Cause == CauseNoShow || n.Due.IsZero() {
		return false
	}
	begins := min(n.Due, cmp.Or(core.LandsFrom(n.Lands), n.Due))
	return n.arose >= begins-nearLanding
}

// isOnlyCourtesy reports whether the news is harmless, and they either know it or can do without it.
func (n *Notice) isOnlyCourtesy() bool {
	if n.NeedsAnswer() || n.upsetsPlans() {
		return false
	}
	wasTheirDoing := n.ByThem && n.Key.Kind != kindLead
	isNeverContacted := n.Person.IsZero() && len(n.Given) == 0 // the host is not a member
	return n.UsesSettle || wasTheirDoing || isNeverContacted
}

// obstacle says why no email will go, if none will.
func (n *Notice) obstacle() string {
	switch {
	case n.State == NoAddress:
		return "No email address is recorded for them."
	case n.State == Refused:
		return "The email was not delivered, or an automatic reply came back."
	case n.State != Off:
		return ""
	case n.LeftEarly:
		return CheckSafeToTell
	case n.HasLeft:
		return "Settle does not email former members."
	case n.Contact.MailOff:
		return "They have asked not to receive emails."
	case n.beforeUpgrade:
		return "This happened before Settle was updated, and they may not have been told."
	case n.Node.Active:
		return "This happened before emails were set up."
	}
	return "Their trust has not set up emails from Settle."
}
