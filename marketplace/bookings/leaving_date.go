package bookings

import "settle.example/settle/marketplace/core"

// A leaving date decides the rent, and departures are often recorded days late. So where the records do not give the
// date, the window and settlectl ask for it.

// KnownLeavingDate returns the day that the records give for the end of a stay, or zero if someone must be asked.
func KnownLeavingDate(b *core.Booking, today core.Date) core.Date {
	switch {
	case !b.FirstDeparture(core.ID{}).IsZero(): // the records give 2 days
		return 0
	case !b.LeftOn.IsZero():
		return b.LeftOn
	case b.Dates.To == today:
		return today
	}
	return 0
}

// KnownMovingDate is [KnownLeavingDate] for guests who move to another booking.
func KnownMovingDate(b, to *core.Booking, today core.Date) core.Date {
	switch {
	case b.ArrivedOn.IsZero(): // no nights are counted in the first room
		return to.Dates.From
	case to.ArrivedOn >= b.ArrivedOn:
		return min(to.ArrivedOn, b.Dates.To)
	case to.Dates.From == today:
		return min(today, b.Dates.To)
	}
	return KnownLeavingDate(b, today)
}
