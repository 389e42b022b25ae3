package bookings

import (
	"settle.example/settle/app/internal/rolehelp"
	"settle.example/settle/app/ui"
)

// Help explains the page.
func (s *screen) Help() []ui.HelpSection {
	everyone := []ui.HelpSection{
		{Heading: "The board", Body: "Bookings move from left to right through 5 columns, from “Requested” to “Ended”. " +
			"Bookings that are late or waiting for you are at the top of each column. " +
			"Use the arrow keys to move between cards, and press Enter to open one."},
		{Heading: "The list", Body: "Each row is a booking. Select a column heading to sort the list, and select it again " +
			"to reverse the order. You can filter by status or month, or search by name, room, host or postcode. " +
			"Press Ctrl and F to search."},
		{Heading: "The timeline", Body: "Each row is a room. Rooms with a stay in the 10 weeks shown come first. " +
			"Shaded nights are not available, or have a booking that your filters hide. " +
			"Select a bar to open the booking, or use the arrow keys and press Enter."},
		{Heading: "Deadlines", Body: "A host has 3 working days to answer, or less if the stay starts soon. " +
			"The lead then has up to 3 working days to confirm. If either deadline is missed, the request expires, even if " +
			"Settle is closed. A deadline turns red when there is less than a day left."},
		{Heading: "Double bookings", Body: rolehelp.DoubleBookings},
		{Heading: "Waiting for another computer", Body: "To prevent double bookings, each room’s calendar is managed by " +
			"one computer. A booking may need to wait until that computer connects, and will then update automatically. " +
			"The booking shows whose computer it is and when it last connected."},
		{Heading: "Which bookings you can see", Body: "You can see your own bookings, and the bookings of any organisation " +
			"you are responsible for. You can only see a guest’s name if you manage their booking. Otherwise you see an alias."},
	}
	return rolehelp.For(s.desk, everyone, []ui.HelpSection{
		{Heading: "Beds needed", Body: "Leads and coordinators can find this page under Reports. It names the hospitals that " +
			"will have too few rooms nearby in the next 6 months. Hospitals are named together if they compete for the same rooms. " +
			"A person needs a bed until a host accepts. A room only counts on nights when it could be booked."},
	})
}
