package payment

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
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

func paymentsOf(rows []*sentRow) (all RentpaidAmounts) {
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
func (m *Month) Stays() (all []RentpaidStay) {
	places, owed := map[RentpaidStay]int{}, map[RentpaidStay][]core.RentRow{}
	for _, r := range m.tableRows() {
		key := RentpaidStay{Payee: r.host.key, Booking: r.Booking, Month: monthOf(r.From).From}
		if _, known := places[key]; !known {
			places[key] = len(all)
			all = append(all, key)
		}
		s := &all[places[key]]
		s.Host, s.Guest, s.Room = r.host.Name, cmp.Or(s.Guest, r.guest), r.room
		if !r.booked {
			s.Add(r.sums)
			owed[key] = append(owed[key], r.RentRow)
			s.Nights = roomNights(owed[key])
			s.Calculation = bookings.Calculation(s.Calculation, r.Nights, r.Week, r.Owed)
		}
	}
	return all
}
