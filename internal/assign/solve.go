package assign

import (
	"context"
	"math/rand/v2"
	"slices"
)

const (
	rounds       = 8   // of Solve
	priceSteps   = 150 // a round
	chainsEach   = 40  // a round and party
	chainLength  = 8
	warm, hot    = 0.025, 1 // see shake
	closeEnough  = 0.002
	exactUpTo    = 12 // parties
	exactSteps   = 500_000
	usualSize    = 300 // parties; see scale
	largestScale = 10
	graceSteps   = 5_000_000 // some hundredths of a second
)

// scale is 1 for a plan of the usual size. A larger plan has more rivals for each room, so each night and each round
// costs more for each party. It gets so many times fewer of both.
func (p *Plan) scale() int { return min(1+len(p.parties)/usualSize, largestScale) }

// stopped lets a small plan finish its first answer, however early ctx ends.
func (p *Plan) stopped(ctx context.Context) bool { return p.steps > graceSteps && ctx.Err() != nil }

// Solve improves the plan until it is close to its bound or the effort is spent. When ctx ends it keeps the best so far,
// which is at least a first answer. It gives progress, if not nil, the share of the work that is done.
func (p *Plan) Solve(ctx context.Context, progress func(done float64)) Bound {
	p.ConvergeContext(ctx)
	if len(p.parties) <= exactUpTo && p.Exact(exactSteps) {
		people, cost := p.Score()
		return Bound{people, cost}
	}
	random := rand.New(rand.NewPCG(1, 1))
	count, cost := newPrices(p, false), newPrices(p, true)
	for round := 0; ; round++ {
		b := boundOf(p, count, cost)
		gap, proven := b.Gap(p.Score())
		short := !proven || p.leavesOutLater() // the bound does not know those
		last := rounds
		if !short { // rounds are only saved once nobody else could have a bed
			last = max(1, rounds/p.scale())
		}
		if round >= last || ctx.Err() != nil || !short && gap <= closeEnough && round > 0 {
			return b
		}
		report := func(ofRound float64) {
			if progress != nil {
				progress((float64(round+1) + ofRound) / float64(last+1))
			}
		}
		report(0)
		guides := []*prices{cost}
		if !proven {
			guides = append(guides, count)
		}
		if short {
			p.shake(ctx, random, hot)
		}
		for _, guide := range guides {
			if guide.adjust(ctx, p, priceSteps); ctx.Err() != nil {
				return b
			}
			other := guide.plan(p)
			if other.ConvergeContext(ctx); other.total < p.total {
				p.restore(other.has)
			}
			p.steps = other.steps
		}
		report(0.6)
		p.shake(ctx, random, warm)
		p.ConvergeContext(ctx)
	}
}

func (p *Plan) leavesOutLater() bool {
	for i, party := range p.parties {
		if party.Rank == Later && len(party.Options) > 0 && p.Room(i) == None {
			return true
		}
	}
	return false
}

// ImproveContext is a short Solve without a bound, for a plan that was good before a change.
// It keeps the best so far when ctx ends.
func (p *Plan) ImproveContext(ctx context.Context) {
	p.ConvergeContext(ctx)
	p.shake(ctx, rand.New(rand.NewPCG(1, 1)), warm)
}

// Converge assigns night by night until nothing improves. Nobody moves without a gain.
func (p *Plan) Converge() { p.ConvergeContext(context.Background()) }

// ConvergeContext is like Converge. When ctx ends, it only gives each party the cheapest room that is free.
func (p *Plan) ConvergeContext(ctx context.Context) {
	nights, m := p.fullNights(), newMatcher(p)
	for pass := 0; ; pass++ {
		before := p.total
		for _, parties := range p.sample(nights, pass) {
			if !p.stopped(ctx) {
				p.try(-1, func() { p.reassign(ctx, parties, m) })
			}
		}
		for i := range p.parties { // what the limit of a home spoilt above
			p.try(-1, func() { p.takeCheapest(i) })
		}
		if p.total == before || p.stopped(ctx) {
			return
		}
	}
}

