package marketplace

import "slices"

// BlockEnds cuts time into whole quarters, joins them until each block has enough guests, and returns the day after each
// block that has ended. It starts with the blocks that papers have already used, so that no later news can move those.
func BlockEnds(fixed []Date, stays []Stay, enough int, today Date) []Date {
	const quarter = 3
	today = min(max(today, MinDate), MaxDate)
	ends := slices.DeleteFunc(slices.Clone(fixed), func(end Date) bool { return end > today })
	from := earliestNight(stays, today)
	if len(ends) > 0 {
		from = ends[len(ends)-1]
	}
	for month := (monthIndex(from)/quarter + 1) * quarter; monthStart(month) <= today; month += quarter {
		if end := monthStart(month); guestsKnownIn(stays, Range{from, end}) >= enough {
			ends, from = append(ends, end), end
		}
	}
	return ends
}

func earliestNight(stays []Stay, latest Date) Date {
	for i := range stays {
		if stays[i].Occupied().Nights() > 0 {
			latest = min(latest, stays[i].Occupied().From)
		}
	}
	return latest
}

// FixedBlocks reads the [BlocksFixed] statements, oldest first. If 2 computers disagreed, the earlier paper counts.
func FixedBlocks(statements []Statement) (ends []Date) {
	for _, s := range statements {
		if f, ok := s.Fact.(*BlocksFixed); ok && len(f.Ends) > len(ends) && slices.Equal(f.Ends[:len(ends)], ends) {
			ends = f.Ends
		}
	}
	return ends
}

// FixBlocks records the blocks that a board paper uses. It writes nothing for someone who cannot speak for the scheme.
type FixBlocks struct{ Ends []Date }

// Decide implements [Command].
func (c FixBlocks) Decide(v View) ([]Draft, error) {
	fixed := &BlocksFixed{Ends: c.Ends}
	if !fixed.allows(v.System(), v.Actor(), DateOf(v.Now())) {
		return nil, nil
	}
	return []Draft{{Fact: fixed}}, nil
}

// guestsKnownIn counts the guests who had a night in a period, going by what was recorded before it ended.
func guestsKnownIn(stays []Stay, period Range) int {
	guests := map[ID]bool{}
	for i := range stays {
		s := &stays[i]
		nights := some(s.Occupied().Clip(period))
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
