package bookinglist

import "settle.example/settle/app/ui"

// Help explains the page.
func (s *screen) Help() []ui.HelpSection {
	everyone := []ui.HelpSection{
		{Heading: "The chart", Body: "Each row is a room. Grey nights are not available, or have a booking that your filters hide. " +
			"Select a bar to open the booking, or a room’s name to open the room. You can also use the arrow keys and press Enter."},
		{Heading: "The list", Body: "Each row is a booking. Select a column heading to sort the list, and select it again " +
			"to reverse the order. You can filter by status or month, or search by name, room, host or postcode. " +
			"Press Ctrl and F to search."},
		{Heading: "Deadlines", Body: "A host has 3 working days to answer, or less if the stay starts soon. " +
			"The lead then has up to 3 working days to confirm. If either deadline is missed, the request expires, even if " +
			"Settle is closed. A deadline turns red when there is less than a day left."},
		{Heading: "Double bookings", Body: ui.DoubleBookingsHelp},
		{Heading: "Waiting for another computer", Body: "To prevent double bookings, each room’s calendar is managed by " +
			"one computer. A booking may need to wait until that computer connects, and will then update automatically. " +
			"The booking shows whose computer it is and when it last connected."},
		{Heading: "Which bookings you can see", Body: "You can see your own bookings, and the bookings of any organisation " +
			"you are responsible for. You can only see a guest’s name if you manage their booking. Otherwise you see an alias."},
	}
	return ui.HelpFor(s.desk, everyone, []ui.HelpSection{
		{Heading: "Book from the chart", Body: "People who need a bed in the next 5 weeks come first. Select a person to see " +
			"the available rooms, then select the outlined nights to book. A room only “suits” someone if there is nothing left for you to check, " +
			"such as a note about them. “Phone first” means that the room is empty, " +
			"but its host asks for more notice."},
		{Heading: "Beds needed", Body: "Leads and coordinators can find this page under Reports. It names the hospitals that " +
			"will have too few rooms nearby in the next 6 months. Hospitals are named together if they compete for the same rooms. " +
			"A person needs a bed until a host accepts. A room only counts on nights when it could be booked."},
	})
}
