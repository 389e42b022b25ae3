package ui

import (
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

// EraseMember confirms the erasure of a member's personal details. own means that the member is the user.
func EraseMember(desk Desk, person core.ID, name string, own bool) {
	whose, their := name+"’s", "their"
	title, verb := "Erase "+name+"’s personal details?", "Erase their details"
	note := "Their rooms and offers will be withdrawn, and any requests declined. " +
		"To host or volunteer again, they must be added as a new member."
	if own {
		whose, their, title, verb = "your", "your", "Erase your personal details?", "Erase my details"
		note = "Your rooms and offers will be withdrawn, and any requests declined. " +
			"To host or volunteer again, you must be added as a new member."
	}
	Erasing{
		Title: title, Verb: verb, Note: note,
		Goes: []string{
			whose + " name, address, phone number and email address, including the copies in bookings",
			"the descriptions and photos of " + their + " rooms and offers, and " + their + " messages",
			"any notes and reminders on " + their + " record",
		},
		Stays: []string{
			"dates, rents and nights booked (without a name), and guests’ own details",
			"the first part of each postcode, and the languages listed for " + their + " household and offers",
			"any concerns, incidents or stops on placements, and the name of whoever set up this system",
			diary.LeftAfterErasing,
			their + " computers (remove any that are no longer used)",
		},
		Command: amend.ErasePerson{Person: person},
	}.Ask(desk, nil)
}
