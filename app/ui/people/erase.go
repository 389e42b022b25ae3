package people

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace"
)

// erase confirms the erasure of a member's personal details.
func (s *screen) erase(r marketplace.MemberRow) {
	whose, their := nameOf(r)+"’s", "their"
	title, verb := "Erase "+nameOf(r)+"’s personal details?", "Erase their details"
	if r.This {
		whose, their, title, verb = "your", "your", "Erase your personal details?", "Erase my details"
	}
	ui.Erasing{
		Title: title, Verb: verb,
		Goes: []string{whose + " name, address, phone number and email address", "the descriptions of " + their + " rooms and offers", their + " messages"},
		Stays: []string{
			"dates, rents and nights booked (without a name), because other people’s records depend on them", "guests’ names in bookings, because these " +
				"are the guests’ own details",
			"photos, the first part of each postcode, and the languages listed for " + their + " household and offers",
			their + " Settle membership and computers (remove any computers that are no longer used)",
		},
		Command: marketplace.ErasePerson{Person: r.Person.ID},
	}.Ask(s.desk, nil)
}
