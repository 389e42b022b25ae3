package payment

import (
	"maps"
	"slices"

	"settle.example/settle/internal/rentpaid"
	"settle.example/settle/marketplace"
)

// Review returns every month that has rent, and the [Books.Changes]. A reader with hidden nights gets neither.
func (b *Books) Review() (rentpaid.Months, []Change) {
	if b.hidesNightsBefore(marketplace.MaxDate) {
		return nil, nil
	}
	lists := b.unreplaced()
	unexported := b.unexported(lists, everyMonth)
	changes := changesIn(lists, unexported)
	months := b.monthsOf(lists, unexported)
	for i, m := range months {
		if m.State != rentpaid.NotSent && slices.ContainsFunc(changes, func(c Change) bool { return c.Month == m.First }) {
			months[i].State = rentpaid.Changed
		}
	}
	return months, changes
}

func (b *Books) monthsOf(lists []*exported, unexported []marketplace.RentRow) (all rentpaid.Months) {
	months, wasSent := map[marketplace.Date]*rentpaid.Month{}, map[marketplace.Date]bool{}
	monthFor := func(day marketplace.Date) *rentpaid.Month {
		days := monthOf(day)
		if months[days.From] == nil {
			months[days.From] = &rentpaid.Month{First: days.From, State: rentpaid.Paid, Ended: days.To <= b.Today}
		}
		return months[days.From]
	}
	for _, list := range lists {
		switch {
		case !list.counts:
		case list.withdrawn():
			unexported = append(slices.Clip(unexported), list.Rows...)
		default:
			wasSent[list.Month] = true
			if len(list.twins(lists)) > 0 {
				monthFor(list.Month).Twice = true
			}
			for _, r := range list.history() {
				r.addTo(monthFor(list.Month))
			}
		}
	}
	for _, r := range unexported {
		m := monthFor(r.From)
		m.NotSent += r.Owed
		m.Due = m.Due || m.Ended && !r.Adjusts
		m.State = rentpaid.NotSent
		if wasSent[m.First] {
			m.State = rentpaid.Changed
		}
	}
	for _, first := range slices.Sorted(maps.Keys(months)) {
		all = append(all, *months[first])
	}
	return all
}

// addTo leaves a month paid only if all its rows are.
func (r sentRow) addTo(m *rentpaid.Month) {
	if r.paid == nil {
		m.Sent += r.Owed
		m.State, m.On = rentpaid.Sent, r.sent.on
		return
	}
	m.Paid += r.Owed
	if m.State == rentpaid.Paid {
		m.On = r.paid.paidOn
	}
}

// Progress returns the month's own entry in Months. Its State is empty if it has none.
func (m *Month) Progress() rentpaid.Month {
	for _, each := range m.Months {
		if each.First == m.Days.From {
			return each
		}
	}
	return rentpaid.Month{}
}

// OtherMonths names the rent that would still not be sent after exporting this list. It is empty if there is none.
func (m *Month) OtherMonths() string {
	others := m.Months.Due().Where(func(other rentpaid.Month) bool {
		return other.First > m.Days.From || other.First < m.Days.From && other.State == rentpaid.NotSent
	})
	if len(others) == 0 {
		return ""
	}
	return "Another " + others.NotSent().String() + " has not been sent to finance, for " + others.Names() + ". Export each month separately."
}
