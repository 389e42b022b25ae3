package payment

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
)

// TaxYear divides the rent for a host's nights in one tax year by where the money is.
type TaxYear struct {
	Paid, Sent, NotSent core.Pence // by or through a trust
	Reductions          core.Pence // negative: paid or sent, but no longer owed
	FromGuests, NoPayer core.Pence
	Other               core.Pence // imported stays, and rent that went to a room's previous host

	Earlier core.Pence // not part of this year: what trusts have still to pay for earlier ones
}

// TaxYearSource is the store.
type TaxYearSource interface {
	// OwnYear returns the user's present tax year as a host.
	OwnYear(ctx context.Context) (TaxYear, error)
}

// Earned is the sum of the year's parts.
func (y TaxYear) Earned() core.Pence {
	return y.Paid + y.Sent + y.NotSent + y.Reductions + y.FromGuests + y.NoPayer + y.Other
}

// Earnings is the rent for one booking's nights in a tax year.
type Earnings struct {
	Total, FromGuests, NoPayer core.Pence

	Untold bool // it ended early and no lead has told the host, so its rent is divided as it was booked
}

// Add counts a booking, given all its rent from trusts.
func (y *TaxYear) Add(year core.Range, e Earnings, rent Amounts) {
	rent = rent.Told()
	inYear, rest := rent.within(year, e.Total-e.FromGuests-e.NoPayer)
	sent, notSent := inYear.Total(Sent), inYear.Total(NotSent)
	y.Earlier += rent.Total(Sent) + rent.Total(NotSent) - sent - notSent
	if e.Untold { // a difference would show the departure, so what was sent counts as earned
		notSent, rest = max(notSent+rest, 0), 0
	}
	y.Paid += inYear.Total(Paid)
	y.Sent += max(sent, 0)
	y.NotSent += max(notSent, 0)
	y.Reductions += min(sent, 0) + min(notSent, 0)
	y.FromGuests += e.FromGuests
	y.NoPayer += e.NoPayer
	y.Other += rest
}

// within keeps each amount's part for the nights of a tax year. rest is how far they fall short of what the year owes.
func (all Amounts) within(year core.Range, owed core.Pence) (parts Amounts, rest core.Pence) {
	rest = owed
	for _, a := range all {
		if a.Nights.From < year.From {
			if a.Nights.To <= year.From {
				continue
			}
			a.Pence = a.Pence * core.Pence(a.Nights.To-year.From) / core.Pence(a.Nights.Nights())
		}
		parts, rest = append(parts, a), rest-a.Pence
	}
	// A list rounds April as a whole, but the year starts on the 6th.
	const rounding = 10
	april := slices.IndexFunc(parts, func(a Amount) bool { return a.Month < year.From })
	if april >= 0 && max(rest, -rest) <= rounding {
		parts[april].Pence += rest
		rest = 0
	}
	return parts, rest
}
