package booking

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/rooms"
)

// Help explains the page.
func (s *screen) Help() []ui.HelpSection {
	everyone := []ui.HelpSection{
		{Heading: "How booking works", Body: "A lead requests a room, the host accepts and the lead confirms. " +
			"The room is then booked. The nights are not held until the host accepts. " +
			"Each step has a deadline, and the request expires if the deadline is missed."},
		{Heading: "Who can see the address", Body: "A host’s address, phone number and instructions for getting " +
			"in are encrypted. Accepting a request shares them with all leads at the guest’s trust and the coordinators. " +
			"They appear on the booking once it is confirmed."},
		{Heading: "Changing dates or rent", Body: "Select “Change”. The host and the lead must both agree before " +
			"the booking changes. If the host has already agreed by phone, their lead can tick the box to say so. " +
			"Use the same button to correct a mistake."},
		{Heading: "Right to rent", Body: rooms.RuleText(s.today(), "right_to_rent_when", "right_to_rent_again", "right_to_rent_copy")},
		{Heading: "Arriving and leaving", Body: "Record when the guest arrived and when they left. " +
			"Only the nights between these dates are counted in Settle’s figures. You can correct both dates later."},
		{Heading: "If something is wrong", Body: "If anyone is in immediate danger, call 999. Otherwise, select “Report a " +
			"problem” at the top of this page. Nobody can see a report that is about them."},
		{Heading: "The 3 questions", Body: "Guests and hosts are asked whether they feel safe, how the stay is going and " +
			"whether they would do it again. They never see each other’s answers. If someone says that they do not feel safe, " +
			"Settle opens a safety incident."},
	}
	return ui.HelpFor(s.desk, everyone, []ui.HelpSection{
		{Heading: "When a host answers by phone", Body: "Read out the dates and the rent, then record the host’s answer. " +
			"To record several answers, select Requests in the menu."},
		{Heading: "Asking the guest first", Body: "Open “Ask the guest”, save the page and send " +
			"it to the guest’s phone. Then select “Agreed” or “Would like another room”. This is optional."},
		{Heading: "Double bookings", Body: "A double booking can only happen if 2 computers have not shared changes for a " +
			"while. Settle tells the host and the lead as soon as it finds a double booking. " +
			"This page then lists other available rooms, with the nearest first."},
	})
}
