package intake

import (
	"cmp"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// rentRange holds weekly rents, with both its ends.
type rentRange struct{ least, most core.Pence }

func (r rentRange) has(week core.Pence) bool { return r.least <= week && week <= r.most }

// plausibleRents is wide, because a period is only ruled out if it gives a rent outside it.
var plausibleRents = rentRange{40_00, 350_00}

// isOnlyWeekly reports whether an amount is plausible for a week, but not for a night, a month or the whole stay.
func isOnlyWeekly(amount core.Pence, nights int) bool {
	ifMonthly := core.Pence(written.PerWeek(int64(amount), written.Month))
	couldBeTotal := amount >= core.Rent(plausibleRents.least, nights)
	return plausibleRents.has(amount) && !plausibleRents.has(7*amount) && !plausibleRents.has(ifMonthly) && !couldBeTotal
}

// weeklyAmounts returns which of a list's amounts without a period are weekly. They are those that can be nothing else,
// and any within a quarter of them. They must be most of the column, so that one part payment among totals proves nothing.
func weeklyAmounts(rows []*stayRow) rentRange {
	var amounts []core.Pence
	var least, most core.Pence
	for _, r := range rows {
		if !r.noPeriod {
			continue
		}
		amount := r.Stay.Week
		amounts = append(amounts, amount)
		if isOnlyWeekly(amount, r.Stay.Nights.Nights()) {
			least, most = min(cmp.Or(least, amount), amount), max(most, amount)
		}
	}
	weekly, within := rentRange{least - least/4, most + most/4}, 0
	for _, amount := range amounts {
		if weekly.has(amount) {
			within++
		}
	}
	if 2*within <= len(amounts) {
		return rentRange{}
	}
	return weekly
}

// checkRentPeriod rejects an amount without a period, unless Settle has it as the weekly rent or it can only be weekly.
func (l *stayList) checkRentPeriod(r *stayRow) {
	week := r.Stay.Week
	if !r.noPeriod || week == r.listedRent || r.was != nil && week == r.was.Week {
		return
	}
	l.plan.ask(AskRentPeriod)
	hadOtherPeriod := r.was != nil && !plausibleRents.has(r.was.Week) // as the user chose last time
	if l.weekly.has(week) && !hadOtherPeriod {
		l.plan.caution("Settle has read the amounts under “%s” as weekly rents, because no other period is likely. "+
			"If that is wrong, choose the rent period.", cmp.Or(r.heading("rent_week"), "Rent"))
		return
	}
	r.fail("rent_week", "It is not clear whether “%s” is for a week or for the whole stay. "+
		"Choose the rent period, or change the column’s heading to “Weekly rent” or “Total rent”.", spreadsheet.Short(r.text("rent_week")))
}
