package match

import (
	"slices"

	"settle.example/settle/internal/assign"
	"settle.example/settle/marketplace/volunteers"
)

// Effort is counted in steps, so the same cohort gets the same proposal on a slow computer.
const (
	shortlist  = 32 // offers a person in the assignment; the other stages see them all
	exactUpTo  = 16 // people
	exactSteps = 200_000
)

// applicant is a seeker in a plan.
type applicant struct {
	*seeker
	options []option
	has     *option
	visited bool
	pace    *pace
}

// plan gives volunteers to the most people, then to the earliest, then for the most points. It keeps every limit at all times.
type plan struct {
	*pace
	people []*applicant
}

func (a *applicant) fits(o *option) bool {
	a.pace.checks++
	return a.obstacleInLoad(o.offer) == volunteers.None
}

// move gives a person an option, or none.
func (p *plan) move(a *applicant, to *option) {
	if from := a.has; from != nil {
		from.release(a.seeker)
		from.by.load = slices.DeleteFunc(from.by.load, func(other *applicant) bool { return other == a })
	}
	if a.has = to; to != nil {
		to.reserve(a.seeker)
		to.by.load = append(to.by.load, a)
	}
}

func (p *plan) solve() {
	movable := make(map[*applicant]bool, len(p.people)) // not those for whom the lead has chosen
	for _, a := range p.people {
		movable[a] = true
	}
	p.joinApprovedTrips()
	p.fillCars()
	p.assignRest()
	for a := range upTo(p.pace, 75, p.people) {
		if a.has == nil && p.makeRoom(a, movable) {
			for _, other := range p.people { // after a failure, those visited are still dead ends
				other.visited = false
			}
		}
	}
	if len(p.people) <= exactUpTo {
		p.searchExactly()
	}
	p.favourEarliest(movable)
	for a := range upTo(p.pace, 90, slices.Concat(p.people, p.people)) { // twice, since a move can free a place
		if a.has == nil || len(p.companions(a, a.has)) == 0 {
			p.move(a, nil)
			p.move(a, p.bestFree(a))
		}
	}
}

// companions returns the others who would share a car or an outing with a person.
func (p *plan) companions(a *applicant, o *option) (all []*applicant) {
	for _, other := range o.by.load {
		if other != a && other.has.offer == o.offer && a.travelsWith(&other.wanted) {
			all = append(all, other)
		}
	}
	return all
}

// pointsAfter is what an option is worth once its volunteer has been given some people. This spreads the load.
func (o *option) pointsAfter(people int) int {
	return o.points + people*(pointsEachAsk+pointsFull/o.Means)
}

func (p *plan) bestFree(a *applicant) (best *option) {
	most := 0
	for i := range a.options {
		o := &a.options[i]
		if best != nil && o.points <= most && !a.kind.OneOff() {
			break
		}
		points := o.pointsAfter(len(o.by.load))
		if a.kind.OneOff() && len(p.companions(a, o)) > 0 {
			points = o.points + pointsSameTrip
		}
		if (best == nil || points > most) && a.fits(o) {
			best, most = o, points
		}
	}
	return best
}

// fillCars puts people who travel together into as few cars as it can.
func (p *plan) fillCars() {
	for first := range upTo(p.pace, 70, p.people) {
		if first.has != nil || !first.kind.OneOff() {
			continue
		}
		group := []*applicant{first}
		for _, other := range p.people {
			if other != first && other.has == nil && first.travelsWith(&other.wanted) {
				group = append(group, other)
			}
		}
		if car := p.fullestCar(group); car != nil {
			p.board(group, car)
		}
	}
}

// fullestCar returns the option that takes the first of a group and most of the others, or nil if none takes two.
// It leaves out unapproved drivers while an approved one is free.
func (p *plan) fullestCar(group []*applicant) (best *option) {
	most, points := 2, 0
	approvedIsFree := false
	for i := range group[0].options {
		car := &group[0].options[i]
		if approvedIsFree && !car.isApproved() {
			break
		}
		worth := car.pointsAfter(len(car.by.load))
		beats := func(people int) bool { return people > most || people == most && (best == nil || worth > points) }
		matters := beats(min(car.Means, len(group))) || len(group) > 1 && car.isApproved() && !approvedIsFree
		if !matters || !group[0].fits(car) {
			continue
		}
		approvedIsFree = car.isApproved()
		if people := p.board(group, car); beats(people) {
			best, most, points = car, people, worth
		}
		for _, a := range group {
			p.move(a, nil)
		}
	}
	return best
}

