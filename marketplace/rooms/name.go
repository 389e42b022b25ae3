package rooms

import (
	"regexp"
	"strings"

	"settle.example/settle/marketplace/core"
)

// RoomName tells rooms with a generated title apart by their host: "Nora Field’s room, GU2". It is for showing, never
// for storing, so that a name can be corrected or erased in one place. A title that someone wrote is unchanged.
func RoomName(title, host string) string {
	if host == "" || !generatedTitle.MatchString(title) {
		return title
	}
	return host + "’s " + strings.ToLower(title[:1]) + title[1:]
}

// generatedTitle matches the titles that imports and offers have stored for rooms in homes.
var generatedTitle = regexp.MustCompile(`^(Room( \S+| [A-Za-z] \d\S*)?( with its own bathroom)?, [A-Z]+\d\w?$|Spare room in \p{Lu})`)

// OwnBathroom is the only claim that a generated title makes about a room in a home.
const OwnBathroom = " with its own bathroom"

// retitled drops that claim when it stops being true. A title that someone wrote is unchanged.
func retitled(title string, was, is core.Bathroom) string {
	if was != core.BathroomPrivate || is == was || !generatedTitle.MatchString(title) {
		return title
	}
	return strings.Replace(title, OwnBathroom+",", ",", 1)
}

// RoomWithOutcode adds the first part of the postcode to a room's name, unless the name ends with it.
func RoomWithOutcode(name, outcode string) string {
	if outcode == "" || strings.HasSuffix(name, " "+outcode) {
		return name
	}
	return name + ", " + outcode
}

// GeneratedTitle returns a title for a room that has none. number may be empty.
func GeneratedTitle(f *core.RoomFacts, number string) string {
	if number != "" {
		number = " " + number
	}
	what := "Room" + number
	switch {
	case f.Supply == core.SupplyUniversity:
		what += " in a university residence"
	case f.Supply == core.SupplyTrust:
		what = "Trust-owned room" + number
	case f.Bathroom == core.BathroomPrivate:
		what += OwnBathroom
	}
	if f.Outcode == "" {
		return what
	}
	return what + ", " + f.Outcode
}
