package diary

import (
	"slices"

	"settle.example/settle/marketplace"
)

// FromList returns a reminder about what a list says of a guest. news is the same in every import of that news, on any computer.
func FromList(guest marketplace.ID, news, text string, today marketplace.Date) Add {
	return Add{About: guest, Text: text, Due: today, listed: news}
}

// hasListed reports whether a guest has had a reminder of this news, or has one from a list that is still due.
func (d *desk) hasListed(s *subject, news string) bool {
	return slices.ContainsFunc(d.threadsAbout(d.book(), s), func(t *thread) bool {
		had := t.Fields[fieldListed]
		return had == news || had != "" && !t.done && t.due <= d.today
	})
}
