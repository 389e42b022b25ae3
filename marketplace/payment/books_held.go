package payment

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

// Rent is held if its payment was returned or left out. If it then goes down, the reduction belongs on the same list.
// Otherwise one list would pay the host too much, and another would ask for money that they never had.

// stayMonth joins a booking's 2 accounts for a month, because a change of payer only moves rent between them.
type stayMonth struct {
	month   core.Date
	booking core.ID
}

func stayMonthOf(r core.RentRow) stayMonth { return stayMonth{monthOf(r.From).From, r.Booking} }

// lowering is a reduction of held rent that no list has yet.
type lowering struct {
	list     core.Date // the month that holds the rent
	payee    Payee
	held, by core.Pence
}

// lowerings gives each to one list. If several hold the rent, that is the one with most to pay.
func (b *Books) lowerings(lists []*exported, unexported []core.RentRow) map[stayMonth]lowering {
	change, all := map[stayMonth]core.Pence{}, map[stayMonth]lowering{}
	for _, r := range unexported {
		change[stayMonthOf(r)] += r.Owed
	}
	isLowered := func(r core.RentRow) bool { return r.Owed > 0 && change[stayMonthOf(r)] < 0 }
	for _, list := range lists {
		if !list.counts || !slices.ContainsFunc(list.Rows, isLowered) {
			continue
		}
		rows := sentRows(slices.DeleteFunc(slices.Clone(lists), func(l *exported) bool { return l.Month != list.Month }))
		balance(rows)
		for _, r := range rows {
			key := stayMonthOf(r.RentRow)
			isHeld := r.paid == nil && r.balance.Missed > 0 && r.payee == b.payeeOf(r.Booking)
			if isHeld && isLowered(r.RentRow) && r.balance.ToPay > all[key].held {
				all[key] = lowering{list.Month, r.payee, r.balance.ToPay, -change[key]}
			}
		}
	}
	return all
}

// payeeOf returns who a new row would be for.
func (b *Books) payeeOf(booking core.ID) Payee {
	return sentRow{}.payeeIn(b.Rooms[booking], b.Merges)
}

// leftForHeldLists returns the reductions of other lists' held rent that this list could not deduct.
func (b *Books) leftForHeldLists(l List, month core.Date, lists []*exported, fresh []core.RentRow) map[stayMonth]bool {
	open, left := map[Payee]core.Pence{}, map[stayMonth]bool{}
	for _, r := range l.history() {
		if r.paid == nil {
			open[r.payeeIn(b.Rooms[r.Booking], b.Merges)] += r.Owed
		}
	}
	for _, r := range fresh {
		open[b.payeeOf(r.Booking)] += r.Owed
	}
	for key, less := range b.lowerings(lists, fresh) {
		left[key] = less.list != month && open[less.payee] < 0
	}
	return left
}

// markLowered shows that a month needs exporting again.
func markLowered(m *MonthProgress, lowered map[stayMonth]lowering) {
	for _, less := range lowered {
		for i, b := range m.Balances {
			if less.list == m.First && less.payee == b.Payee {
				m.Balances[i].Lowered += less.by
				m.State = Changed
			}
		}
	}
}

// addOpenRows gives each unsettled payee the statements that would settle them.
func addOpenRows(balances Balances, lists []*exported) {
	if !slices.ContainsFunc(balances, Balance.Unsettled) {
		return
	}
	for _, list := range lists {
		rows := list.history()
		for i, b := range balances {
			isOpen := func(r sentRow) bool { return b.Unsettled() && r.payee == b.Payee && r.paid == nil }
			for _, draft := range aboutRows(core.PayeePaid{List: list.ref}, rows, isOpen) {
				balances[i].Open = append(balances[i].Open, *draft.Fact.(*core.PayeePaid))
			}
		}
	}
}

// checkAccount relates a row to the host's earlier lists and other months.
func (m *Month) checkAccount(r sentRow, add func(label, text string)) {
	name := m.payee(r).Name
	now := *r.balance
	recorded := m.audit.recorded.Of(r.payee)
	switch {
	case r.paid != nil:
		return
	case recorded.Lowered > 0 && m.isCopy:
		add("Rent has gone down", name+"’s rent has gone down by "+recorded.Lowered.String()+". "+
			"Do not pay this host from this copy. Ask the recruitment lead to export the month again.")
		return
	case recorded.Lowered > 0:
		add("Rent has gone down", name+"’s rent has gone down. This list replaces the "+recorded.ToPay.String()+" that was returned or left out. "+
			"If that has been paid since, do not pay this host again. That payment must be recorded in Settle.")
	case r.missed() && r.sums.ToPay > 0:
		add("Not paid", "An earlier payment to "+name+" was returned or left out, so “To pay” includes it. "+
			"Check that it has not been paid since.")
	case now.ToRecover < recorded.ToRecover:
		add("May already be recovered", "This list replaces the request to recover "+recorded.ToRecover.String()+" from "+name+", and allows for it. "+
			"If you have already recovered or invoiced it, ask the recruitment lead to record that and send a new copy.")
	}
	switch a := m.audit.otherMonths[r.payee].With(m.Days.From, now); {
	case a.Split() && now.Unsettled() && r.sums.ToPay+r.sums.ToRecover > 0:
		add("Still owed rent", splitNote(name, a))
	case r.sums.ToPay > 0:
		for _, other := range a.Overpaid {
			add("Overpaid on another list", "The list for "+other.Name()+" asked you to recover "+other.Balances[0].ToRecover.String()+
				" from "+name+". Do not deduct it here.")
		}
	}
}

// splitNote is the same on each of the account's lists.
func splitNote(host string, a Account) string {
	note := host + " is still owed rent for " + a.Held.Names() + ". Deduct the " + a.ToRecover.String() + " to recover for " +
		a.Overpaid.Names() + " from that rent before you ask for any money back. "
	if a.Lowered == 0 {
		note += "That leaves " + a.Net() + " in total. "
	}
	return note + "Do not deduct it if you have already deducted, recovered or invoiced it."
}
