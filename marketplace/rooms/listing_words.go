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
		command.FieldText{"description", w.Description, core.MaxProse, core.FieldDescription}, command.FieldText{"house rules", w.HouseRules, core.MaxProse, core.FieldHouseRules},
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
