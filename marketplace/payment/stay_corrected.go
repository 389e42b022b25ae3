package payment

import (
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// Corrected returns the stay as it would be with a booking's rents, other nights and any terms among some drafts.
func (s Stay) Corrected(b *core.Booking, dates core.Range, drafts []core.Draft) Stay {
	if s.days = bookings.StayDaysOf(b.WithDues(s.dues)); s.days.Paid.From != dates.From {
		s.days.Paid = dates
		s.days.MovesIn = dates.From
		s.days.Undecided = false
	}
	s.nights, s.priced = dates, nights.Stay{Week: b.Week, Earlier: b.Earlier, Began: dates.From}
	for _, d := range drafts {
		switch d.Fact.(type) {
		case *core.PaymentSet, *core.TermsCarried:
			s.facts.Entries = append(slices.Clip(s.facts.Entries), &core.Entry{Fact: d.Fact})
		}
	}
	s.resolve()
	return s
}

// Of returns the stay with the nights and rents of another reading of its booking.
func (s Stay) Of(b *core.Booking) Stay {
	return s.Corrected(b, bookings.StayDaysOf(b.WithDues(s.dues)).Paid, nil)
}

// AsRecorded returns the stay as if no landing were late. Lists of rent and recorded terms use it, so that every version has
// the same. People should only read it in a proposal that decides the first night.
func (s Stay) AsRecorded() Stay {
	if !s.days.Recorded {
		s.dues = nil
	}
	if s.days.Undecided {
		s.startRentOn(s.days.Booked.From)
	}
	s.guests = slices.Clone(s.guests)
	for i := range s.guests {
		elsewhere := slices.Clone(s.guests[i].elsewhere)
		for j := range elsewhere {
			elsewhere[j].nights = elsewhere[j].booked
		}
		s.guests[i].elsewhere, s.guests[i].earlier = elsewhere, s.guests[i].asBooked
	}
	if !s.Booking.IsZero() {
		s.resolve()
	}
	return s
}

// assuming returns the stay as it will be once some bookings' arrivals are recorded on their probable first nights.
func (s Stay) assuming(firstNights map[core.ID]core.Date) Stay {
	if first := firstNights[s.Booking]; !first.IsZero() {
		s.startRentOn(first)
		s.days.Recorded = true
	}
	s.guests = slices.Clone(s.guests)
	for i := range s.guests {
		elsewhere := slices.Clone(s.guests[i].elsewhere)
		for j, other := range elsewhere {
			if !firstNights[other.booking].IsZero() {
				elsewhere[j].booked = other.nights
			}
		}
		s.guests[i].elsewhere = elsewhere
	}
	s.resolve()
	return s
}

// startRentOn decides the first night that is paid for.
func (s *Stay) startRentOn(first core.Date) {
	s.nights.From = first
	s.priced.Began = first
	s.days.Paid.From = first
	s.days.Undecided = false
}
