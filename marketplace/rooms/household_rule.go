package rooms

import (
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// The answers of [core.Personal.WomensRoom]. It is empty until a lead records one.
const (
	WomensRoomYes = "yes"
	WomensRoomNo  = "no"
)

// HouseholdIn reads a room's [core.FieldHousehold]. An older version can tick "No pets" without seeing that text.
func HouseholdIn(text string, has core.Features) Notes {
	notes := FromStored(text)
	if has.Has(core.NoPets) {
		notes.Pets = ""
	}
	return notes
}

// ReadHousehold returns what the listing says about pets, people and when the room is free.
func ReadHousehold(v command.View, r *core.Room) (Notes, error) {
	text, err := v.Text(r.HouseholdEntry())
	return HouseholdIn(text[core.FieldHousehold], r.Facts.Features), err
}

// reconcilePets keeps the words and the feature "No pets" from contradicting each other. New words win.
func (w *RoomWords) reconcilePets(f *core.RoomFacts, before string) {
	switch {
	case w.SaysNoPets():
		w.Pets, f.Features = "", f.Features|core.NoPets
	case strings.TrimSpace(w.Pets) != "" && w.Pets != before:
		f.Features &^= core.NoPets
	case f.Features.Has(core.NoPets):
		w.Pets = ""
	}
}

// householdText checks the notes, and returns them as they are stored.
func householdText(n Notes) (_ string, err error) {
	if n.Pets, err = command.Tidy("answer about pets", n.Pets, core.MaxName); err != nil {
		return "", err
	}
	if n.Residents, err = command.Tidy("answer about who lives there", n.Residents, core.MaxName); err != nil {
		return "", err
	}
	n.Availability, err = command.Tidy("answer about when the room is free", n.Availability, core.MaxName)
	return n.Stored(), err
}
