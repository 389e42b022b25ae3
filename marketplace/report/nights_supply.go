package report

import (
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// SupplyLabel names a [nights.Stay.supplyCode].
func SupplyLabel(code string) string {
	switch code {
	case core.SupplyHome.String():
		return "Staff homes"
	case core.SupplyTrust.String():
		return "Trust rooms"
	case core.SupplyUniversity.String():
		return "University rooms"
	}
	return "Not recorded"
}

// onlyKind returns the row that has every night slept, if one does.
func onlyKind(rows []nights.Row) (only nights.Row, ok bool) {
	slept := slices.DeleteFunc(slices.Clone(rows), func(r nights.Row) bool { return r.Nights == 0 })
	if len(slept) != 1 {
		return only, false
	}
	return slept[0], true
}

// NightsIn returns the nights in one kind of supply, as they may be shown beside the ledger's total. The kinds add up
// to that total, so they are protected together.
func (l Ledger) NightsIn(supply string) Cell {
	_, total, _ := l.Published()
	l.Rows, l.By = l.Supply, nights.BySupply
	rows, sum, _ := l.Published()
	if total.Nights == Suppressed() || sum.Nights == Suppressed() || len(rows) == 0 && l.Whole.Nights > 0 {
		return Suppressed()
	}
	if i := slices.IndexFunc(rows, func(r NightsRow) bool { return r.Supply == supply }); i >= 0 {
		return rows[i].Published.Nights
	}
	return Int(0)
}

// InStaffHomes is [Ledger.NightsIn] for a figure that is read alone. Stays with no recorded room may also have been in staff homes.
func (l Ledger) InStaffHomes() Cell {
	known := l.NightsIn(core.SupplyHome.String())
	switch {
	case known == Suppressed():
		return l.fewestInStaffHomes()
	case l.NightsIn(nights.SupplyNotRecorded) == Int(0):
		return known
	case known == Int(0):
		return Text(NotKnown)
	}
	return Text("At least " + known.String())
}

// fewestInStaffHomes gives a minimum for nights that are only hidden because they would reveal a small remainder. It stays
// well below what a reader can work out from the total, so that the remainder could be a whole month's stay.
func (l Ledger) fewestInStaffHomes() Cell {
	const step, margin = 100, 30
	var home nights.Row
	hidden := 0
	for _, row := range l.Supply {
		if row.Supply == core.SupplyHome.String() {
			home = row
		}
		if l.NightsIn(row.Supply) == Suppressed() {
			hidden += row.Nights
		}
	}
	_, total, _ := l.Published()
	fewest := min(home.Nights, hidden-margin) / step * step
	if fewest <= 0 || traceable(home).People < smallest || total.Nights == Suppressed() {
		return Suppressed()
	}
	return Text("At least " + Int(int64(fewest)).String())
}

// MayShowSupply reports whether the nights in staff homes can be given beside the rows. Beside a university's row, for
// example, they could reveal a hidden one.
func (l Ledger) MayShowSupply() bool {
	return l.Internal || l.By == 0 || l.By == nights.ByMonth || l.By == nights.BySupply
}

func (l Ledger) staffHomesSentence() string {
	if len(l.Supply) == 0 || !l.MayShowSupply() || l.InStaffHomes() == Suppressed() {
		return ""
	}
	return "Nights slept in staff homes: " + l.InStaffHomes().String() + "."
}
