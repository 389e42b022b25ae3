package payment

import "settle.example/settle/marketplace/core"

// Cost returns the rent that the trust pays with its own money, by booking, for the nights slept in some whole months.
func (b *Books) Cost(months core.Range) map[core.ID]core.Pence {
	cost := map[core.ID]core.Pence{}
	owed, _ := b.owed(b.index(), func(m trustMonth) bool { return months.From <= m.month && m.month < months.To })
	for a, rows := range owed {
		if !a.fromGuest {
			cost[a.booking] += total(rows).Owed
		}
	}
	return cost
}

// LacksPayer reports whether nobody is recorded as paying for a stay in some whole months, so that the cost may be higher.
func (b *Books) LacksPayer(months core.Range) bool {
	_, noPayer := b.owed(b.index(), func(m trustMonth) bool { return months.From <= m.month && m.month < months.To })
	return len(noPayer) > 0
}
