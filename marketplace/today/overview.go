package today

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// OverviewFilter chooses who is in an overview.
type OverviewFilter struct {
	// GapFilter lists everyone who lacks something, and everyone else who lands within its days. The default is
	// [arrivals.PlannedAhead], so that nobody leaves the list as soon as their overdue bed is booked.
	arrivals.GapFilter
	// Lacking leaves out everyone who lacks nothing yet. The rest are the people whom the Home page counts.
	Lacking bool
	// EveryOrg gives a coordinator the people at every trust.
	EveryOrg bool
}

// Person is one row of an overview. Lacks is empty if nothing needs attention yet.
type Person struct {
	arrivals.GapRow
	Airport, Flight string
	Ready           arrivals.Readiness
	Providers       arrivals.Providers
	Stay            arrivals.PresentStay // see [arrivals.Journey.ListedStay]
	PackSent        arrivals.TickStep    // records that the pack has been sent with the plans as they are in this row
}

// Overview returns the people in the reader's care with the state of their needs. The most pressing come first.
// The store adds the flights.
func Overview(src Source, rows *Rows, f OverviewFilter) []Person {
	r := newReader(src, rows)
	if f.EveryOrg && r.me.Roles.Has(core.RoleCoordinator) { // closed and old records only have their gaps
		for i := range rows.Gaps {
			if org := rows.Gaps[i].Org; !r.responsibleFor(org) {
				r.affairs.Orgs = append(r.affairs.Orgs, org)
			}
		}
	}
	var listed []arrivals.GapRow
	people, neededBy := map[core.ID]Person{}, map[core.ID]core.Date{}
	r.eachInCare(f.GapFilter, func(j *arrivals.Journey, gaps []command.Gap) {
		lands := j.Lands.Date()
		if j.Colleague && !f.Lacking {
			return
		}
		soon := lands >= j.Today && lands <= j.Today+core.Date(cmp.Or(f.Within, arrivals.PlannedAhead))
		row := j.Lacks(gaps, r.now, f.Within)
		if len(row.Lacks) == 0 && !rows.Overview.Everyone && (f.Lacking || !soon && j.Leads) {
			return
		}
		ready := j.Readiness(gaps, r.now)
		if displaced := r.markDisplaced(j, ready); displaced || lands >= j.Today && !hasEssentials(ready) {
			neededBy[j.Arrival] = max(lands, j.Today)
		}
		listed = append(listed, row)
		people[j.Arrival] = Person{Ready: ready, Providers: j.Providers, Stay: j.ListedStay(), PackSent: j.Tick(core.StepPack, core.StepDone, 0)}
	})
	r.sortByUrgency(listed, neededBy)
	all := make([]Person, 0, len(people))
	for _, row := range listed {
		p := people[row.Arrival]
		if !rows.Overview.Unworded || row.Arrival == rows.Overview.Except {
			row.Name, row.Act = r.ArrivalName(row.Arrival), r.bestAction(&row)
		}
		p.GapRow = row
		all = append(all, p)
	}
	return all
}

func hasEssentials(ready arrivals.Readiness) bool {
	return min(ready[arrivals.WantBed].State, ready[arrivals.WantPickup].State, ready[arrivals.WantPack].State) >=
		arrivals.ProvisionDone
}

var helpWants = map[core.OfferKind]arrivals.Want{
	core.OfferPickup: arrivals.WantPickup, core.OfferBuddy: arrivals.WantBuddy,
}

// markDisplaced marks a need while an agreement with someone who is stopped has yet to be ended. It gives no reason.
func (r *reader) markDisplaced(j *arrivals.Journey, ready arrivals.Readiness) (marked bool) {
	for _, x := range r.rows.Safety.Displaced {
		want := arrivals.WantBed
		if x.Booking == nil {
			want = helpWants[x.Offer.Facts.Kind]
		}
		if !j.Leads || !slices.Contains(x.Guests, j.Arrival) {
			continue
		}
		marked = true
		if ready[want].State >= arrivals.ProvisionDone { // otherwise its gap says more
			ready[want] = arrivals.Provided{State: arrivals.ProvisionToCheck, Label: "Check", Note: "Not available"}
		}
	}
	return marked
}
