package marketplace

import "cmp"

// ElsewhereFrom returns the day on which the guest moves on for good, to their own home or a bed outside Settle, or zero.
func (a *Arrival) ElsewhereFrom() (from Date) {
	if a.journey.home.State == HomeFound {
		from = a.journey.home.From
	}
	for _, x := range a.Arranged {
		if wanted := a.Facts.Wanted(); x.Gap == GapBed && x.Days.From > wanted.From && x.Days.To >= wanted.To {
			from = min(cmp.Or(from, MaxDate), x.Days.From)
		}
	}
	return from
}

// spareFrom returns the day from which the only guest of a confirmed stay will not need it, or zero.
func (b *Booking) spareFrom(v View) Date {
	const daysToMove = 7 // for which someone may want both
	if b.ConfirmedAt.IsZero() || len(b.Guests()) != 1 {
		return 0
	}
	a, err := v.Arrival(b.Guests()[0])
	if err != nil {
		return 0
	}
	if from := a.ElsewhereFrom(); from > max(b.Dates.From, b.ArrivedOn) && from+daysToMove < b.Dates.To {
		return from
	}
	return 0
}
