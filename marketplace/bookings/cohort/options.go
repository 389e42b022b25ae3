package cohort

import (
	"iter"
	"math"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/assign"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// survey is what many parties have in common about the rooms, worked out once. It does not change afterwards.
type survey struct {
	km        map[assets.Place][]float64 // by room
	freeUntil map[core.Date][]core.Date  // by first night and room
	ranked    map[taste][]rankedRoom     // the best first
	unranked  []rankedRoom               // for those who are not chosen, for whom any room will do
}

// taste is all that a room's cost to a party depends on.
type taste struct {
	work, near assets.Place
	needs      core.Needs
	wary       bool
}

func (p *party) taste() taste {
	return taste{p.people[0].Work, p.near, p.guests.Needs, p.guests.MayMindPets}
}

type rankedRoom struct {
	assign.Option
	unsaid int64 // the part of its cost that only counts if another room does better
}

func (m *Market) newLayout(parties []party) *layout {
	s := &survey{
		km: map[assets.Place][]float64{}, freeUntil: map[core.Date][]core.Date{},
		ranked: map[taste][]rankedRoom{}, unranked: make([]rankedRoom, len(m.Rooms)),
	}
	for n := range s.unranked {
		s.unranked[n].Room = n
	}
	for i := range parties {
		p := &parties[i]
		t := p.taste()
		if s.km[t.work] == nil {
			for r := range m.Rooms {
				s.km[t.work] = append(s.km[t.work], distance(t.work, &m.Rooms[r]))
			}
		}
		if s.freeUntil[p.nights.From] == nil {
			s.freeUntil[p.nights.From] = m.freeFrom(p.nights.From)
		}
		if p.chosen && s.ranked[t] == nil {
			s.ranked[t] = m.rank(t, s.km[t.work])
		}
	}
	return &layout{Market: m, survey: s}
}

// freeFrom returns, by room, when the last vacancy that has begun by a night ends.
func (m *Market) freeFrom(night core.Date) []core.Date {
	until := make([]core.Date, len(m.Rooms))
	for n := range m.Rooms {
		for _, free := range m.Rooms[n].Free {
			if free.From <= night {
				until[n] = max(until[n], free.To)
			}
		}
	}
	return until
}

func (m *Market) rank(t taste, km []float64) []rankedRoom {
	all := make([]rankedRoom, len(m.Rooms))
	for n := range all {
		cost, unsaid := t.cost(&m.Rooms[n], km[n])
		all[n] = rankedRoom{assign.Option{Room: n, Cost: cost + unsaid}, unsaid}
	}
	slices.SortFunc(all, func(a, b rankedRoom) int { return a.Compare(b.Option) })
	return all
}

// suitable yields the rooms with no obstacle before some kind. The survey only narrows them down.
func (l *layout) suitable(p *party, until obstacle) iter.Seq[rankedRoom] {
	return func(yield func(rankedRoom) bool) {
		if p.held != "" {
			return
		}
		rooms, km, free := l.unranked, l.km[p.people[0].Work], l.freeUntil[p.nights.From]
		if p.chosen {
			rooms = l.ranked[p.taste()]
		}
		placement := l.placementOf(p)
		for _, r := range rooms {
			if until > notFree && free != nil && free[r.Room] < p.nights.To || p.isTooFar(km[r.Room], &l.leeway) {
				continue
			}
			if l.obstacleIn(placement, p, &l.Rooms[r.Room], &l.leeway) >= until && !yield(r) {
				return
			}
		}
	}
}

// passing returns the rooms with no obstacle before some kind, the best first.
func (l *layout) passing(p *party, until obstacle) []assign.Option {
	all, least := make([]assign.Option, 0, 2048), int64(math.MaxInt64) // on the stack
	for r := range l.suitable(p, until) {
		all, least = append(all, r.Option), min(least, r.unsaid)
	}
	options := make([]assign.Option, len(all))
	for n, o := range all {
		options[n] = assign.Option{Room: o.Room, Cost: o.Cost - least}
	}
	return options
}

// options returns the rooms that would take the party for all its nights, the best first.
func (l *layout) options(p *party) []assign.Option { return l.passing(p, noObstacle) }

// ifChosen returns the rooms that would take the party but for some findings of leadsChoice, the best first.
func (l *layout) ifChosen(p party, despite rooms.Findings) (all []assign.Option) {
	if p.held != "" {
		return nil
	}
	if slices.ContainsFunc(p.people, func(x *Person) bool { return x.Personal.WomensRoom == guests.WomensRoomNo }) {
		despite &^= rooms.WomenOnly
	}
	for _, o := range l.ranked[p.taste()] {
		r := &l.Rooms[o.Room]
		if !r.Facts.Features.ExcludesMen() && !despite.Has(rooms.JustDeclined) {
			continue
		}
		if found := l.placementIn(&p, r).Check(leadsChoice | rooms.HostAway); found != 0 && found&^despite == 0 {
			p.pin = r.ID
			if l.obstacle(&p, r, l.km[p.people[0].Work][o.Room]) == noObstacle {
				all = append(all, o.Option)
			}
		}
	}
	return all
}

func (m *Market) placementIn(p *party, r *Room) *bookings.Placement {
	placement := m.placementOf(p)
	placement.Room, placement.AwayUntil, placement.Household = r.Room, r.AwayUntil, r.Household
	placement.DaysAway = r.DaysAway
	return placement
}

// cautionIn says what a lead must know before choosing a room. It may be empty.
func (m *Market) cautionIn(p *party, r *Room) string {
	placement := m.placementIn(p, r)
	found := placement.Check(rooms.NotedPets | rooms.WomenOnly | rooms.DaysAway | rooms.RefusalFindings | rooms.JourneyFindings | rooms.SometimesFree | rooms.NotLeft)
	says := placement.Cautions(found &^ rooms.UncheckedJourney)
	if found.Has(rooms.UncheckedJourney) { // in short, because the distance is beside it
		says = append(says, "Check the travel time to work for 7am on a Sunday.")
	}
	if p.guests.MayMindPets && r.Household.Pets == "" && !r.Facts.Features.Has(core.NoPets) {
		says = append(says, "The listing does not say whether there are pets.")
	}
	return strings.TrimSpace(r.Household.Company() + " " + strings.Join(says, " "))
}

// optionsOf returns the options of a party that has a room. The caller must not change them.
func (l *layout) optionsOf(i int) []assign.Option {
	if known := l.plan.Party(i); known.Rank != assign.Pinned {
		return known.Options
	}
	return l.options(&l.parties[i])
}

// contenders drops those who are not chosen and find a room whatever the others get.
func (l *layout) contenders(all []party) (kept []party) {
	starts, ends := make([]core.Date, len(all)), make([]core.Date, len(all))
	for i := range all {
		starts[i], ends[i] = all[i].nights.From, all[i].nights.To
	}
	slices.Sort(starts)
	slices.Sort(ends)
	for i := range all {
		p := &all[i]
		come, _ := slices.BinarySearch(starts, p.nights.To)
		gone, _ := slices.BinarySearch(ends, p.nights.From+1)
		if p.chosen || l.hasFewRooms(p, come-gone) {
			kept = append(kept, *p)
		}
	}
	return kept
}

// hasFewRooms reports whether some rooms would take the party, but fewer than it has rivals.
func (l *layout) hasFewRooms(p *party, rivals int) bool {
	free, rooms := 0, 0
	for _, until := range l.freeUntil[p.nights.From] {
		if until >= p.nights.To {
			free++
		}
	}
	for range l.suitable(p, noObstacle) {
		if free < rivals { // there is no need to try the others
			return true
		}
		if rooms++; rooms >= rivals {
			return false
		}
	}
	return rooms > 0
}
