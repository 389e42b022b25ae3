package payment

import (
	"fmt"
	"slices"

	"settle.example/settle/marketplace/core"
)

// When a guest leaves early:
//
//   - The host is paid for each night before the day of leaving, and for none after it. [bookings.StayDaysOfRow] ends the
//     paid nights there. Settle adds nothing for notice, which is a matter for the host's and guest's own agreement.
//   - Those nights keep their payers: the trust pays for the nights that its terms cover, and the guest for the rest.
//   - If one sharer leaves, the others divide the whole rent from that night (stay_share.go).
//   - If finance already has the later nights, the next [List] takes them back as an adjustment: see
//     [account.difference].
//   - The host sees the stay as it was booked until a lead has told her, because the guest may have left for their
//     safety. See [Desk.WhoPaysBefore] and [Desk.HostRentToShow].
//   - A guest who was to pay in advance is told of the difference, by this file.

// advanceNote compares the rent of a guest who left early with what had fallen due. It is empty if they are the same.
// Settle does not know what a guest has paid, or what notice they agreed, so it promises no refund. It points to the
// lead, because the guest may have left for their safety.
func (s Stay) advanceNote(stayed Part) string {
	when, booked := s.Terms.When, core.Range{From: stayed.Nights.From, To: s.bookedTo}
	inAdvance := when == core.WeeklyInAdvance || when == core.MonthlyInAdvance
	hasLeft := s.left || s.ownNights() != s.nights
	if !hasLeft || !inAdvance || stayed.Nights.To >= booked.To {
		return ""
	}
	s.nights.To = min(nextPayment(when, stayed.Nights), booked.To)
	s.guests = slices.Clone(s.guests)
	if i := slices.IndexFunc(s.guests, func(g sharer) bool { return g.id == s.only }); i >= 0 {
		s.guests[i].leaves = core.MaxDate // she paid as if she would stay
	}
	due := s.part(viaTrust | byGuest).Rent
	if due <= stayed.Rent {
		return ""
	}
	amount := Pounds(due)
	daysDiffer := slices.ContainsFunc(s.guests, func(g sharer) bool { return g.terms != s.Terms })
	if daysDiffer || when == core.MonthlyInAdvance && !isOnePayment(when, booked) { // the day of the month is not recorded
		amount = "About " + amount
	}
	return fmt.Sprintf("%s was due in advance, which is %s more. If it was paid, the recruitment lead can help with the difference.",
		amount, Pounds(due-stayed.Rent))
}

// MayRefund reports whether a guest who left on a day had been due to pay for later nights in advance.
func (s Stay) MayRefund(leftOn core.Date) bool {
	return slices.ContainsFunc(s.guests, func(g sharer) bool {
		own := s.For(g.id)
		_, stayed := own.Parts()
		return own.ownNights().To == leftOn && stayed != Part{} && own.advanceNote(stayed) != ""
	})
}

// nextPayment returns the first day after some nights on which rent in advance falls due.
func nextPayment(when core.Frequency, nights core.Range) core.Date {
	day := nights.From
	for n := 1; day < nights.To; n++ {
		day = endOfPeriod(when, nights.From, n)
	}
	return day
}
