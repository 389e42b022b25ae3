package core

import "settle.example/settle/internal/plural"

// Rent returns the cost of nights at a weekly rent, rounded to the nearest penny.
func Rent(week Pence, nights int) Pence {
	return (2*week*Pence(nights) + 7) / 14
}

// Night returns a seventh of a weekly rent, rounded to the nearest penny.
func (p Pence) Night() Pence { return Rent(p, 1) }

// PayerWords says who pays, as part of a sentence.
func (t PaymentTerms) PayerWords() string {
	switch {
	case t.Payer != PayerTrust:
		return "the guest pays"
	case t.Nights > 0:
		return "the trust pays for up to " + plural.Of(t.Nights, "night")
	case !t.Until.IsZero():
		return "the trust pays up to and including " + t.Until.Long()
	}
	return "the trust pays for every night"
}

// NightsBefore counts each night before a day once, because bookings overlap until a move is recorded.
func NightsBefore(all []Range, day Date) (count int) {
	for _, nights := range JoinRanges(all) {
		count += max(0, int(min(nights.To, day)-nights.From))
	}
	return count
}

// After returns the terms that are left for a stay that begins on a night. Only earlier nights count as used.
func (t PaymentTerms) After(used []Range, from Date) PaymentTerms {
	return t.Less(NightsBefore(used, from), from)
}

// Less is [PaymentTerms.After] for nights that have been counted.
func (t PaymentTerms) Less(used int, from Date) PaymentTerms {
	left := t.Nights - used
	switch {
	case left > 0:
		t.Nights = left
	case t.Nights > 0 || !t.Until.IsZero() && t.Until < from:
		t.Payer, t.Nights, t.Until = PayerGuest, 0, 0
	}
	return t
}
