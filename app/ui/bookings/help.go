package bookings

import "settle.example/settle/app/ui"

// Help explains the page.
func (s *screen) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "The board", Body: "Bookings move from left to right through 5 columns, from “Requested” to “Ended”. " +
			"Bookings that are late or waiting for you are at the top of each column. " +
			"Use the arrow keys to move between cards, and press Enter to open one."},
		{Heading: "The list", Body: "Each row is a booking. Select a heading to sort by it, and select it again to reverse " +
			"the order. You can filter by status or month, or search by name, room, host or postcode. Press Ctrl and F to search."},
		{Heading: "The timeline", Body: "Each row is a room with a stay in these 10 weeks. Select a bar to open its booking, or use the arrow keys and Enter."},
		{Heading: "Beds needed", Body: "Leads and coordinators can compare how many people need a bed with the rooms " +
			"available, for the next 6 months."},
		{Heading: "Deadlines", Body: "A host has up to 72 hours to answer, and the lead has up to 3 working days to confirm. " +
			"After that the request expires, even if Settle is closed. Red means there is less than a day left."},
		{Heading: "Double bookings", Body: "A room can occasionally be booked twice if 2 computers have not shared changes " +
			"for a while. The host and the lead both see it marked as a conflict. " +
			"It appears at the top of the page, with the best alternative room."},
		{Heading: "Waiting for a computer", Body: "One computer manages each room’s calendar, to prevent double bookings. " +
			"If a booking is waiting for that computer, you can see which computer it is and when it last connected."},
		{Heading: "Which bookings you can see", Body: "You can see your own bookings, and the bookings of any organisation " +
			"you are responsible for. You only see a guest’s name if you manage the booking for the host or the guest. " +
			"Otherwise you see an alias."},
	}
}
