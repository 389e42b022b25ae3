package rooms

// What a host is told before they save or publish a listing. Keep it true to [core.RoomFacts] and [RoomWords].
const (
	// ListingShown says what Settle shows to other members.
	ListingShown = "Once you publish, every member can see the host’s name and trust, the listing, its photos and the " +
		"household details. They see the first part of the postcode and any journey times, but not the address. " +
		"Recruitment leads and coordinators can also see the room’s calendar and bookings."

	// ListingStored says what is on every disk although Settle does not show it.
	ListingStored = "These details are stored without encryption on every member’s computer, even for a draft. " +
		"So are blocked nights and the dates and rent of each booking. " +
		"Someone who examines Settle’s files could read them, and only the text and photos can be erased. " +
		"The address, phone number, email address and instructions for getting in are encrypted."
)
