package notice

import (
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

const notReceived = "Their computer has not confirmed that it has received this."

// delivery is how far news has got towards their computer. A question is chased until it is answered, wherever it is.
func (n *Notice) delivery() computer.Delivery {
	knows := n.isTold() || n.Key.Kind == kindCancelled && n.ByThem
	if knows || n.NeedsAnswer() {
		return computer.DeliveryAssumed
	}
	return n.Delivery[n.arose]
}

// isReceived reports whether it has reached their computer, and in no other way.
func (n *Notice) isReceived() bool {
	return !n.isTold() && n.Delivery[n.arose] == computer.DeliveryHeld
}

// isOverdue reports whether neither their computer nor an email can be relied on any longer.
func (n *Notice) isOverdue(now core.Instant) bool {
	emailComing := n.State == Waiting && now < n.arose+patience
	return !emailComing && n.delivery().IsOverdue(n.arose, n.Due, now)
}

func (n *Notice) reasonNotReceived() string {
	switch n.delivery() {
	case computer.DeliveryNeedsFile:
		return notReceived + " Phone them, or send them a transfer file and import one back."
	case computer.DeliveryNeedsUpgrade:
		return notReceived + " Phone them, and ask them to install the latest version of Settle."
	}
	return notReceived
}

// holdsUpTravel reports whether someone who uses Settle may not know that the guest is coming, or when.
func (n *Notice) holdsUpTravel(now core.Instant) bool {
	needed := n.Key.Kind == kindConfirmed || n.Key.Kind == kindMoved || n.Key.Kind == kindGuests
	return needed && n.delivery().IsMissing(n.arose, n.Due, now)
}

// IsAwaited reports whether the notice is a question whose answer is not late yet.
func (n *Notice) IsAwaited(now core.Instant) bool {
	return n.NeedsAnswer() && now < n.chaseFrom()
}

// chaseFrom returns when an unanswered question needs a call, however it was asked.
func (n *Notice) chaseFrom() core.Instant {
	wait := (n.Due - n.arose) * 2 / 3
	if starts := n.starts(); !starts.IsZero() && starts < n.arose+soon { // days off make the deadline later, but not the landing
		wait = min(wait, 2*day)
	}
	return n.arose + wait
}

// leftUntil returns until when someone can answer on their own computer without being phoned. It may be zero.
func (n *Notice) leftUntil() core.Instant {
	answersInSettle := n.NeedsAnswer() && n.UsesSettle && !n.Contact.LeadsAnswer
	if !answersInSettle || !canBeRead(n.Delivery[n.arose]) {
		return 0
	}
	until := min(computer.WorkingDayAfter(n.arose), n.chaseFrom())
	if starts := n.starts(); !starts.IsZero() {
		until = min(until, starts-soon)
	}
	if first := n.change.Dates.From; !first.IsZero() {
		until = min(until, core.InstantOf(first.Time())-soon)
	}
	return until
}

// canBeRead reports whether a change is on their computer, or in the shared folder that it reads.
func canBeRead(progress computer.Delivery) bool {
	return progress == computer.DeliveryHeld || progress == computer.DeliveryInFolder
}
