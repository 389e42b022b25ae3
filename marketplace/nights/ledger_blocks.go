package nights

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// BlockEnds cuts time into whole quarters, joins them until each block has enough guests, and returns the day after each
// block that has ended. It starts with the blocks that papers have already used, so that no later news can move those.
func BlockEnds(fixed []core.Date, stays []Stay, enough int, today core.Date) []core.Date {
	const quarter = 3
	today = min(max(today, core.MinDate), core.MaxDate)
	ends := slices.DeleteFunc(slices.Clone(fixed), func(end core.Date) bool { return end > today })
	from := earliestNight(stays, today)
	if len(ends) > 0 {
		from = ends[len(ends)-1]
	}
	for month := (core.MonthIndex(from)/quarter + 1) * quarter; core.MonthStart(month) <= today; month += quarter {
		if end := core.MonthStart(month); guestsKnownIn(stays, core.Range{From: from, To: end}) >= enough {
			ends, from = append(ends, end), end
		}
	}
	return ends
}

func earliestNight(stays []Stay, latest core.Date) core.Date {
	for i := range stays {
		if stays[i].Occupied().Nights() > 0 {
			latest = min(latest, stays[i].Occupied().From)
		}
	}
	return latest
}

// FixedBlocks reads the [core.BlocksFixed] statements, oldest first. If 2 computers disagreed, the earlier paper counts.
func FixedBlocks(statements []command.Statement) (ends []core.Date) {
	for _, s := range statements {
		if f, ok := s.Fact.(*core.BlocksFixed); ok && len(f.Ends) > len(ends) && slices.Equal(f.Ends[:len(ends)], ends) {
			ends = f.Ends
		}
	}
	return ends
}

// FixBlocks records the blocks that a board paper uses. It writes nothing for someone who cannot speak for the scheme.
type FixBlocks struct{ Ends []core.Date }

// Decide implements [command.Command].
func (c FixBlocks) Decide(v command.View) ([]core.Draft, error) {
	fixed := &core.BlocksFixed{Ends: c.Ends}
	if !fixed.Allows(v.System(), v.Actor(), core.DateOf(v.Now())) {
		return nil, nil
	}
	return []core.Draft{{Fact: fixed}}, nil
}

// guestsKnownIn counts the guests who had a night in a period, going by what was recorded before it ended.
func guestsKnownIn(stays []Stay, period core.Range) int {
	guests := map[core.ID]bool{}
	for i := range stays {
		s := &stays[i]
		nights := core.RangeOrZero(s.Occupied().Clip(period))
		importedLater := s.Imported != nil && s.NotedOn >= period.To
		if importedLater || nights.Nights() <= s.notedLater(nights, period.To) {
			continue
		}
		for _, guest := range s.Persons {
			guests[guest] = true
		}
	}
	return len(guests)
}
