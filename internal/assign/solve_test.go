package assign

import (
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"testing"
)

// county is people who land within some days for five hospitals, and rooms with calendars and terms around them.
func county(seed uint64, people, rooms, days int, homes bool) *Plan {
	r := rand.New(rand.NewPCG(seed, 7))
	type listing struct {
		x, y                            float64
		rent, sleeps, longest, from, to int
	}
	all, listed := make([]Room, rooms), make([]listing, rooms)
	for n := range listed {
		from := r.IntN(400) - 100
		listed[n] = listing{r.Float64() * 50, r.Float64() * 30, 6000 + 500*r.IntN(13), 1 + r.IntN(21)/10, []int{30, 60, 365}[r.IntN(3)], from, from + r.IntN(150)}
		all[n].Gap = r.IntN(5) / 3
		if homes && n%3 == 1 {
			all[n].Home = &Home{Limit: 1 + r.IntN(2), Rooms: []int{n - 1, n}, Taken: []Stay{{20, 30, 1}}}
			all[n-1].Home = all[n].Home
		}
	}
	p := New(all)
	for range people {
		from, nights, site, heads := r.IntN(days), []int{14, 28, 28, 30, 30, 42, 56, 84}[r.IntN(8)], r.IntN(5), max(1, r.IntN(16)-12)
		party := Party{Stay: Stay{from, from + nights, 1}}
		for n, l := range listed {
			km := math.Hypot(l.x-float64(5+10*site), l.y-float64(10+site%2*10))
			if km <= 25 && heads <= l.sleeps && nights <= l.longest && (party.To <= l.from || l.to <= from) {
				party.Options = append(party.Options, Option{n, int64(l.rent) + int64(400*km)})
			}
		}
		p.Add(party)
	}
	return p
}

// lawful counts night by night, without the plan's own checks.
func lawful(p *Plan, has []Option) bool {
	beds, lodgers := map[[2]int]bool{}, map[*Home]*[400]int{}
	for i, o := range has {
		if o.Room == None {
			continue
		}
		s, room := p.parties[i].Stay, p.rooms[o.Room]
		for night := s.From; night < s.To+room.Gap; night++ {
			if beds[[2]int{o.Room, night}] {
				return false
			}
			beds[[2]int{o.Room, night}] = true
			if h := room.Home; h != nil && night < s.To {
				if lodgers[h] == nil {
					lodgers[h] = new([400]int)
					for n := h.Taken[0].From; n < h.Taken[0].To; n++ {
						lodgers[h][n]++
					}
				}
				if lodgers[h][night] += s.People; lodgers[h][night] > h.Limit {
					return false
				}
			}
		}
	}
	return true
}

// everyWay is the lowest total of the parties after those that have chosen.
func everyWay(p *Plan, has []Option) int64 {
	if len(has) == len(p.parties) {
		return 0
	}
	party := p.parties[len(has)]
	least := party.loss() + everyWay(p, append(has, Option{Room: None}))
	for _, o := range party.Options {
		if with := append(has, o); lawful(p, with) {
			least = min(least, o.Cost+everyWay(p, with))
		}
	}
	return least
}

func TestSmallCasesAreExact(t *testing.T) {
	for seed := range uint64(60) {
		p := county(seed, 6, 6, 60, true)
		p.Solve(t.Context(), nil)
		if want := everyWay(p, nil); p.total != want || !lawful(p, p.has) {
			t.Errorf("seed %d: total %d, want %d; lawful: %t", seed, p.total, want, lawful(p, p.has))
		}
	}
}

// againstExact solves a case that is just too large for Solve's own exact search, and returns by what share it is dearer.
func againstExact(tb testing.TB, seed uint64) float64 {
	p := county(seed, exactUpTo+2, 14, 90, seed%2 == 0)
	bound := p.Solve(tb.Context(), nil)
	best := p.Clone()
	best.Exact(math.MaxInt)
	people, cost := p.Score()
	most, least := best.Score()
	if people != most || bound.People < most || bound.Cost > least || !lawful(p, p.has) {
		tb.Errorf("seed %d: %d people for %d with bound %+v, want %d for %d", seed, people, cost, bound, most, least)
	}
	return float64(cost-least) / float64(least)
}

func TestBoundAndSearchEncloseTheOptimum(t *testing.T) {
	for seed := range uint64(20) {
		if gap := againstExact(t, seed); gap > 0.02 {
			t.Errorf("seed %d: %.3f over the optimum, want 0.02 at most", seed, gap)
		}
	}
}

func TestStoppingKeepsTheBestSoFar(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	p, told := county(1, 100, 400, 100, true), 0
	got := p.Solve(ctx, func(float64) { told++; stop() })
	if want := county(1, 100, 400, 100, true).Solve(ctx, nil); got != want {
		t.Errorf("the round went on after the stop: bound %v, want %v", got, want)
	}
	if people, _ := p.Score(); told != 1 || people != 100 || !lawful(p, p.has) {
		t.Errorf("%d people after %d rounds, want 100 after 1; lawful: %t", people, told, lawful(p, p.has))
	}
}

func TestALargePlanTakesFewStepsAndStopsAtOnce(t *testing.T) {
	const people = 1200
	p := county(1, people, 2200, 200, false)
	stopped := p.Clone()
	bound := p.Solve(t.Context(), nil)
	if gap, ok := bound.Gap(p.Score()); !ok || gap > 0.02 || !lawful(p, p.has) || p.steps > 20_000*people {
		t.Errorf("%d steps each, %.3f over the bound; most placed: %t; lawful: %t", p.steps/people, gap, ok, lawful(p, p.has))
	}

	ctx, stop := context.WithCancel(t.Context())
	stop()
	stopped.steps = graceSteps
	stopped.Solve(ctx, nil)
	placed, _ := stopped.Score()
	if each := (stopped.steps - graceSteps) / people; each > 50 || placed != people || !lawful(stopped, stopped.has) {
		t.Errorf("after a stop: %d steps each and %d placed; lawful: %t", each, placed, lawful(stopped, stopped.has))
	}
}

func BenchmarkAssign(b *testing.B) {
	for _, c := range []struct{ people, rooms, days int }{
		{240, 800, 200},
		{240, 800, 60},
		{240, 200, 200},
		{240, 80, 200},
		{400, 4380, 30}, // about a month of ten times the trial lists
	} {
		b.Run(fmt.Sprintf("%d_people_%d_rooms_%d_days", c.people, c.rooms, c.days), func(b *testing.B) {
			var worst float64
			var short int
			for seed := uint64(0); b.Loop(); seed++ {
				p := county(seed, c.people, c.rooms, c.days, false)
				bound := p.Solve(b.Context(), nil)
				people, cost := p.Score()
				gap, _ := bound.Gap(people, cost)
				worst, short = max(worst, gap), max(short, bound.People-people)
			}
			b.ReportMetric(100*worst, "%over-bound")
			b.ReportMetric(float64(short), "people-under-bound")
		})
	}
	b.Run("exact", func(b *testing.B) {
		var worst float64
		for b.Loop() {
			for seed := range uint64(200) {
				worst = max(worst, againstExact(b, seed))
			}
		}
		b.ReportMetric(100*worst, "%over-optimum")
	})
}
