package pack

import (
	"regexp"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms/giveaway"
)

// webAddress is fine in a listing, but a guest cannot be sent one that nobody has checked.
var webAddress = regexp.MustCompile(`(?i:\bhttps?://|\bwww\.)\S+`)

// withoutContacts removes what a host may have typed into a listing that would lead a reader to them or their home. A
// lead's computer seldom has the address before the booking is confirmed, so it also goes by what such details look like.
func (s *stay) withoutContacts(text string) string {
	listed := giveaway.Known{Address: s.room.Address, DoorNotes: s.room.DoorNotes}
	text, _ = giveaway.Hide(text, true, listed, giveaway.Known{Address: s.Address, DoorNotes: s.DoorNotes})
	text = written.DialableNumber.ReplaceAllLiteralString(webAddress.ReplaceAllLiteralString(text, guests.RemovedMark), guests.RemovedMark)
	given, family := written.Person(s.HostName)
	if given == "" || family == "" {
		return text
	}
	text = strings.ReplaceAll(text, s.HostName, firstName(s.HostName, ""))
	familyName := regexp.MustCompile(`(^|\PL)` + regexp.QuoteMeta(strings.ToValidUTF8(family, "")) + `(\PL|$)`)
	return familyName.ReplaceAllString(text, "${1}"+guests.RemovedMark+"${2}")
}
