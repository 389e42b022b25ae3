package payment

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// balance returns what each payee of one month's list is owed, has been paid and is still to be paid. It also gives each
// row its share. Every screen, task, statement and file takes those figures from here.
func balance(rows []sentRow) (all Balances) {
	byPayee := map[Payee][]*sentRow{}
	for i, r := range rows {
		if byPayee[r.payee] == nil {
			all = append(all, Balance{Payee: r.payee})
		}
		byPayee[r.payee] = append(byPayee[r.payee], &rows[i])
	}
	for i := range all {
		b, own := &all[i], byPayee[all[i].Payee]
		setSums(own)
		for _, r := range own {
			r.balance = b
			b.Add(r.sums)
			if r.paid == nil && r.sent != nil {
				b.LastSent = max(b.LastSent, r.sent.on)
			}
			if r.missed() || r.paid == nil && r.marked != nil {
				b.Missed += r.Owed
			}
		}
		b.Missed = max(0, min(b.Missed, b.ToPay))
		b.Payments = paymentsOf(own)
	}
	return all
}

// setSums takes one payee's open reductions off their open rent, so that no row asks finance to pay a negative amount.
func setSums(rows []*sentRow) {
	var reductions []*sentRow
	for _, r := range rows {
		r.sums = Sums{Owed: r.Owed}
		switch {
		case r.paid != nil:
			r.sums.Paid = r.Owed
		case r.Owed < 0:
			r.sums.ToRecover = -r.Owed
			reductions = append(reductions, r)
		default:
			r.sums.ToPay = r.Owed
		}
	}
	for _, anyStay := range []bool{false, true} { // the rent that it corrects comes first
		for _, less := range reductions {
			for _, r := range slices.Backward(rows) {
				if anyStay || r.Booking == less.Booking && monthOf(r.From) == monthOf(less.From) {
					taken := min(r.sums.ToPay, less.sums.ToRecover)
					r.sums.ToPay -= taken
					less.sums.ToRecover -= taken
				}
			}
		}
	}
}

func paymentsOf(rows []*sentRow) (all Amounts) {
	for _, r := range rows {
		if r.paid == nil {
			continue
		}
		i := slices.IndexFunc(all, func(a Amount) bool { return a.Marked == r.paid.step })
		if i < 0 {
			all = append(all, r.amount())
		} else {
			all[i].Pence += r.Owed
		}
	}
	slices.SortStableFunc(all, func(x, y Amount) int { return cmp.Compare(x.On, y.On) })
	return all
}

// balanced returns the rows of the month's list, and their payees by name.
func (m *Month) balanced() ([]sentRow, Balances) {
	rows, names := m.List.history(), map[Payee]string{}
	for i, r := range rows {
		host := m.payee(r)
		rows[i].payee, names[host.key] = host.key, host.Name
	}
	all := slices.Clone(balance(rows)) // the rows point into the original
	for i := range all {
		all[i].Name = names[all[i].Payee]
	}
	slices.SortStableFunc(all, func(x, y Balance) int { return cmp.Compare(x.Name, y.Name) })
	return rows, all
}

// Balances says what the month's list asks finance to pay to each host now.
func (m *Month) Balances() Balances {
	_, all := m.balanced()
	return all
}

// Stays divides [Month.Balances] by stay. A correction joins the rent that it corrects, if the list has both.
func (m *Month) Stays() (all []StayBalance) {
	places, owed := map[StayBalance]int{}, map[StayBalance][]core.RentRow{}
	for _, r := range m.tableRows() {
		key := StayBalance{Payee: r.host.key, Booking: r.Booking, Month: monthOf(r.From).From}
		if _, known := places[key]; !known {
			places[key] = len(all)
			all = append(all, key)
		}
		s := &all[places[key]]
		s.Host = r.host.Name
		s.Guest = cmp.Or(s.Guest, r.guest)
		s.Room = r.room
		if !r.booked {
			s.Add(r.sums)
			owed[key] = append(owed[key], r.RentRow)
			s.Nights = roomNights(owed[key])
			s.Calculation = nights.RentCalculation(s.Calculation, r.Nights, r.Week, r.Owed)
		}
	}
	return all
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
	Name     string     // empty in a [MonthProgress]
	Missed   core.Pence // the part of ToPay that was returned, or left out of a payment
	Payments Amounts    // oldest first
	LastSent core.Date  // when finance got the newest row that is open

	// Only a [MonthProgress] has these.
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

// StayBalance is what a list has for one booking's nights in one month.
type StayBalance struct {
	Payee
	Sums
	Booking           core.ID
	Month             core.Date
	Nights            int
	Host, Guest, Room string
	Calculation       string
}
