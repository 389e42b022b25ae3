package find

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/rooms"
)

// Help explains the page.
func (s *screen) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "Enter the dates first", Body: "Settle only shows rooms that are available for the whole stay. " +
			"One guest can leave and another can arrive on the same day. " +
			"Enter a date such as 7 12 2026 or 7 Dec, or press the Down arrow key to open a calendar."},
		{Heading: "Select who the room is for", Body: "The list at the top right shows your arrivals who do not have a " +
			"bed. When you select a name, Settle fills in their dates, location, budget and number of people. " +
			"You can change any of these. The rooms that best match their needs come first."},
		{Heading: "Distances and the map", Body: rooms.DistanceBasis + " A travel time comes from the host or a lead, and is " +
			"for 7am without a car. Select a dot on the map to go to that room in the list. " +
			"If you use a keyboard, move with the arrow keys and press Enter. Press + or - to zoom."},
		{Heading: "Rents", Body: "Every rent is at or below the cap that your coordinator set for the area. " +
			"The green text shows how far the rent is below the estimated average for that area."},
		{Heading: "Book or compare rooms", Body: "Select the button beside a room, or press the Right arrow key and then Enter. " +
			"A room marked “phone first” is empty, but its host asks for more notice. " +
			"To compare, tick 2 or 3 rooms using the mouse or the space bar, then select Compare. " +
			"Differences are shown first."},
		{Heading: "Incomplete listings and approval", Body: "A listing is marked as incomplete if details " +
			"such as safety checks are not confirmed. You can still request the room. " +
			"The host will complete the listing when they answer. “Host not approved” means that the host’s checks have " +
			"not been recorded, or have expired. Your coordinator decides whether you can still book the room."},
	}
}
