package myrooms

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace"
)

// Help says what the page is for.
func (s *list) Help() []ui.HelpSection {
	today := marketplace.DateOf(s.desk.Now())
	return []ui.HelpSection{
		{Heading: "Requests", Body: "A lead requests nights for a colleague who is about to arrive. If you accept, the nights are held until the lead confirms. If you do not answer by the deadline, the request expires."},
		{Heading: "Your rooms", Body: "Open a room to see its calendar, guests and any missing details. If you manage many rooms, you can search by reference, host, title or postcode."},
		{Heading: "Over the cap", Body: "If the cap for your area falls below your rent, the room is hidden from searches until you lower it. Agreed bookings are not affected."},
		{Heading: "Imported rooms", Body: "If your room was listed before you joined, claim it at the bottom of this page. Then enter your address and safety check dates."},
		{Heading: "Who to tell", Body: marketplace.RuleText(today, "consents", "council_tax", "benefits")},
		{Heading: "Several lodgers", Body: marketplace.RuleText(today, "hmo", "capital_gains")},
		{Heading: "Deposit and fees", Body: marketplace.RuleText(today, "fees")},
		{Heading: "Criminal record checks", Body: marketplace.RuleText(today, "dbs_for_hosts")},
	}
}

// Help says what the page is for.
func (s *roomPage) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "Blocking nights", Body: "Drag across the nights, or select the first night and then the last. " +
			"Then select “Block these nights”. You can unblock nights in the same way. " +
			"You cannot block nights that are part of a booking."},
		{Heading: "Using the keyboard", Body: "Press Tab to reach the calendar and use the arrow keys to move. " +
			"Hold Shift and press an arrow key to select more nights, then press Enter. Press Tab to reach the button. " +
			"Use Page Up and Page Down to change the month."},
		{Heading: "Automatic acceptance", Body: "You can set rules for which guests you accept, how long they stay and how " +
			"much notice you need. Requests that meet your rules are accepted straight away in your name. " +
			"You answer all other requests yourself."},
		{Heading: "Which computer manages the calendar", Body: "One computer manages each room’s calendar, so that nights cannot be " +
			"double-booked. You can transfer the calendar to another of your computers, or to your organisation’s " +
			"always-on computer. Requests can then be processed while this computer is off."},
		{Heading: "Pausing a listing", Body: "Nobody can request a room while its listing is paused. Agreed bookings are not affected."},
		{Heading: "Confirming the room is still available", Body: "A listing stays live for 6 months. Select “Confirm it is available” to keep it " +
			"live for another 6 months."},
	}
}

// Help says what the page is for.
func (s *tax) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "Earned and expected income", Body: "Earned income is the rent for nights that guests have already stayed. " +
			"Expected income also includes future nights that you have agreed."},
		{Heading: "The Rent a Room limit", Body: "The limit is " + marketplace.RentARoomLimit(false, s.today()).String() +
			" for each tax year. It is " + marketplace.RentARoomLimit(true, s.today()).String() + " in any year when someone " +
			"else also has income from letting in your home. To record this, select the year it started, then select the " +
			"button below the bar."},
		{Heading: "Going over the limit", Body: "You are allowed to go over the limit. " +
			marketplace.RuleText(s.today(), "rent_a_room_methods") + " If you go over, this page shows the deadline for " +
			"choosing a method."},
		{Heading: "This is not tax advice", Body: "The scheme counts what you were paid and when you were paid it. " +
			"Check your own records for payments near the start or end of a tax year. " +
			"Add anything you charge for meals or cleaning."},
		{Heading: "Who can see this page", Body: "Only you can see this page. The figures are based on booking dates and rents, " +
			"which are stored on every computer in the system."},
	}
}
