package today

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
)

// OverviewFilter chooses who is in an overview.
type OverviewFilter struct {
	// GapFilter lists everyone who lacks something, and everyone else who lands within its days. The default is
	// [marketplace.PlannedAhead], so that nobody leaves the list as soon as their overdue bed is booked.
	marketplace.GapFilter
	// Lacking leaves out everyone who lacks nothing yet. The rest are the people whom the Home page counts.
	Lacking bool
	// EveryOrg gives a coordinator the people at every trust.
	EveryOrg bool
}

// Person is one row of an overview. Lacks is empty if nothing needs attention yet.
type Person struct {
	marketplace.GapRow
	Airport, Flight string
	Ready           marketplace.Readiness
	Providers       marketplace.Providers
	PackSent        marketplace.TickStep // records that the pack has been sent with the plans as they are in this row
}

// Overview returns the people in the reader's care with the state of their needs. The most pressing come first.
// The store adds the flights.
func Overview(src Source, rows *taskrows.Rows, f OverviewFilter) []Person {
	r := newReader(src, rows)
	if f.EveryOrg && r.me.Roles.Has(marketplace.RoleCoordinator) { // closed and old records only have their gaps
		for i := range rows.Gaps {
			if org := rows.Gaps[i].Org; !r.responsibleFor(org) {
				r.affairs.Orgs = append(r.affairs.Orgs, org)
			}
		}
	}
	var listed []marketplace.GapRow
	people, neededBy := map[marketplace.ID]Person{}, map[marketplace.ID]marketplace.Date{}
	r.eachInCare(f.GapFilter, func(j *marketplace.Journey, gaps []marketplace.Gap) {
		lands := j.Lands.Date()
		if j.Colleague && !f.Lacking {
			return
		}
		soon := lands >= j.Today && lands <= j.Today+marketplace.Date(cmp.Or(f.Within, marketplace.PlannedAhead))
		row := j.Lacks(gaps, r.now, f.Within)
		if len(row.Lacks) == 0 && !rows.Overview.Everyone && (f.Lacking || !soon && j.Leads) {
			return
		}
		ready := j.Readiness(gaps, r.now)
		if displaced := r.markDisplaced(j, ready); displaced || lands >= j.Today && !hasEssentials(ready) {
			neededBy[j.Arrival] = max(lands, j.Today)
		}
		listed = append(listed, row)
		people[j.Arrival] = Person{Ready: ready, Providers: j.Providers, PackSent: j.Tick(marketplace.StepPack, marketplace.StepDone, 0)}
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

func hasEssentials(ready marketplace.Readiness) bool {
	return min(ready[marketplace.WantBed].State, ready[marketplace.WantPickup].State, ready[marketplace.WantPack].State) >=
		marketplace.ProvisionDone
}

var helpWants = map[marketplace.OfferKind]marketplace.Want{
	marketplace.OfferPickup: marketplace.WantPickup, marketplace.OfferBuddy: marketplace.WantBuddy,
}

// markDisplaced marks a need while an agreement with someone who is stopped has yet to be ended. It gives no reason.
func (r *reader) markDisplaced(j *marketplace.Journey, ready marketplace.Readiness) (marked bool) {
	for _, x := range r.rows.Safety.Displaced {
		want := marketplace.WantBed
		if x.Booking == nil {
			want = helpWants[x.Offer.Facts.Kind]
		}
		if !j.Leads || !slices.Contains(x.Guests, j.Arrival) {
			continue
		}
		marked = true
		if ready[want].State >= marketplace.ProvisionDone { // otherwise its gap says more
			ready[want] = marketplace.Provided{State: marketplace.ProvisionToCheck, Label: "Check", Note: "Not available"}
		}
	}
	return marked
}