func (p *plan) board(group []*applicant, car *option) (people int) {
	for _, a := range group {
		if !a.fits(car) {
			continue
		}
		// It is not their option if the driver can only be asked again about somebody else in the group.
		if i := slices.IndexFunc(a.options, func(o option) bool { return o.offer == car.offer }); i >= 0 {
			p.move(a, &a.options[i])
			people++
		}
	}
	return people
}

// assignRest solves an assignment problem in which each request that a volunteer can still get is a room for one night.
// That ignores clashes of time, so it keeps only the answers that fit.
func (p *plan) assignRest() {
	const ceiling = 1000 // turns points into costs
	rest := slices.DeleteFunc(slices.Clone(p.people), func(a *applicant) bool { return a.has != nil })
	firstRoom, parties := map[*volunteer]int{}, make([]assign.Party, len(rest))
	var owners []*volunteer // by room
	for i, a := range rest {
		parties[i].Stay = assign.Stay{To: 1, People: 1}
		for _, o := range onePerVolunteer(a.options, shortlist) {
			if _, known := firstRoom[o.by]; !known {
				firstRoom[o.by] = len(owners)
				owners = append(owners, slices.Repeat([]*volunteer{o.by}, maxAsks)...)
			}
			for n := range a.placesAt(o.offer) {
				cost := ceiling - o.pointsAfter(len(o.by.load)+n)
				parties[i].Options = append(parties[i].Options, assign.Option{Room: firstRoom[o.by] + n, Cost: int64(cost)})
			}
		}
	}
	rooms := assign.New(make([]assign.Room, len(owners)))
	for _, party := range parties {
		rooms.Add(party)
	}
	rooms.ConvergeContext(p.ctx)
	for i, a := range rest {
		if room := rooms.Room(i); room != assign.None {
			if o := &a.options[slices.IndexFunc(a.options, func(o option) bool { return o.by == owners[room] })]; a.fits(o) {
				p.move(a, o)
			}
		}
	}
}

// placesAt estimates how many more people like this one an offer can take.
func (s *seeker) placesAt(o *offer) int {
	m := s.meritsOf(o)
	if s.kind.OneOff() {
		return maxAsks - m.asks
	}
	return min(maxAsks-m.asks, m.places-m.supporting, o.Means)
}

// makeRoom finds a volunteer for a person, if need be by moving a chain of others.
func (p *plan) makeRoom(a *applicant, movable map[*applicant]bool) bool {
	a.visited = true
	if p.move(a, p.bestFree(a)); a.has != nil {
		return true
	}
	return p.moveAside(a, movable, func(other *applicant) bool { return p.makeRoom(other, movable) })
}

// moveAside gives a person the place of somebody for whom rehome finds another.
func (p *plan) moveAside(a *applicant, movable map[*applicant]bool, rehome func(*applicant) bool) bool {
	for i := 0; i < len(a.options) && !p.stopped(); i++ {
		o := &a.options[i]
		for _, other := range slices.Clone(o.by.load) {
			had := other.has
			if other.visited || !movable[other] {
				continue
			}
			if p.move(other, nil); a.fits(o) {
				if p.move(a, o); rehome(other) {
					return true
				}
				p.move(a, nil)
			}
			p.move(other, had)
		}
	}
	return false
}

// searchExactly looks for a plan that covers more people, by branch and bound.
func (p *plan) searchExactly() {
	order := slices.Clone(p.people)
	slices.SortStableFunc(order, func(a, b *applicant) int { return len(a.options) - len(b.options) })
	best, most, steps := make([]*option, len(order)), 0, exactSteps
	for i, a := range order {
		if best[i] = a.has; a.has != nil {
			most++
		}
		p.move(a, nil)
	}
	var search func(rest []*applicant, covered int)
	search = func(rest []*applicant, covered int) {
		if steps--; steps < 0 || p.stopped() || covered+countPlaceable(rest) <= most {
			return
		}
		if len(rest) == 0 {
			for i, a := range order {
				best[i] = a.has
			}
			most = covered
			return
		}
		for i := range rest[0].options {
			if o := &rest[0].options[i]; rest[0].fits(o) {
				p.move(rest[0], o)
				search(rest[1:], covered+1)
				p.move(rest[0], nil)
			}
		}
		search(rest[1:], covered)
	}
	search(order, 0)
	for i, a := range order {
		p.move(a, best[i])
	}
}

func countPlaceable(people []*applicant) (n int) {
	for _, a := range people {
		if slices.ContainsFunc(a.options, func(o option) bool { return a.fits(&o) }) {
			n++
		}
	}
	return n
}
