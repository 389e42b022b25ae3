package payment

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// State is how far some rent has got from a trust to its host, as the monthly lists show. Rent that a guest pays
// directly to the host has none. Scripts read these codes.
type State string

// The states. Only a month can have changed, or lack a payer.
const (
	NotSent State = "not_sent"
	Sent    State = "sent"
	Changed State = "changed"
	Paid    State = "paid"
	NoPayer State = "no_payer"
)

// Amount is rent for one stay in one month. It is negative if it corrects an amount that was too high.
type Amount struct {
	Booking core.ID
	Month   core.Date  // the first day of the month of its nights
	Nights  core.Range `json:"-"` // empty if it only corrects rounding
	Pence   core.Pence
	State   State
	On      core.Date // when it was sent or paid; zero if that is not recorded

	Missed   bool // it was sent, but its payment was returned or left out
	Recovery bool // its payee's total is negative, so the money goes back to the trust
	Untold   bool `json:"-"` // it would show an early departure, and no lead has told the host

	Exported, Marked Step    // who sent it to finance, and who marked it as paid; either may be zero
	List             ListKey // that has it; zero if it is not sent
}

// ListKey identifies a trust's list for a month.
type ListKey struct {
	Org   string
	Month core.Date
}

// Step is the entry that moved some rent on.
type Step struct {
	Ref   core.Ref
	Clock core.Clock
}

// Status returns words such as "paid on 5 February 2027".
func (a Amount) Status() string {
	switch {
	case a.State == NotSent:
		return "not sent to finance yet"
	case a.State == Sent && a.Recovery:
		return "not recorded as repaid to the trust"
	case a.Recovery:
		return "repaid to the trust on " + a.On.Long()
	case a.Missed && a.Pence < 0:
		return "not deducted yet"
	case a.Missed:
		return "not paid yet"
	case a.State == Sent:
		return "sent to finance on " + a.On.Long()
	case a.On.IsZero():
		return "paid (date not recorded)"
	case a.Pence < 0:
		return "deducted on " + a.On.Long()
	}
	return "paid on " + a.On.Long()
}

// Amounts is some rent, oldest month first.
type Amounts []Amount

// HostRentSource is the store.
type HostRentSource interface {
	// HostRent returns the rent that trusts owe or have paid to a host, or for one room, as far as the user may see it.
	HostRent(ctx context.Context, host core.ID) (Amounts, error)
}

// ReadAmounts returns the rent of one booking, for its host or a lead.
func ReadAmounts(ctx context.Context, from HostRentSource, b *bookings.BookingRow) (Amounts, error) {
	if b.ArrivedOn.IsZero() && b.State.Open() {
		return nil, nil
	}
	all, err := from.HostRent(ctx, b.Room)
	return all.Of(b.Booking), err
}

// Of returns the amounts of one stay.
func (all Amounts) Of(booking core.ID) Amounts {
	return slices.DeleteFunc(slices.Clone(all), func(a Amount) bool { return a.Booking != booking })
}

// Told returns the amounts that may be announced to the host.
func (all Amounts) Told() Amounts {
	return slices.DeleteFunc(slices.Clone(all), func(a Amount) bool { return a.Untold })
}

// Total adds up the amounts in one state.
func (all Amounts) Total(state State) (sum core.Pence) {
	for _, a := range all {
		if a.State == state {
			sum += a.Pence
		}
	}
	return sum
}

// ToRecover returns what the host has to give back. The total that is [Sent] has it taken off.
func (all Amounts) ToRecover() (sum core.Pence) {
	for _, a := range all {
		if a.State == Sent && a.Recovery {
			sum -= a.Pence
		}
	}
	return sum
}

// ByMonth joins the amounts that have the same month, state and date, whatever their stay.
func (all Amounts) ByMonth() (joined Amounts) {
	for _, a := range all {
		like := Amount{Month: a.Month, State: a.State, On: a.On, Missed: a.Missed, Recovery: a.Recovery}
		i := slices.IndexFunc(joined, func(b Amount) bool {
			b.Pence = 0
			return b == like
		})
		if i < 0 {
			i = len(joined)
			joined = append(joined, like)
		}
		joined[i].Pence += a.Pence
	}
	slices.SortStableFunc(joined, func(a, b Amount) int { return cmp.Compare(a.Month, b.Month) })
	return slices.DeleteFunc(joined, func(a Amount) bool { return a.Pence == 0 })
}

// Lines returns sentences such as "January 2027: £200.00 paid on 5 February 2027."
func (all Amounts) Lines() (lines []string) {
	for _, a := range all.ByMonth() {
		amount := a.Pence.String()
		if a.Pence < 0 {
			amount = "a reduction of " + (-a.Pence).String() + ","
		}
		lines = append(lines, a.Month.Time().Format("January 2006")+": "+amount+" "+a.Status()+".")
	}
	return lines
}

// Summary gives the total in each state. It is empty if there is no rent.
func (all Amounts) Summary() string {
	var sentences []string
	add := func(sum core.Pence, words string) {
		if sum > 0 {
			sentences = append(sentences, sum.String()+words)
		} else if sum < 0 {
			sentences = append(sentences, "A reduction of "+(-sum).String()+words)
		}
	}
	add(all.Total(NotSent), " has not been sent to finance.")
	add(all.Total(Sent)+all.ToRecover(), " has been sent to finance, but is not marked as paid.")
	add(all.Total(Paid), " has been paid.")
	add(all.ToRecover(), " is to be repaid to the trust, unless that has already been done.")
	return strings.Join(sentences, " ")
}

// FirstUnsent returns the first month in which a stay has rent that no list has had, or zero. The amounts are in date order.
func (all Amounts) FirstUnsent() core.Date {
	for _, a := range all {
		ofMonth := slices.DeleteFunc(all.Of(a.Booking), func(other Amount) bool { return other.Month != a.Month })
		if ofMonth.Total(NotSent) > 0 {
			return a.Month
		}
	}
	return 0
}
