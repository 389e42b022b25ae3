package arrivals

import (
	"settle.example/settle/app/internal/rolehelp"
	"settle.example/settle/app/ui"
)

// Help says what the page is for.
func (s *screen) Help() []ui.HelpSection {
	forAll := []ui.HelpSection{
		{Heading: "Who is listed", Body: "The list shows everyone who is arriving in the period you select. " +
			"“Plus problems” adds anyone else who needs help now, until their problem is fixed. " +
			"The people who need help most urgently are at the top. Select a column heading to sort the list."},
		readyHelp,
		{Heading: "Late steps", Body: "A step appears on this page once it is 3 days late. " +
			"In the week before and the week after someone arrives, late steps appear straight away."},
	}
	return rolehelp.For(s.desk, forAll, []ui.HelpSection{
		{Heading: "Selecting people", Body: "Tick a box, or press Space on a row. Hold Shift to tick several rows at once. " +
			"To select everyone on a flight, search for the flight number and tick “Select all”. " +
			"Select a name, or press Enter, to open that person’s page."},
		{Heading: "Actions for several people", Body: "The number on each button shows how many of the selected people " +
			"that action applies to. Settle will not contact hosts or volunteers until you have checked its suggestions."},
		{Heading: "Adding arrivals from a spreadsheet", Body: "Copy rows with their headings, then press Ctrl and V on this page. " +
			"You can also drag a file onto this window, or select “Import a file”. " +
			"You can check the results before anything is saved."},
		{Heading: "Names", Body: "Names, contact details and flight details are encrypted. " +
			"The organisation’s leads, the coordinators and the person giving pastoral support can see them. " +
			"Hosts and volunteers who are asked see the name, and so may their leads. " +
			"Everyone else sees an alias (a label shown instead of the name)."},
	})
}
