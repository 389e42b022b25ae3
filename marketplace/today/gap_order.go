package today

import (
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// settledDays is how long after a landing a loose end stops being more pressing than the next arrivals.
const settledDays = 7

// The days by which rows are sorted when nothing is needed on a particular day.
var (
	stillToLand = core.MaxDate - 2
	hasLanded   = core.MaxDate - 1
)

// sortByUrgency puts first whoever needs something soonest. Then come the others who are still to land, and then loose
// ends of people who landed a while ago. neededBy gives the day of a need that is not among a row's lacks, if it has one.
func (r *reader) sortByUrgency(rows []arrivals.GapRow, neededBy map[core.ID]core.Date) {
	for i := range rows {
		row := &rows[i]
		for k := range row.Lacks {
			row.Lacks[k].By = r.dayNeeded(row, &row.Lacks[k])
		}
		by, ok := neededBy[row.Arrival]
		if !ok {
			if by = stillToLand; row.Lands.Date() < r.today {
				by = core.MaxDate
			}
		}
		row.Lacks = append(row.Lacks, arrivals.Lack{Want: arrivals.WantSteps, By: by}) // only for sorting
	}
	arrivals.SortGaps(rows)
	for i := range rows {
		last := len(rows[i].Lacks) - 1
		rows[i].Lacks = slices.Delete(rows[i].Lacks, last, last+1)
	}
}

func (r *reader) dayNeeded(row *arrivals.GapRow, l *arrivals.Lack) core.Date {
	switch lands := row.Lands.Date(); {
	case lands >= r.today && l.Want == arrivals.WantTidying: // such as a pack to send again
		return min(l.By, lands)
	case lands >= r.today-settledDays, l.Want == arrivals.WantContact, l.Want == arrivals.WantNextHome:
		return l.By
	case l.Want == arrivals.WantBed && (l.Gap == nil || isLost(l.Gap) || l.Gap.Nights.From >= r.today-settledDays):
		return l.By // someone who has had no bed in Settle for longer is probably housed outside it
	}
	return max(l.By, hasLanded)
}

// isLost reports whether a bed that someone counted on has fallen through.
func isLost(g *command.Gap) bool {
	return g.Kind == core.GapBed && g.Cause != command.CauseNone && g.Cause != command.CauseNotCome &&
		g.Cause != command.CauseDeclined
}
