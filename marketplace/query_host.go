package marketplace

import "fmt"

// HostYear is a host's income in one tax year. Earned, Expected and Nights are those under Rent a Room.
type HostYear struct {
	Year       string // "2026-27"
	From, To   Date
	Limit      Pence
	Earned     Pence // nights slept
	Expected   Pence // with the nights agreed
	Nights     int
	NotedLater int  // of these nights, those that were noted after the year was over
	CrossesOn  Date // the date on which the limit is crossed at the present bookings; zero: not
	PerBooking []HostIncome

	Home   ID   // the home that decides the limit
	Shared bool // somebody else had income from letting in it during the year
	Unsaid bool // a room counts as part of the main home because its host has not said what it is part of

	// Ordinary property income: nights in rooms that were no part of the main home.
	OtherEarned, OtherExpected Pence
	OtherNights                int
}

// Late says in a sentence how many nights of the year were noted after it was over; empty where none was.
func (y *HostYear) Late() string { return NotedLaterWords(y.NotedLater, y.To) }

// ChooseBy is the last day on which to tell HMRC how the year is to be counted.
func (y *HostYear) ChooseBy() Date {
	year := y.To.Time().Year() + int(RuleOn("rent_a_room_choose_years", y.From).Number)
	return DateOf(RuleOn("rent_a_room_choose_by", y.From).In(year))
}

// Notes is what a host should know of the year beside its figures, a paragraph each.
func (y *HostYear) Notes(today Date) []string {
	var notes []string
	if late := y.Late(); late != "" {
		notes = append(notes, late)
	}
	if y.Expected > y.Limit {
		choose := "To choose that, tell HMRC by %s."
		if y.ChooseBy() < today {
			choose = "The last day to choose that was %s."
		}
		notes = append(notes, RuleText(today, "rent_a_room_methods"), fmt.Sprintf(
			"Taxed on what lies above the limit, you would pay tax on %s. That is the smaller amount if your costs are under %s. "+choose,
			y.Expected-y.Limit, y.Limit, y.ChooseBy().Long()))
	}
	if y.Shared {
		notes = append(notes, "The limit is halved, because somebody else also has income from letting in your home in this tax year.")
	}
	if y.OtherExpected > 0 {
		notes = append(notes, fmt.Sprintf("Outside Rent a Room you have earned %s for %s, and expect %s in all. That is ordinary property income: the room is no part of your main home.",
			y.OtherEarned, count(y.OtherNights, "night"), y.OtherExpected))
	}
	if y.Unsaid {
		notes = append(notes, "A listing does not say which home its room is in, so it is counted as your main home. If it is not, change the listing.")
	}
	return notes
}

// TaxNotes is what holds for every host and year, a paragraph each.
func TaxNotes(today Date) []string {
	return []string{
		RuleText(today, "rent_a_room_requires", "rent_a_room_flats", "rent_a_room_receipts", "rent_a_room_part_year"),
		RuleText(today, "council_tax"), RuleText(today, "capital_gains"),
		"Settle counts by night; the scheme counts what you were paid, and when. This is not tax advice.",
	}
}

// HostIncome is one booking's part of a year.
type HostIncome struct {
	Booking ID
	Title   string
	Nights  int
	Amount  Pence
	Earned  Pence // of Amount, for the nights slept
	Other   bool  // not under Rent a Room
}
