package pack

import (
	"regexp"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/rooms"
)

// webAddress is fine in a listing, but a guest cannot be sent one that nobody has checked.
var webAddress = regexp.MustCompile(`(?i:\bhttps?://|\bwww\.)\S+`)

// texts returns the listing's words that a guest reads, apart from its title and captions.
func (s *stay) texts() []*string {
	return []*string{&s.room.Description, &s.room.Rules, &s.room.Household.Pets, &s.room.Household.Residents}
}

// makeReadable leaves no sign of anything that has been removed from the listing.
func (s *stay) makeReadable() {
	title := giveaway.ReadableTitle(s.room.Title, s.room.Facts)
	s.RoomTitle = rooms.RoomName(title, firstName(s.HostName, "")) // a guest is not given the surname
	for _, text := range s.texts() {
		*text = giveaway.Readable(*text)
	}
}

// hideContacts is for a guest who may not take the room.
func (s *stay) hideContacts() {
	for _, text := range append(s.texts(), &s.room.Title) {
		*text = s.withoutContacts(*text)
	}
	s.makeReadable()
}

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
	initial := string([]rune(family)[:1]) // so that "Mr Ellis also lives here" keeps its meaning
	return familyName.ReplaceAllString(text, "${1}"+initial+"${2}")
}
