package match

import (
	"cmp"
	"slices"
)

// tripGivesWay is how much later a shared car or outing must be to give up its volunteer for one person. There is then
// time to ask again.
const tripGivesWay = 7 * day

// joinApprovedTrips gives people to an approved volunteer who is already making their trip, while there is space.
func (p *plan) joinApprovedTrips() {
	for _, a := range p.people {
		if !a.meritsOf(a.options[0].offer).approvedTrip { // such an option would be the first
			continue
		}
		if o := p.bestFree(a); o != nil && a.meritsOf(o.offer).approvedTrip {
			p.move(a, o)
		}
	}
}

// favourEarliest lets each person without a volunteer take one from somebody who arrives later, the earliest first.
func (p *plan) favourEarliest(movable map[*applicant]bool) {
	people := slices.Clone(p.people)
	slices.SortStableFunc(people, func(a, b *applicant) int { return cmp.Compare(a.Facts.At, b.Facts.At) })
	for _, a := range people {
		a.visited = false
	}
	for a := range upTo(p.pace, 85, people) {
		if a.has == nil && p.displace(a, a, movable) {
			for _, other := range people { // after a failure, those visited are dead ends for later people too
				other.visited = false
			}
		}
	}
}

// displace finds a volunteer for a person, by a chain of moves that may leave out somebody who arrives after first.
func (p *plan) displace(a, first *applicant, movable map[*applicant]bool) bool {
	a.visited = true
	if p.move(a, p.bestFree(a)); a.has != nil || p.takeFromLatest(a, first, movable) {
		return true
	}
	return p.moveAside(a, movable, func(other *applicant) bool { return p.displace(other, first, movable) })
}

// takeFromLatest gives a person the place of whoever arrives last, if that is after first.
func (p *plan) takeFromLatest(a, first *applicant, movable map[*applicant]bool) bool {
	var best *option
	var losers []*applicant
	latest := first.Facts.At
	for i := range a.options {
		o := &a.options[i]
		for _, other := range slices.Clone(o.by.load) {
			if !movable[other] || other.Facts.At <= latest {
				continue
			}
			group := []*applicant{other}
			if other.Facts.At >= first.Facts.At+tripGivesWay {
				group = append(group, p.companions(other, other.has)...)
			}
			stays := func(x *applicant) bool { return !movable[x] || x.Facts.At <= first.Facts.At }
			if !slices.ContainsFunc(group, stays) && p.fitsWithout(a, o, group) {
				best, losers, latest = o, group, other.Facts.At
			}
		}
	}
	for _, loser := range losers {
		p.move(loser, nil)
	}
	p.move(a, best)
	return best != nil
}

func (p *plan) fitsWithout(a *applicant, o *option, group []*applicant) bool {
	had := make([]*option, len(group))
	for i, other := range group {
		had[i] = other.has
		p.move(other, nil)
	}
	fits := a.fits(o)
	for i, other := range group {
		p.move(other, had[i])
	}
	return fits
}
