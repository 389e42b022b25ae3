package payment

import (
	"cmp"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
)

// YourHost is the payee of a guest who pays the person whose home it is.
const YourHost = "your host"

// GuestPayment is one payment that a guest is due to make.
type GuestPayment struct {
	On     core.Date // zero if nobody has said when
	Amount core.Pence
	To     string // in words for the guest
	Nights int    // that it pays for
}

// IsDeposit reports whether it is the deposit, and not rent.
func (p GuestPayment) IsDeposit() bool { return p.Nights == 0 }

// GuestPayments returns any deposit, and then payments that add up to the guest's part exactly. For a shared room, use
// [Stay.For] first.
func (s Stay) GuestPayments() (all []GuestPayment) {
	if s.Deposit > 0 {
		all = append(all, GuestPayment{On: max(s.nights.From, s.days.MovesIn), Amount: s.Deposit, To: s.guestsPayee(false)})
	}

	_, own := s.Parts()
	when := s.Terms.When
	for n, from := 1, own.Nights.From; from < own.Nights.To; n++ {
		period := core.Range{From: from, To: min(endOfPeriod(when, own.Nights.From, n), own.Nights.To)}
		next := GuestPayment{Amount: s.during(viaTrust|byGuest, period), To: s.guestsPayee(s.Terms.ViaTrust), Nights: period.Nights()}
		switch when {
		case core.WeeklyInAdvance, core.MonthlyInAdvance:
			next.On = period.From
		case core.MonthlyInArrears:
			next.On = endOfPeriod(when, own.Nights.From, n) - 1
		}
		if next.Amount > 0 {
			all = append(all, next)
		}
		from = period.To
	}
	return all
}

// guestsPayee says who gets a guest's money. A deposit never goes through the trust.
func (s Stay) guestsPayee(throughTrust bool) string {
	switch {
	case throughTrust && s.provider == "":
		return "your trust"
	case throughTrust:
		return assets.ShortOrgName(s.Trust)
	}
	return cmp.Or(assets.ShortOrgName(s.provider), YourHost)
}

// endOfPeriod returns the day after the last night that the nth payment can cover, for rent that starts on a night.
func endOfPeriod(when core.Frequency, first core.Date, n int) core.Date {
	year, month, day := first.Time().Date()
	startOfMonth := func(later int) core.Date {
		return core.DateOf(time.Date(year, month+time.Month(later), 1, 0, 0, 0, 0, time.UTC))
	}
	switch when {
	case core.WeeklyInAdvance:
		return first + core.Date(7*n)
	case core.MonthlyInAdvance: // a shorter month has no 31st
		return min(startOfMonth(n)+core.Date(day-1), startOfMonth(n+1)-1)
	case core.MonthlyInArrears:
		return startOfMonth(n)
	}
	return core.MaxDate
}
