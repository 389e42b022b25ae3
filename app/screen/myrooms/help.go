package myrooms

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
)

// Help says what the page is for.
func (s *hosting) Help() []ui.HelpSection {
	if s.onHome && !s.desk.Me().Roles.Has(core.RoleHost) {
		return nil
	}
	today := core.DateOf(s.desk.Now())
	return []ui.HelpSection{
		{Heading: "Requests for your room", Body: "A recruitment lead can request your room for a colleague who is arriving soon. " +
			"If you accept, the nights are held while the lead confirms the booking. They have up to 3 working days to do this. " +
			"If you do not answer by the deadline, the request expires."},
		{Heading: "Your rooms", Body: "Select “View room and calendar” to block nights, change the rent or pause the listing."},
		{Heading: "Your guests and money", Body: "Select “View booking” to send a message, change the dates or see each payment from a trust. " +
			"For earlier bookings, open “Past guests”. Settle does not record payments that a guest makes directly to you."},
		{Heading: "Double bookings", Body: ui.DoubleBookingsHelp},
		{Heading: "Being approved", Body: "A recruitment lead checks each host and sees their home. This page shows which " +
			"checks you are waiting for. Approval lasts 2 years, and a new home needs its own visit."},
		{Heading: "Rooms over the rent cap", Body: "If your rent is higher than the rent cap for your area, your room is hidden from " +
			"searches until you lower the rent. Agreed bookings are not affected."},
		{Heading: "Imported rooms", Body: "If someone added your room before you joined Settle, it appears on " +
			"this page. If you cannot see it, search for it under “Is a room missing?”."},
		{Heading: "Who to tell about a lodger", Body: rooms.RuleText(today, "consents", "council_tax", "benefits")},
		{Heading: "More than one lodger", Body: rooms.RuleText(today, "hmo", "capital_gains")},
		{Heading: "Deposit and fees", Body: rooms.RuleText(today, "fees")},
		{Heading: "Criminal record checks", Body: rooms.RuleText(today, "dbs_for_hosts")},
	}
}

// Help says what the page is for.
func (s *roomPage) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "Blocking nights", Body: "Drag across the nights, or select the first night and then the last. " +
			"Then select “Block these nights”. You can unblock nights in the same way. " +
			"You cannot block nights that are part of a booking."},
		{Heading: "Using the keyboard", Body: "Press Tab to reach the calendar and use the arrow keys to move. " +
			"Hold Shift and press an arrow key to select more nights, then press Enter. " +
			"Press Tab to reach the “Block these nights” button. Use Page Up and Page Down to change the month."},
		{Heading: "Automatic acceptance", Body: "You can set rules for which guests you accept, how long they can stay and " +
			"how much notice you need. Settle accepts requests that meet your rules straight away, on your behalf. " +
			"You will need to answer any other requests yourself."},
		{Heading: "Which computer manages the calendar", Body: "One computer manages each room’s calendar, so that nights " +
			"cannot be double-booked. You can transfer the calendar to another of your computers, or to your " +
			"organisation’s always-on computer. Settle can then deal with requests while this computer is switched off."},
		{Heading: "Pausing a listing", Body: "Nobody can request a room while its listing is paused. Agreed bookings are not affected."},
		{Heading: "Confirming the room is still available", Body: "A listing stays live for 6 months. " +
			"Select “Confirm it is available” to keep it live for another 6 months."},
	}
}

// Help says what the page is for.
func (s *tax) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "Earned and expected income", Body: "Earned income is the rent for nights that guests have already " +
			"stayed. Expected income also includes the rent for future nights in bookings you have accepted."},
		{Heading: "The Rent a Room limit", Body: "The limit is " + nights.RentARoomLimit(false, s.today()).String() +
			" for each tax year. It drops to " + nights.RentARoomLimit(true, s.today()).String() + " in any year when " +
			"someone else also gets rent from your home. To record this, select the tax year when they started getting " +
			"rent. Then select “Record that someone else gets rent from your home”."},
		{Heading: "Going over the limit", Body: "You are allowed to go over the limit. " +
			rooms.RuleText(s.today(), "rent_a_room_methods") + " If you go over, this page shows the deadline for " +
			"choosing how your tax is worked out."},
		{Heading: "This is not tax advice", Body: "The Rent a Room scheme is based on how much you were paid and when. " +
			"Check your own records for payments near the start or end of a tax year. " +
			"Include anything you charge for meals or cleaning."},
		{Heading: "Who can see this page", Body: "Only you can see this page. However, the booking dates and rents used " +
			"for these figures are also stored on the computers of the people who run the scheme."},
	}
}
