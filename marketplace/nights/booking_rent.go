package nights

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// TotalRent returns the rent of the nights agreed, and of any that the guest stayed before them.
func TotalRent(b *core.Booking) core.Pence { return TotalRentIf(b, b.Dates, b.Week, 0) }

// TotalRentIf returns what [TotalRent] becomes if dates and week are agreed on a day. Nights before that day keep their rent.
func TotalRentIf(b *core.Booking, dates core.Range, week core.Pence, on core.Date) core.Pence {
	dates = core.WholeStay(dates, b.ArrivedOn)
	s := Stay{Week: week, Earlier: b.RentsBefore(week, on), Planned: dates}
	rent, _ := s.cost(dates)
	return rent
}

// Counted returns the nights that the booking stands for, as slept or else as booked, and their rent.
func Counted(b *core.Booking, now core.Instant) (core.Range, core.Pence) {
	nights := bookings.NightsInUse(b, now)
	s := Stay{Week: b.Week, Earlier: b.Earlier, Paid: nights}
	return nights, s.Rent()
}

// Expected returns the nights from the one on which rent starts until the guests left or are due to, and their rent.
func Expected(b *core.Booking) (core.Range, core.Pence) {
	nights := bookings.StayDaysOf(b).Paid
	return nights, TotalRentIf(b, nights, b.Week, 0)
}

// SleptBy returns the nights slept before a day and all the rent until then, as reports count them.
func SleptBy(b *core.Booking, today core.Date) (nights int, rent core.Pence) {
	EachStay(&core.System{}, &core.Room{Bookings: []*core.Booking{b}}, today, func(s *Stay) {
		nights += s.Occupied().Nights()
		rent += s.Rent()
	})
	return nights, rent
}
