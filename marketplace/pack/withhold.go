package pack

import (
	"regexp"
	"strings"

	"settle.example/settle/internal/feature/giveaway"
	"settle.example/settle/marketplace/written"
)

const removed = giveaway.Removed

// webAddress is fine in a listing, but a guest cannot be sent one that nobody has checked.
var webAddress = regexp.MustCompile(`(?i:\bhttps?://|\bwww\.)\S+`)

// withoutContacts removes what a host may have typed into a listing that would lead a reader to them or their home. A
// lead's computer seldom has the address before the booking is confirmed, so it also goes by what such details look like.
func (s *stay) withoutContacts(text string) string {
	for _, known := range []string{s.room.DoorNotes, s.DoorNotes, firstLine(s.room.Address), firstLine(s.Address)} {
		if known = strings.TrimSpace(known); known != "" {
			text = regexp.MustCompile(`(?i)`+regexp.QuoteMeta(strings.ToValidUTF8(known, ""))).ReplaceAllLiteralString(text, removed)
		}
	}
	text = phoneNumber.ReplaceAllLiteralString(webAddress.ReplaceAllLiteralString(text, removed), removed)
	text, _ = giveaway.Hide(text, true)
	given, family := written.Person(s.HostName)
	if given == "" || family == "" {
		return text
	}
	text = strings.ReplaceAll(text, s.HostName, firstName(s.HostName, ""))
	familyName := regexp.MustCompile(`(^|\PL)` + regexp.QuoteMeta(strings.ToValidUTF8(family, "")) + `(\PL|$)`)
	return familyName.ReplaceAllString(text, "${1}"+removed+"${2}")
}

// firstLine returns the house and street of an address, or "" for a number alone, which would match too much.
func firstLine(address string) string {
	line, _, _ := strings.Cut(strings.ReplaceAll(address, "\n", ","), ",")
	if !strings.Contains(strings.TrimSpace(line), " ") {
		return ""
	}
	return line
}
