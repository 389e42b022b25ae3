package payment

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Payee is who receives some rent. It tells hosts apart, even if they have the same name or none.
type Payee struct {
	ID  core.ID // a member, or else the home or room of a host who is not one
	Org string  // instead, for an organisation's room
}

// Reference identifies the payee to finance. An organisation's is its code.
func (p Payee) Reference() string {
	if p.ID.IsZero() {
		return p.Org
	}
	return Reference(p.ID)
}

const referencePrefix, referenceDigits = "H-", 10

// Reference returns what identifies a host in the lists for finance. The letter stops a spreadsheet reading it as a number.
func Reference(host core.ID) string { return referencePrefix + host.String()[:referenceDigits] }

// ParseReference returns a typed payee reference as [Reference] writes it, or "" for any other text.
func ParseReference(text string) string {
	digits, found := strings.CutPrefix(strings.ToUpper(strings.TrimSpace(text)), referencePrefix)
	if !found || len(digits) != referenceDigits || strings.Trim(digits, "0123456789ABCDEF") != "" {
		return ""
	}
	return referencePrefix + strings.ToLower(digits)
}

// HowRecovered tells a host what happens to rent that was overpaid.
const HowRecovered = "We will deduct this from later rent, or ask you to repay it."

// Sums says what is left of some rent. Owed less Paid always equals ToPay less ToRecover, and those are never negative.
type Sums struct {
	Owed, Paid, ToPay, ToRecover core.Pence
}

// Add adds other sums to these.
func (s *Sums) Add(other Sums) {
	s.Owed += other.Owed
	s.Paid += other.Paid
	s.ToPay += other.ToPay
	s.ToRecover += other.ToRecover
}

// Headline returns words such as "To pay: £14.00. Already paid: £308.00."
func (s Sums) Headline() string {
	words := "To pay: " + s.ToPay.String() + "."
	if s.Paid > 0 {
		words += " Already paid: " + s.Paid.String() + "."
	}
	if s.ToRecover > 0 {
		words += " To recover: " + s.ToRecover.String() + "."
	}
	return words
}

// Balance is one payee's part of a month's list.
type Balance struct {
	Payee
	Sums
	Name     string          // empty in a [RentpaidMonth]
	Missed   core.Pence      // the part of ToPay that was returned, or left out of a payment
	Payments RentpaidAmounts // oldest first
	LastSent core.Date       // when finance got the newest row that is open

	// Only a [RentpaidMonth] has these.
	Lowered core.Pence       // how much missed rent has gone down since it was exported
	Open    []core.PayeePaid // the open rows, if it is unsettled
}

// Unsettled reports whether the payee needs more than the list's own payment.
func (b Balance) Unsettled() bool { return b.Missed > 0 || b.ToRecover > 0 }

// Balances has each payee of a list once.
type Balances []Balance

// Total adds up the balances. One payee's debt never lowers what the others are paid.
func (all Balances) Total() (sum Sums) {
	for _, b := range all {
		sum.Add(b.Sums)
	}
	return sum
}

// Of returns one payee's balance, which may be zero.
func (all Balances) Of(payee Payee) Balance {
	for i := range all {
		if all[i].Payee == payee {
			return all[i]
		}
	}
	return Balance{}
}

// Where returns the balances that pass a test.
func (all Balances) Where(wanted func(Balance) bool) Balances {
	return slices.DeleteFunc(slices.Clone(all), func(b Balance) bool { return !wanted(b) })
}

// RentpaidStay is what a list has for one booking's nights in one month.
type RentpaidStay struct {
	Payee
	Sums
	Booking           core.ID
	Month             core.Date
	Nights            int
	Host, Guest, Room string
	Calculation       string
}

// Marking is a command that records a payment. Package caution asks what it leaves out.
type Marking interface {
	command.Command
	Surprises() []string
}
