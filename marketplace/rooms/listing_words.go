package rooms

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// RoomWords is what everyone who is signed in may read of a room.
type RoomWords struct {
	Title       string // needed
	Description string
	HouseRules  string
	HouseholdNotes
}

func (w RoomWords) text() (map[core.Field]string, error) {
	title, err := command.TidyRequired("title", w.Title, core.MaxName)
	if err != nil {
		return nil, err
	}
	text, err := command.TidyAll(
		command.FieldText{Name: "description", Value: w.Description, MaxLen: core.MaxProse, Field: core.FieldDescription}, command.FieldText{Name: "house rules", Value: w.HouseRules, MaxLen: core.MaxProse, Field: core.FieldHouseRules},
	)
	if err != nil {
		return nil, err
	}
	text[core.FieldTitle] = title
	notes, err := householdText(w.HouseholdNotes)
	if notes != "" {
		text[core.FieldHousehold] = notes
	}
	return text, err
}

// FieldPrivateTitle is the sealed field for the PrivateTitle of an [imports.ImportRoom].
const FieldPrivateTitle core.Field = 253
