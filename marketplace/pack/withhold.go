package pack

import (
	"regexp"
	"strings"

	"settle.example/settle/marketplace/written"
)

const removed = "[removed]"

// contactDetail finds email and web addresses, whole postcodes, coordinates, and a house number with its street.
var contactDetail = regexp.MustCompile(`\S+@\S+\.\w+|(?i:\bhttps?://|\bwww\.)\S+|` +
	`(?i:\b[a-z]{1,2}\d[a-z\d]? ?\d[abd-hjlnp-uw-z]{2}\b)|\b\d{2}\.\d{3,}, ?-?\d\.\d{3,}|` +
	`\b\d+[A-Za-z]?,? (?:\p{Lu}[\p{L}'’.-]* ){1,3}(?i:road|rd|street|st|avenue|ave|lane|close|drive|way|crescent|gardens|` +
	`grove|place|terrace|court|row|hill|square|mews|walk|rise|green|park)\b`)

// entryCode finds the digits in "door code 4821" or "the key safe is C1234X".
var entryCode = regexp.MustCompile(`(?i)(\b(?:(?:pass)?code|pin|combination|key ?(?:safe|box|pad)|lock ?box)\b[^.\d\n£]{0,24}?)\b[a-z]?\d(?:[ -]?\d){2,}[a-z]?\b`)

// withoutContacts removes what a host may have typed into a listing that would lead a reader to them or their home. A
// lead's computer seldom has the address before the booking is confirmed, so it also goes by what such details look like.
func (s *stay) withoutContacts(text string) string {
	for _, known := range []string{s.room.DoorNotes, s.DoorNotes, firstLine(s.room.Address), firstLine(s.Address)} {
		if known = strings.TrimSpace(known); known != "" {
			text = regexp.MustCompile(`(?i)`+regexp.QuoteMeta(strings.ToValidUTF8(known, ""))).ReplaceAllLiteralString(text, removed)
		}
	}
	text = phoneNumber.ReplaceAllLiteralString(contactDetail.ReplaceAllLiteralString(text, removed), removed)
	text = entryCode.ReplaceAllString(text, "${1}"+removed)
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
