package cohort

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
)

func (r *region) month(period core.Range) Month {
	var nights []*matching
	rivals := newPartition(len(r.sites))
	for date := period.From; date < period.To; date++ {
		m := r.match(date)
		if m.Short > 0 {
			m.joinRivals(rivals)
		}
		nights = append(nights, m)
	}
	month := Month{Nights: period, Hardest: slices.MaxFunc(nights, byHardness).Night}
	members := make([][]int, len(r.sites))
	for s := range r.sites {
		root := rivals.root(s)
		members[root] = append(members[root], s)
	}
	for _, sites := range members {
		if g := r.group(sites, nights); g.Short > 0 {
			month.Groups = append(month.Groups, g)
		}
	}
	slices.SortStableFunc(month.Groups, func(a, b HospitalGroup) int { return strings.Compare(a.Name(), b.Name()) })
	return month
}

func byHardness(a, b *matching) int {
	return slices.Compare([]int{a.Short, a.Needed, -a.Free}, []int{b.Short, b.Needed, -b.Free})
}

// group describes the shortage at some sites. It is zero if they have none.
func (r *region) group(sites []int, nights []*matching) (g HospitalGroup) {
	var worst *matching
	for _, m := range nights {
		short := 0
		for _, s := range sites {
			short += m.waiting[s]
		}
		if short > g.Short {
			worst, g.Worst, g.Short = m, m.Date, short
		}
	}
	if worst == nil {
		return g
	}
	for _, s := range sites {
		if s != unlocated {
			g.Hospitals = append(g.Hospitals, r.sites[s].Name)
		}
		for _, need := range r.sites[s].needs {
			affects := func(m *matching) bool { return m.tight[s] && need.Nights.From <= m.Date && m.Date < need.Nights.To }
			if affects(worst) {
				g.Arrivals = append(g.Arrivals, need.Arrival)
			}
			if !slices.Contains(g.Orgs, need.Org) && slices.ContainsFunc(nights, affects) {
				g.Orgs = append(g.Orgs, need.Org)
			}
		}
	}
	slices.Sort(g.Hospitals)
	g.tidy()
	return g
}

// tidy sorts both lists, and removes repeats.
func (p *People) tidy() {
	slices.SortFunc(p.Arrivals, func(a, b core.ID) int { return slices.Compare(a[:], b[:]) })
	slices.Sort(p.Orgs)
	p.Arrivals, p.Orgs = slices.Compact(p.Arrivals), slices.Compact(p.Orgs)
}
