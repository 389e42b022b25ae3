package computer

import "settle.example/settle/marketplace/core"

// Overdue reports whether work has waited too long for a copy.
func Overdue(saved, now core.Instant) bool {
	const week = 7 * 24 * 60 * 60
	return now >= saved+week
}

// IsWork reports whether a fact is worth a reminder to copy it. A letter never is, because it may be a concern; an
// ordinary message has a second entry. Nor is reading, exporting, or what Settle can write with nobody there.
func IsWork(fact core.Fact) bool {
	switch fact.(type) {
	case *core.LetterWritten, *core.PartsErased, *core.RingMade,
		*core.DetailsSaved, *core.AccessRead, *core.MessageRead:
		return false
	}
	return true
}
