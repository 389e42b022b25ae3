package marketplace

import (
	"slices"

	"settle.example/settle/marketplace/internal/storeparts"
)

// EmailAsOf returns the email address that a member, arrival or room had at a time, if this computer can read it.
func EmailAsOf(v View, record ID, then Clock) (string, error) {
	past, ok := ViewAs[storeparts.Preview[PastView]](v)
	if !ok {
		return "", nil
	}
	history := past.WithPast().History
	if people, ok := HelpIndexOf(v).(PeopleIndex); ok && v.System().Persons[record] != nil {
		history = people.Contacts
	}
	entries, err := history(record)
	for _, e := range slices.Backward(entries) {
		if e.Clock > then {
			continue
		}
		if fields, err := v.Opened(e.Ref); err != nil || fields[FieldEmail] != "" {
			return fields[FieldEmail], err
		}
	}
	return "", err
}
