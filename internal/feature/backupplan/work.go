package backupplan

import "settle.example/settle/marketplace"

// Overdue reports whether work has waited too long for a copy.
func Overdue(saved, now marketplace.Instant) bool {
	const week = 7 * 24 * 60 * 60
	return now >= saved+week
}

// IsWork reports whether a fact is worth a reminder to copy it. A letter never is, because it may be a concern; an
// ordinary message has a second entry. Nor is reading, exporting, or what Settle can write with nobody there.
func IsWork(fact marketplace.Fact) bool {
	switch fact.(type) {
	case *marketplace.LetterWritten, *marketplace.PartsErased, *marketplace.RingMade,
		*marketplace.DetailsSaved, *marketplace.AccessRead, *marketplace.MessageRead:
		return false
	}
	return true
}
