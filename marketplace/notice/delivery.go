package notice

import (
	"settle.example/settle/internal/delivery"
	"settle.example/settle/marketplace"
)

const notReceived = "Their computer has not confirmed that it has received this."

// delivery is how far news has got towards their computer. A question is chased until it is answered, wherever it is.
func (n *Notice) delivery() delivery.Progress {
	knows := n.isTold() || n.Key.Kind == kindCancelled && n.ByThem
	if knows || n.NeedsAnswer() {
		return delivery.Assumed
	}
	return n.Delivery[n.arose]
}

// isReceived reports whether it has reached their computer, and in no other way.
func (n *Notice) isReceived() bool { return !n.isTold() && n.Delivery[n.arose] == delivery.Held }

// isOverdue reports whether neither their computer nor an email can be relied on any longer.
func (n *Notice) isOverdue(now marketplace.Instant) bool {
	emailComing := n.State == Waiting && now < n.arose+patience
	return !emailComing && n.delivery().IsOverdue(n.arose, n.Due, now)
}

func (n *Notice) reasonNotReceived() string {
	if n.delivery() == delivery.NeedsFile {
		return notReceived + " Phone them, or send them a transfer file and import one back."
	}
	return notReceived
}

// holdsUpTravel reports whether someone who uses Settle may not know that the guest is coming, or when.
func (n *Notice) holdsUpTravel(now marketplace.Instant) bool {
	needed := n.Key.Kind == kindConfirmed || n.Key.Kind == kindMoved || n.Key.Kind == kindGuests
	return needed && n.delivery().IsMissing(n.arose, n.Due, now)
}
