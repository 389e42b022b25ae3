package giveaway

import (
	"regexp"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/guests"
)

var (
	flatBefore    = regexp.MustCompile(`(?i)\b(` + flats + `) ((\w?\d+\w?|\w)\b.*)?$`)
	nearby        = regexp.MustCompile(`(?i)\b(near|opposite|behind|by|to|from|off) $`)
	flatAfterDash = regexp.MustCompile(`(?i) [-–—] ((` + flats + `) (\w?\d+\w?|\w)\b)`)
	remark        = regexp.MustCompile(` [-–—] .*`)
	addressNumber = regexp.MustCompile(`(?i)\b((` + flats + `) \w+|[a-z]{1,2}\d[a-z\d]?( ?\d[a-z]{2})?)\b`)
)

// AddressIn returns a title from where its street address starts, or "" if it has none.
func AddressIn(title string) string {
	title = strings.Join(strings.Fields(title), " ")
	_, details := Hide(title, true)
	for _, detail := range details {
		before, after, _ := strings.Cut(title, detail)
		if !isDigit(detail[0]) || !namesRoad(detail) || nearby.MatchString(before) {
			continue
		}
		if end := strings.IndexAny(after, "()"); end >= 0 && strings.Contains(before, "(") {
			after = after[:end]
		}
		return flatBefore.FindString(before) + detail + restOfAddress(after)
	}
	return ""
}

// restOfAddress stops at a remark, or at any number that is not a flat's or in a postcode, because that may open the door.
func restOfAddress(text string) string {
	text = flatAfterDash.ReplaceAllString(text, ", $1")
	text = remark.ReplaceAllString(text, "")
	parts := strings.Split(text, ",")
	for i, part := range parts {
		if strings.ContainsAny(addressNumber.ReplaceAllString(part, ""), "0123456789") {
			return strings.Join(parts[:i], ",")
		}
	}
	return text
}

// IsLeftOf reports whether removing details from a title could have left the stored one.
func IsLeftOf(stored, title string) bool {
	start, _, wasCut := strings.Cut(stored, guests.RemovedMark)
	if !wasCut {
		return false
	}
	whole, _ := Hide(title, true)
	end, _ := Hide(strings.TrimPrefix(title, start), true) // 0.8.0 also cut "Room 1, Mill Lane"
	return written.Fold(whole) == written.Fold(stored) || strings.HasPrefix(title, start) && start+end == stored
}
