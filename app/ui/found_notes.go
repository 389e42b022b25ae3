package ui

import (
	"settle.example/settle/app/look"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/diary"
)

// findNotes returns the people whose notes contain the text.
func findNotes(v command.View, text string) (all []searchResult, err error) {
	notes, err := diary.Search(v, text, maxResults)
	for _, n := range notes {
		all = append(all, searchResult{n.Title(), n.At.Date().Long(), look.IconEdit, ToNote(&n)})
	}
	return all, err
}

// Reminders is the list of open reminders.
func Reminders() Route { return To(PageHome).Set("view", "reminders") }

// ToNote returns the page that shows a note.
func ToNote(n *diary.Note) Route {
	switch {
	case n.About == diary.Nobody:
		return Reminders()
	case n.OnMember:
		return ToID(PagePeople, n.About)
	}
	return ToID(PageArrival, n.About)
}