// sample thins out the nights of a large plan, since neighbours have nearly the same parties. Each pass gets other
// nights, and every party is in at least one.
func (p *Plan) sample(nights [][]int, pass int) (some [][]int) {
	due := make([]int, len(p.parties)) // the party's last night, until it has been in one
	for n, parties := range nights {
		for _, i := range parties {
			due[i] = n
		}
	}
	for n, parties := range nights {
		if (n+pass)%p.scale() == 0 || slices.ContainsFunc(parties, func(i int) bool { return due[i] == n }) {
			some = append(some, parties)
			for _, i := range parties {
				due[i] = None
			}
		}
	}
	return some
}

// fullNights returns the greatest sets of parties that share a night.
func (p *Plan) fullNights() (all [][]int) {
	var order, here []int
	for i := range p.parties {
		if len(p.parties[i].Options) > 0 {
			order = append(order, i)
		}
	}
	slices.SortStableFunc(order, func(a, b int) int { return p.parties[a].From - p.parties[b].From })
	for _, i := range order {
		left := func(g int) bool { return p.parties[g].To <= p.parties[i].From }
		if slices.ContainsFunc(here, left) {
			all = append(all, slices.Clone(here))
		}
		here = append(slices.DeleteFunc(here, left), i)
	}
	return append(all, here)
}

// reassign gives parties that share a night the best rooms that all others leave. That is an assignment problem, but for
// the limits of homes.
func (p *Plan) reassign(ctx context.Context, parties []int, m *matcher) {
	for _, i := range parties {
		p.evict(i)
	}
	var refused []int
	for row, o := range m.match(ctx, p, parties) {
		if o.Room < len(p.rooms) && !p.take(parties[row], o) {
			refused = append(refused, parties[row])
		}
	}
	for _, i := range refused {
		p.takeCheapest(i)
	}
}

// shake tries chains in which each party takes the room of the next. At first a chain may raise the cost by about
// heat times that of one person, at last not at all.
func (p *Plan) shake(ctx context.Context, random *rand.Rand, heat float64) {
	chains := chainsEach * len(p.parties)
	people, cost := p.Score()
	heat *= float64(cost) / float64(max(people, 1))
	best, least := slices.Clone(p.has), p.total
	for n := 0; n < chains && !p.stopped(ctx); n++ {
		slack := heat * random.ExpFloat64() * float64(chains-n) / float64(chains)
		p.try(int64(slack), func() { p.chain(random, random.IntN(len(p.parties))) })
		if p.total < least {
			least = p.total
			copy(best, p.has)
		}
	}
	p.restore(best)
}

func (p *Plan) chain(random *rand.Rand, first int) {
	queue := append(make([]int, 0, 2*chainLength), first)
	for n := 0; n < len(queue); n++ {
		i := queue[n]
		taken := p.takeCheapest(i)
		if taken > 0 && n < chainLength && (n == 0 || p.Room(i) == None || random.IntN(3) == 0) {
			out, _ := p.force(i, p.parties[i].Options[random.IntN(taken)])
			queue = append(queue, out...)
		}
	}
}

// Exact makes the plan the best there is, by branch and bound. It returns false, and keeps the best that it met, where
// that takes more than so many steps.
func (p *Plan) Exact(steps int) bool {
	best, least := slices.Clone(p.has), p.total
	order := make([]int, len(p.parties))
	for i := range order {
		order[i] = i
		p.evict(i)
	}
	slices.SortStableFunc(order, func(a, b int) int { return len(p.parties[a].Options) - len(p.parties[b].Options) })
	var search func(rest []int)
	search = func(rest []int) {
		floor := p.total // if each of the rest got its cheapest free room
		for _, i := range rest {
			options := p.parties[i].Options
			if at := slices.IndexFunc(options, func(o Option) bool { return p.Free(i, o.Room) }); at >= 0 {
				floor += options[at].Cost - p.has[i].Cost
			}
		}
		if steps--; floor >= least || steps < 0 {
			return
		}
		if len(rest) == 0 {
			least = p.total
			copy(best, p.has)
			return
		}
		i, without, tried := rest[0], p.has[rest[0]], 0
		for _, o := range p.parties[i].Options {
			if tried == len(rest) { // the others cannot take all of these
				return
			}
			if p.Free(i, o.Room) {
				p.move(i, o)
				search(rest[1:])
				p.move(i, without)
				if p.rooms[o.Room].Home == nil {
					tried++
				}
			}
		}
		search(rest[1:])
	}
	search(order)
	p.restore(best)
	return steps >= 0
}
