package marketplace

// HostYear is a host's income in one tax year.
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
}

// Late says in a sentence how many nights of the year were noted after it was over; empty where none was.
func (y *HostYear) Late() string { return NotedLaterWords(y.NotedLater, y.To) }

// HostIncome is one booking's part of a year.
type HostIncome struct {
	Booking ID
	Title   string
	Nights  int
	Amount  Pence
}
