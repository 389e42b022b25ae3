package marketplace

// BlockEnds cuts time into whole quarters, joins them until each block has enough guests, and returns the day after each
// block that has ended. A block only counts the nights that were recorded by its end, so a late record moves no block.
func BlockEnds(stays []Stay, enough int, today Date) (ends []Date) {
	const quarter = 3
	today = min(max(today, MinDate), MaxDate)
	from := today
	for i := range stays {
		if stays[i].Slept.Nights() > 0 {
			from = min(from, stays[i].Slept.From)
		}
	}
	for month := (monthIndex(from)/quarter + 1) * quarter; monthStart(month) <= today; month += quarter {
		if end := monthStart(month); guestsKnownIn(stays, Range{from, end}) >= enough {
			ends, from = append(ends, end), end
		}
	}
	return ends
}

// guestsKnownIn counts the guests who had a night in a period, going by what was recorded before it ended.
func guestsKnownIn(stays []Stay, period Range) int {
	guests := map[ID]bool{}
	for i := range stays {
		s := &stays[i]
		nights := some(s.Slept.Clip(period))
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
