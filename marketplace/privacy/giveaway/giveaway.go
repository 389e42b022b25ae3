// Package giveaway finds addresses, contact details and door codes in a listing's words, which every full computer
// holds unencrypted. It mostly goes by what such details look like, so it never refuses anything.
package giveaway

import (
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// Why is the reason to remove them.
const Why = "Leads at every trust can read a listing, so it should not give an address, contact details or a way to get in."

// CopiesRemain is what [Remove] cannot do.
const CopiesRemain = "Earlier text stays on other computers, so any code or password in it should be changed."

// Check returns the words without such details, and sentences that name each one. They are empty if there is none.
func Check(w rooms.RoomWords, supply core.Supply, known ...Known) (safe rooms.RoomWords, found string) {
	var sentences []string
	check := func(text *string, start string) {
		rest, details := Hide(*text, supply == core.SupplyHome, known...)
		for i := range details {
			details[i] = "“" + details[i] + "”"
		}
		if details != nil {
			*text, sentences = rest, append(sentences, start+" "+plural.And(details)+".")
		}
	}
	check(&w.Title, "The title includes")
	check(&w.Description, "The description includes")
	check(&w.HouseRules, "The house rules include")
	for _, note := range []*string{&w.Pets, &w.Residents, &w.Availability} {
		check(note, "The household details include")
	}
	return w, strings.Join(sentences, " ")
}

// CheckRoom is [Check] for a saved listing.
func CheckRoom(v command.View, room *core.Room) (safe rooms.RoomWords, found string, _ error) {
	text, err := room.Words(v.Text)
	if err != nil {
		return safe, "", err
	}
	known, err := KnownOf(v, room)
	if err != nil {
		return safe, "", err
	}
	safe, found = Check(rooms.RoomWords{
		Title: text[core.FieldTitle], Description: text[core.FieldDescription], HouseRules: text[core.FieldHouseRules],
		HouseholdNotes: rooms.HouseholdIn(text[core.FieldHousehold], room.Facts.Features),
	}, room.Facts.Supply, known)
	return safe, found, nil
}

// Remove takes the details out of a saved listing. The log keeps its earlier words.
type Remove struct{ Room core.ID }

// Decide implements [command.Command].
func (c Remove) Decide(v command.View) ([]core.Draft, error) {
	room, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	safe, found, err := CheckRoom(v, room)
	if err != nil || found == "" {
		return nil, err
	}
	if me := v.Actor(); me.Roles.Has(core.RoleCoordinator) && !room.MayChange(v.System(), me, core.DateOf(v.Now())) {
		return nil, core.Errorf(core.NotAllowed, "Only the host can remove these details. "+
			"If you cannot reach them, you can suspend the listing. %s", CopiesRemain)
	}
	change := rooms.ChangeRoom{Room: c.Room, Facts: room.Facts, Words: &safe}
	if err := keepImportedTitle(v, room, &change); err != nil {
		return nil, err
	}
	return change.Decide(v)
}

// keepImportedTitle encrypts a title that the change would cut, because lists still name the room by it.
func keepImportedTitle(v command.View, room *core.Room, change *rooms.ChangeRoom) error {
	text, err := room.Words(v.Text)
	if err != nil {
		return err
	}
	title := text[core.FieldTitle]
	if room.Facts.Import == [16]byte{} || change.Words.Title == title {
		return nil
	}
	opened, err := room.Opened(v.Opened)
	if err != nil {
		return err
	}
	change.Words.Title = rooms.GeneratedTitle(&room.Facts, "")
	change.Contact = &rooms.ContactChange{PrivateTitle: &title}
	if opened[core.FieldReference] == "" {
		change.Contact.Reference = &title
	}
	return nil
}
