package room

import "settle.example/settle/app/ui"

// Help explains the page.
func (s *screen) Help() []ui.HelpSection {
	everyone := []ui.HelpSection{
		{Heading: "The rent", Body: "The bar shows the rent, the current rent cap and the estimated average rent for the " +
			"area. If the cap changes, agreed bookings are not affected."},
		{Heading: "The address", Body: "The address, phone number and instructions for getting in are encrypted. " +
			"Accepting a request shares them with all leads at the guest’s trust and the coordinators. " +
			"They appear on the booking once it is confirmed."},
	}
	return ui.HelpFor(s.desk, everyone, []ui.HelpSection{
		{Heading: "Selecting nights", Body: "Drag across the nights in the calendar, or select the first night and then " +
			"the last. If you use a keyboard, move with the arrow keys and hold Shift to select more nights. " +
			"Press Enter to confirm your selection, or Escape to clear it. " +
			"The panel on the right shows the cost and whether the nights are available."},
		{Heading: "Requesting the room", Body: "If you answer for a host who does not use Settle, select “Book this room” and phone them. " +
			"Otherwise, select the guest, then select “Send request”. " +
			"The host has 3 working days to answer, or less if the stay starts soon. The form shows the deadline. " +
			"The nights are not held until the host accepts. You then have up to 3 working days to confirm the booking. " +
			"You can withdraw the request at any time."},
		{Heading: "If the host rarely uses Settle", Body: "After you send the request, select “Email the host”. " +
			"A draft message opens in your email program. It does not include any personal details about your colleague. " +
			"If the host is at your trust and phones you, you can record their answer for them."},
		{Heading: "Safety and suspending a room", Body: "Leads see whether the host is approved and what earlier guests said. " +
			"A lead who has a safety concern can select “Stop placements”. " +
			"For other problems, a coordinator can suspend a room and must give a reason, which the host can see. " +
			"Nobody can request a suspended room. If guests are already booked, their leads are asked to find them another bed."},
	})
}
