package members

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// EmailAsOf returns the email address that a member, arrival or room had at a time, if this computer can read it.
func EmailAsOf(v command.View, record core.ID, then core.Clock) (string, error) {
	past, err := command.PastOf(command.WithPast(v))
	if err != nil {
		return "", err
	}
	history := past.History
	if v.System().Persons[record] != nil {
		history = v.Index().Contacts
	}
	entries, err := history(record)
	for _, e := range slices.Backward(entries) {
		if e.Clock > then {
			continue
		}
		if fields, err := v.Opened(e.Ref); err != nil || fields[core.FieldEmail] != "" {
			return fields[core.FieldEmail], err
		}
	}
	return "", err
}
