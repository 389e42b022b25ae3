package progress

import (
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

func publishCount(n int) int {
	if rounded, shown := report.PublishPeople(n).Number(); shown {
		return int(rounded)
	}
	return core.FigureWithheld
}

func isSmall(n int) bool { return publishCount(n) == core.FigureWithheld }

// span is the exact counts that a published count, or a sum of them, could represent.
type span struct{ low, high int }

func spanOf(published int) span {
	switch published {
	case 0:
		return span{}
	case core.FigureWithheld:
		return span{1, 7}
	}
	return span{published - 2, published + 2}
}

func (y Year) sumOf(groups []Choice, measure string) (sum span) {
	for _, g := range groups {
		s := spanOf(y.Groups[g.Key].Counts[measure])
		sum.low, sum.high = sum.low+s.low, sum.high+s.high
	}
	return sum
}

// suppress withholds the rounded counts that say anything about a star. Rounding alone is not enough: if 10, 10 and a
// star add up to 15, they must be 8, 8 and 1. The total goes first, then the staff groups, which add up to it too.
//
// It acts whenever a star is narrowed down, not only when it is revealed, or the extra stars would be a clue themselves.
func (y Year) suppress() {
	total := Groups[:1]
	for _, m := range Measures {
		if y.narrowsStar(m.Key, total, trainingGroups, staffGroups) {
			y.withhold(m.Key, total)
		}
		if y.narrowsStar(m.Key, trainingGroups, staffGroups) {
			y.withhold(m.Key, staffGroups)
		}
	}
	for key, g := range y.Groups {
		if g.Counts[Leavers] <= 0 { // the reason of a few leavers is personal
			g.Reason = ""
			y.Groups[key] = g
		}
	}
}

// narrowsStar reports whether two breakdowns of the same people rule out any of 1 to 7 for a star.
func (y Year) narrowsStar(measure string, breakdowns ...[]Choice) bool {
	star := spanOf(core.FigureWithheld)
	for _, groups := range breakdowns {
		if !slices.ContainsFunc(groups, func(g Choice) bool { return y.Count(g.Key, measure) == report.Suppressed() }) {
			continue
		}
		sum := y.sumOf(groups, measure)
		for _, others := range breakdowns {
			// Sums that cannot be equal show only that a breakdown is incomplete.
			other := y.sumOf(others, measure)
			if slack := min(other.high-sum.low, sum.high-other.low); slack >= 0 && slack < star.high-star.low {
				return true
			}
		}
	}
	return false
}

func (y Year) withhold(measure string, groups []Choice) {
	for _, g := range groups {
		if y.Groups[g.Key].Counts[measure] > 0 {
			y.putCount(g.Key, measure, core.FigureWithheld)
		}
	}
}
