package arrivallist

import "settle.example/settle/app/ui"

// Help says what the page is for.
func (s *screen) Help() []ui.HelpSection {
	forAll := []ui.HelpSection{
		{Heading: "Who is listed", Body: "“Current” shows everyone who is still to arrive or is staying in a room or hotel. " +
			"It also shows people who live elsewhere and may still have calls or steps, usually for 9 months after they arrive. " +
			"The people who need help most urgently are at the top. Select a column heading to sort the list."},
		{Heading: "Tonight, Until and Rent", Body: "These show where each person sleeps tonight. " +
			"If their first night is still to come, “Tonight” starts with that date."},
		{Heading: "More columns", Body: "To see the columns that do not fit, select “more” beside the headings, or press the right arrow key."},
		readyHelp,
		{Heading: "Hosts, drivers and buddies", Body: "Saved lists have no typed notes. " +
			"They only have hosts, hotels, drivers, buddies and your own columns if you tick that box. " +
			"None of these are shown for a guest whom you have hosted, or whom a stop protects."},
		{Heading: "Late steps", Body: "A step counts as late on this page after 3 days. " +
			"In the week before and the week after someone arrives, it counts straight away."},
	}
	return ui.HelpFor(s.desk, forAll, []ui.HelpSection{
		{Heading: "Changing a cell", Body: "Select a cell, or move to it with the arrow keys and press Enter. " +
			"Settle opens the form for that landing, stay, driver, buddy or column."},
		{Heading: "Your own columns", Body: "Select “Your columns” to choose which are shown. You can add a column on a guest’s page. " +
			"They never appear in packs, emails, ward sheets or reports."},
		{Heading: "Other lists", Body: "“Needs something” shows only the people who have something due or late, " +
			"with their late steps and requests for help. “Everyone” includes past arrivals. You can also select a month."},
		{Heading: "Hand over before you go on leave", Body: "In “Current”, change “Any lead” to your name. " +
			"Tick “Select all”, then select “Assign team”. Choose the role “Recruitment lead” and the colleague who will cover for you. " +
			"If you are also someone’s pastoral contact, assign that role too. Open each incident that you own, and select “Pass to someone else”. When you return, assign the same people to yourself."},
		{Heading: "Selecting people", Body: "Tick a box, or press Space on a row. Hold Shift to tick several rows at once. " +
			"To select everyone on a flight, search for the flight number and tick “Select all”. " +
			"Select a name, or press Enter on it, to open that person’s page."},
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
