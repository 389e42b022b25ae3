package assign

import (
	"cmp"
	"context"
	"math"
	"slices"
	"sort"
)

// Bound is what no plan can beat.
type Bound struct {
	People int   // nobody can place more
	Cost   int64 // nobody can place as many as the plan does for less
}

// Gap is by what share a score's cost may exceed the lowest. ok is false where more people might be placed.
func (b Bound) Gap(people int, cost int64) (gap float64, ok bool) {
	return float64(cost-b.Cost) / float64(max(b.Cost, 1)), people >= b.People
}

func boundOf(p *Plan, count, cost *prices) Bound {
	const rounding = 1e-6
	people, _ := p.Score()
	return Bound{
		People: count.people - int(math.Ceil(count.bound/count.loss-rounding)),
		Cost:   max(0, int64(cost.bound-cost.loss*float64(cost.people-people)+rounding)),
	}
}

// prices is the Lagrangian relaxation of "each party once": every party bids a price, and every room by itself takes the
// stays that earn it most. Whatever the prices, their sum less those earnings is a lower bound. It leaves out the
// limits of homes and the parties of rank Later.
type prices struct {
	weight  float64 // of costs: 0 where only people count
	loss    float64 // of one person
	people  int
	parties []int     // in the order in which they leave
	price   []float64 // by party
	best    []float64 // those of the bound
	heading []float64
	step    float64
	bound   float64
	bids    [][]bid // by room
}

type bid struct {
	party  int
	gain   float64
	sum    float64 // the most that this and the earlier bids earn
	before int     // the last bid that leaves in time for this one
	wins   bool
}

func newPrices(p *Plan, withCosts bool) *prices {
	n := len(p.parties)
	x := &prices{loss: 1, step: 1, price: make([]float64, n), heading: make([]float64, n), bids: make([][]bid, len(p.rooms))}
	for i, party := range p.parties {
		if party.Rank <= Later || len(party.Options) == 0 {
			continue
		}
		x.people += party.People
		if !withCosts && p.CanMove(i) {
			continue // their price stays 0: rooms are not short for them
		}
		x.parties = append(x.parties, i)
		if withCosts {
			x.weight, x.loss = 1, max(x.loss, 3*float64(party.Options[len(party.Options)-1].Cost))
			x.price[i] = float64(party.Options[0].Cost)
			x.bound += x.price[i]
		}
	}
	slices.SortStableFunc(x.parties, func(a, b int) int { return p.parties[a].To - p.parties[b].To })
	x.best = slices.Clone(x.price)
	return x
}

func (x *prices) collect(p *Plan, price []float64) {
	for room := range x.bids {
		x.bids[room] = x.bids[room][:0]
	}
	for _, i := range x.parties {
		for _, o := range p.parties[i].Options {
			gain := price[i] - x.weight*float64(o.Cost)
			if gain <= 0 {
				break
			}
			p.steps++
			x.bids[o.Room] = append(x.bids[o.Room], bid{party: i, gain: gain})
		}
	}
}

// choose returns the most that a room earns by bids that do not clash: weighted interval scheduling.
func (x *prices) choose(p *Plan, room int, won func(party int)) (sum float64) {
	bids := x.bids[room]
	for n := range bids {
		b := &bids[n]
		free := p.parties[b.party].From - p.rooms[room].Gap
		b.before = sort.Search(n, func(k int) bool { return p.parties[bids[k].party].To > free }) - 1
		with := b.gain
		if b.before >= 0 {
			with += bids[b.before].sum
		}
		if b.wins = with > sum; b.wins {
			sum = with
		}
		b.sum = sum
	}
	for n := len(bids) - 1; n >= 0; n-- {
		if bids[n].wins {
			won(bids[n].party)
			n = bids[n].before + 1
		}
	}
	return sum
}

// adjust raises the bound by deflected subgradient steps: who got no room bids more, who got several bids less.
func (x *prices) adjust(ctx context.Context, p *Plan, steps int) {
	const deflection, patience = 0.15, 15
	people, cost := p.Score()
	target := x.weight*float64(cost) + x.loss*float64(x.people-people)
	rooms := make([]float64, len(p.parties))
	most := func(i int) float64 { return x.loss * float64(p.parties[i].People) }
	for stale := 0; steps > 0 && ctx.Err() == nil; steps-- {
		x.collect(p, x.price)
		clear(rooms)
		var value, norm float64
		for room := range x.bids {
			value -= x.choose(p, room, func(i int) { rooms[i]++ })
		}
		for _, i := range x.parties {
			value += x.price[i]
			x.heading[i] += deflection * (1 - rooms[i] - x.heading[i])
			if h := x.heading[i]; h > 0 && x.price[i] < most(i) || h < 0 && x.price[i] > 0 {
				norm += h * h
			}
		}
		if stale++; value > x.bound {
			x.bound, x.step, stale = value, min(1, x.step*1.05), 0
			copy(x.best, x.price)
		} else if stale == patience {
			x.step, stale = x.step*0.6, 0
		}
		length := deflection * x.step * (target - x.bound) / max(norm, 1)
		for _, i := range x.parties {
			x.price[i] = max(0, min(most(i), x.price[i]+length*x.heading[i]))
		}
	}
}

// plan lets the rooms choose one after another at the best prices, those that earn most first.
func (x *prices) plan(p *Plan) *Plan {
	p = p.Clone()
	for i := range p.parties {
		if p.parties[i].Rank != Pinned {
			p.evict(i)
		}
	}
	x.collect(p, x.best)
	order, earns := make([]int, len(p.rooms)), make([]float64, len(p.rooms))
	for room := range order {
		order[room], earns[room] = room, x.choose(p, room, func(int) {})
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(earns[b], earns[a]) })
	for _, room := range order {
		x.bids[room] = slices.DeleteFunc(x.bids[room], func(b bid) bool { return p.Room(b.party) != None })
		x.choose(p, room, func(i int) { p.Give(i, room) })
	}
	return p
}
