package marketplace

import "slices"

// EmailAsOf returns the email address that a member, arrival or room had at a time, if this computer can read it.
func EmailAsOf(v View, record ID, then Clock) (string, error) {
	past, err := pastOf(withPast(v))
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
		if fields, err := v.Opened(e.Ref); err != nil || fields[FieldEmail] != "" {
			return fields[FieldEmail], err
		}
	}
	return "", err
}
