package computer

import (
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// IsCopyOverdue reports whether work has waited too long for a copy.
func IsCopyOverdue(saved, now core.Instant) bool {
	const week = 7 * 24 * 60 * 60
	return now >= saved+week
}

// IsWorthCopying reports whether a fact is worth a reminder to copy it. A letter never is, because it may be a concern; an
// ordinary message has a second entry. Nor is reading, exporting, or what Settle can write with nobody there.
func IsWorthCopying(fact core.Fact) bool {
	switch fact.(type) {
	case *core.LetterWritten, *core.PartsErased, *core.RingMade,
		*core.DetailsSaved, *core.AccessRead, *core.MessageRead:
		return false
	}
	return true
}

// OnlyHere says what no other computer has stored, without a full stop; empty for nothing.
func OnlyHere(changes, photos int) string {
	var what []string
	for _, of := range []struct {
		n    int
		name string
	}{{changes, "change"}, {photos, "photo"}} {
		if of.n > 0 {
			what = append(what, plural.Of(of.n, of.name))
		}
	}
	switch changes + photos {
	case 0:
		return ""
	case 1:
		return what[0] + " is only on this computer"
	}
	return strings.Join(what, " and ") + " are only on this computer"
}

// PhotosOnTheirWay says that the always-on computer has not confirmed some photos.
func PhotosOnTheirWay(photos int) string {
	return "The always-on computer is still waiting for " + plural.Of(photos, "photo")
}
