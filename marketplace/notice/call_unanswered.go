package notice

import (
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// Try is a phone call that nobody answered. It tells nobody anything, so it changes no notice's state.
type Try struct {
	ID  core.ID
	Key core.NoticeKey
	At  core.Instant
}

// countTries gives each current notice the calls about any of them, because one call covers them all.
func (a *Agreement) countTries(current []Notice) {
	for _, try := range a.Unanswered {
		if !slices.ContainsFunc(current, func(n Notice) bool { return n.Key == try.Key }) {
			continue
		}
		for i := range current {
			n := &current[i]
			n.Tries.Count++
			n.Tries.Last = try.At
			n.lastTry = try
		}
	}
}

// NoAnswer returns the command that records an unanswered call.
func (n *Notice) NoAnswer() bookings.RecordUnanswered {
	return bookings.RecordUnanswered{Key: n.Key}
}

// UndoNoAnswer returns the command that undoes the latest unanswered call. Use it only if Tries counts one.
func (n *Notice) UndoNoAnswer() bookings.RecordUnanswered {
	return bookings.RecordUnanswered{Key: n.lastTry.Key, Undoes: n.lastTry.ID}
}
