// Package rentpaid says how far rent has got from a trust to its host: not sent to finance, sent, or paid. Package
// payment works it out from the monthly lists. Rent that a guest pays directly to the host is not included.
package rentpaid

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/marketplace"
)

// State is how far some rent has got. Scripts read these codes.
type State string

// The states. Only a month can have changed.
const (
	NotSent State = "not_sent"
	Sent    State = "sent"
	Changed State = "changed"
	Paid    State = "paid"
)

// Amount is rent for one stay in one month. It is negative if it corrects an amount that was too high.
type Amount struct {
	Booking marketplace.ID
	Month   marketplace.Date // the first day of the month of its nights
	Pence   marketplace.Pence
	State   State
	On      marketplace.Date // when it was sent or paid; zero if that is not recorded

	Exported, Marked Step // who sent it to finance, and who marked it as paid; either may be zero
}

// Step is the entry that moved some rent on.
type Step struct {
	Ref   marketplace.Ref
	Clock marketplace.Clock
}

// Status returns words such as "paid on 5 February 2027".
func (a Amount) Status() string {
	switch {
	case a.State == NotSent:
		return "not sent to finance yet"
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

// Source is the store.
type Source interface {
	// HostRent returns the rent that trusts owe or have paid to a host, or for one room, as far as the user may see it.
	HostRent(ctx context.Context, host marketplace.ID) (Amounts, error)
}

// OfStay returns the rent of one booking, for its host or a lead.
func OfStay(ctx context.Context, from Source, b *marketplace.BookingRow) (Amounts, error) {
	if b.ArrivedOn.IsZero() && b.State.Open() {
		return nil, nil
	}
	all, err := from.HostRent(ctx, b.Room)
	return all.Of(b.Booking), err
}

// Of returns the amounts of one stay.
func (all Amounts) Of(booking marketplace.ID) Amounts {
	return slices.DeleteFunc(slices.Clone(all), func(a Amount) bool { return a.Booking != booking })
}

// Total adds up the amounts in one state.
func (all Amounts) Total(state State) (sum marketplace.Pence) {
	for _, a := range all {
		if a.State == state {
			sum += a.Pence
		}
	}
	return sum
}

// ByMonth joins the amounts that have the same month, state and date, whatever their stay.
func (all Amounts) ByMonth() (joined Amounts) {
	for _, a := range all {
		i := slices.IndexFunc(joined, func(b Amount) bool { return a.Month == b.Month && a.State == b.State && a.On == b.On })
		if i < 0 {
			i = len(joined)
			joined = append(joined, Amount{Month: a.Month, State: a.State, On: a.On})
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
	add := func(state State, words string) {
		if sum := all.Total(state); sum > 0 {
			sentences = append(sentences, sum.String()+words)
		} else if sum < 0 {
			sentences = append(sentences, "A reduction of "+(-sum).String()+words)
		}
	}
	add(NotSent, " has not been sent to finance.")
	add(Sent, " has been sent to finance, but is not marked as paid.")
	add(Paid, " has been paid.")
	return strings.Join(sentences, " ")
}

// Reference returns what identifies a host in the lists for finance. The letter stops a spreadsheet reading it as a number.
func Reference(host marketplace.ID) string { return "H-" + host.String()[:10] }

// Check is a reason to look at a stay before paying its rent.
type Check struct {
	Booking     marketplace.ID
	Label, Text string
}
