package today

import (
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// GapList returns what each person in the reader's care lacks, the most pressing first.
func GapList(src Source, rows *Rows, f arrivals.GapFilter) (arrivals.GapList, error) {
	r := newReader(src, rows)
	all := r.listGaps(f)
	if f.Org != "" && !r.mayActFor(f.Org) && len(all.Rows)+len(all.Next) == 0 {
		return all, core.Errorf(core.Invalid, "Only coordinators and recruitment leads at %s can see what "+
			"its new colleagues still need.", command.OrgLabel(f.Org))
	}
	r.sortByUrgency(all.Rows, nil)
	for _, rows := range [][]arrivals.GapRow{all.Rows, all.Next} {
		for i := range rows {
			rows[i].Name, rows[i].Act = r.ArrivalName(rows[i].Arrival), r.bestAction(&rows[i])
		}
	}
	return all, nil
}

// listGaps returns the list unsorted, without names and actions. It includes everyone who has a gap on Home.
func (r *reader) listGaps(f arrivals.GapFilter) (all arrivals.GapList) {
	r.eachInCare(f, func(j *arrivals.Journey, gaps []command.Gap) {
		if row := j.Lacks(gaps, r.now, f.Within); len(row.Lacks) > 0 {
			all.Rows = append(all.Rows, row)
		} else if !j.Leads || core.LandedBy(j.Lands) >= r.now && len(all.Next) < NextShown {
			all.Next = append(all.Next, row)
		}
	})
	return all
}

func (r *reader) withRequests(j *arrivals.Journey) *arrivals.Journey {
	if r.rows.Requested == nil {
		return j
	}
	return j.WithRequests(r.rows.Requested[j.Arrival])
}

// eachInCare calls list for every journey in the reader's care, and for everyone else who has a gap.
func (r *reader) eachInCare(f arrivals.GapFilter, list func(*arrivals.Journey, []command.Gap)) {
	listed := make(map[core.ID]bool, len(r.rows.Journeys))
	for _, j := range r.rows.Journeys {
		if j.InCare && j.MayTick {
			listed[j.Arrival] = true
			list(r.withRequests(j.Journey), j.Gaps)
		}
	}
	for _, j := range r.rows.Colleagues {
		if j.InCare && len(j.AwaitedHelp()) > 0 {
			list(j.Journey, nil)
		}
	}
	for _, p := range r.plansWithGaps() {
		if listed[p.Arrival] || f.Org != "" && p.org != f.Org {
			continue
		}
		if j := r.Journey(p.Arrival); j != nil {
			gapsOnly := *r.withRequests(j)
			gapsOnly.Stopped, gapsOnly.MustMoveOn = true, false // other people are responsible for the steps
			list(&gapsOnly, p.gaps)
		}
	}
}

// bestAction deals with the worst lack that the reader can do something about now.
func (r *reader) bestAction(row *arrivals.GapRow) command.Way {
	mayAct := r.mayActFor(row.Org)
	for _, s := range r.OpenCalls()[row.Arrival] {
		if s.State != bookings.CallRanOut || !mayAct {
			continue
		}
		// Hosts who have not answered by now are no reason to wait.
		if _, best := r.describeNextTurn(&s); best != nil {
			return command.Way{Label: askNextBest, Do: best}
		}
		return command.Way{Label: "Find a room", Do: bookings.RequestBooking{Arrivals: s.People(), Dates: s.Nights}, Open: true}
	}
	for _, l := range row.Lacks {
		if l.Gap != nil && mayAct {
			if ways := arrivals.GapWays(r.View(), l.Gap, row.Arrival); len(ways) > 0 {
				return ways[0]
			}
		}
		if l.Way.Do != nil {
			return l.Way
		}
	}
	return arrivals.SeeJourney(row.Arrival)
}
