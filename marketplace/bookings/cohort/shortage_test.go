package cohort_test

import (
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

var today = core.NewDate(2027, 1, 31)

func nights(from, to int) core.Range {
	return core.Range{From: today + core.Date(from), To: today + core.Date(to)}
}

// hospital and cell are on one meridian, where a step is about 11 km. So a room serves hospitals up to 2 steps away.
func hospital(name string, step int) assets.Place {
	return assets.Place{Code: name, Name: name, Lat: 51 + float64(step)/10}
}

func cell(step int) core.Cell { return core.Cell{Lat: int32(5100 + 10*step)} }

func TestAMonthNamesEveryHospitalThatIsShortOnAnyNight(t *testing.T) {
	redhill, crawley, frimley := hospital("Redhill", 0), hospital("Crawley", 1), hospital("Frimley", 9)
	o := cohort.OutlookOf(today, []cohort.Need{
		{Arrival: core.ID{1}, Org: "RTP", Work: redhill, Nights: nights(2, 6)},
		{Arrival: core.ID{2}, Org: "RTP", Work: crawley, Nights: nights(4, 6)},
		{Arrival: core.ID{3}, Org: "RTP", Work: crawley, Nights: nights(5, 6)},
		{Arrival: core.ID{4}, Org: "RXX", Work: redhill, Nights: nights(2, 3)},
		{Arrival: core.ID{5}, Org: "RA2", Work: redhill, Nights: nights(6, 9)},
		{Arrival: core.ID{6}, Org: "RDU", Work: frimley, Nights: nights(20, 29)},
	}, []cohort.Home{{Cell: cell(0), Free: []core.Range{nights(0, 99)}}, {Free: []core.Range{nights(0, 99)}}})
	expect.Len(t, o.Months, cohort.OutlookMonths)
	february := o.Months[1]
	expect.Equal(t, february.Hardest, cohort.Night{Date: today + 5, Needed: 3, Short: 2, Free: 2})
	expect.Equal(t, february.Groups, []cohort.HospitalGroup{
		{
			Hospitals: []string{"Crawley", "Redhill"}, Worst: today + 5, Short: 2,
			People: cohort.People{Arrivals: []core.ID{{1}, {2}, {3}}, Orgs: []string{"RTP", "RXX"}},
		},
		{Hospitals: []string{"Frimley"}, Worst: today + 20, Short: 1, People: cohort.People{Arrivals: []core.ID{{6}}, Orgs: []string{"RDU"}}},
	})
	expect.Len(t, o.Months[2].Groups, 0)
	public := o.Public().Months[1]
	expect.Equal(t, public.Hardest, cohort.Night{})
	expect.Equal(t, public.Groups[1], cohort.HospitalGroup{Hospitals: []string{"Frimley"}, People: cohort.People{Orgs: []string{"RDU"}}})
}

func TestAnUnknownWorkplaceIsReportedButBlamesNoHospital(t *testing.T) {
	needs := []cohort.Need{
		{Arrival: core.ID{1}, Org: "RXX", Nights: nights(0, 1)},
		{Arrival: core.ID{1}, Org: "RXX", Nights: nights(3, 4)},
		{Arrival: core.ID{2}, Org: "RTP", Work: hospital("Redhill", 0), Nights: nights(0, 1)},
		{Arrival: core.ID{3}, Org: "RA2", Nights: nights(400, 401)},
	}
	for rooms, want := range map[int][]string{1: {"Workplace not known"}, 2: nil} {
		o := cohort.OutlookOf(today, needs, slices.Repeat([]cohort.Home{{Cell: cell(0), Free: []core.Range{nights(0, 9)}}}, rooms))
		var names []string
		for _, g := range o.Months[0].Groups {
			names = append(names, g.Name())
		}
		expect.Equal(t, names, want)
		expect.Equal(t, o.Unlocated, cohort.People{Arrivals: []core.ID{{1}}, Orgs: []string{"RXX"}})
	}
}

const hospitals = "ABCDE"

// unplaced is how many people an arrangement leaves without a room, by hospital.
type unplaced [len(hospitals)]int

func (u unplaced) total() (n int) {
	for _, people := range u {
		n += people
	}
	return n
}

func countOn(night core.Date, runs ...core.Range) (n int) {
	for _, run := range runs {
		if run.From <= night && night < run.To {
			n++
		}
	}
	return n
}

// bestArrangements tries every home, and none, for every person.
func bestArrangements(night core.Date, needs []cohort.Need, homes []cohort.Home) (best map[unplaced]bool, fewest int) {
	best, fewest = map[unplaced]bool{}, len(needs)
	needs = slices.DeleteFunc(slices.Clone(needs), func(n cohort.Need) bool { return countOn(night, n.Nights) == 0 })
	used := make([]int, len(homes))
	var try func(rest []cohort.Need, left unplaced)
	try = func(rest []cohort.Need, left unplaced) {
		if len(rest) == 0 {
			best[left], fewest = true, min(fewest, left.total())
			return
		}
		work := rest[0].Work
		for i, home := range homes {
			full := used[i] == countOn(night, home.Free...) || home.Limit > 0 && used[i]+countOn(night, home.Lodgers...) >= home.Limit
			if !full && rooms.DistanceKM(home.Cell, work.Lat, work.Lon) <= cohort.UsualKM {
				used[i]++
				try(rest[1:], left)
				used[i]--
			}
		}
		left[work.Code[0]-'A']++
		try(rest[1:], left)
	}
	try(needs, unplaced{})
	maps.DeleteFunc(best, func(u unplaced, _ bool) bool { return u.total() > fewest })
	return best, fewest
}

// canMove reports whether one person's lack of a room can pass from one hospital to another.
func canMove(best map[unplaced]bool, from, to int) bool {
	for u := range best {
		u[from]--
		u[to]++
		if best[u] {
			return true
		}
	}
	return false
}

// groupsOf returns each group's shortage, by its name.
func groupsOf(best map[unplaced]bool) map[string]int {
	groups := map[string]int{}
	one := slices.Collect(maps.Keys(best))[0]
	for from := range hospitals {
		var names []string
		short := 0
		for to, name := range hospitals {
			if canMove(best, from, to) {
				names, short = append(names, string(name)), short+one[to]
			}
		}
		if short > 0 {
			groups[plural.And(names)] = short
		}
	}
	return groups
}

// randomRegion has nights up to 1 February, so that January and February each have one.
func randomRegion(r *rand.Rand) (needs []cohort.Need, homes []cohort.Home) {
	runs := func(n int) (all []core.Range) {
		for range n {
			all = append(all, []core.Range{nights(-3, 2), nights(0, 2), nights(0, 1), nights(1, 2)}[r.IntN(4)])
		}
		return all
	}
	steps := r.Perm(11)
	for i, run := range runs(r.IntN(10)) {
		h := r.IntN(len(hospitals))
		needs = append(needs, cohort.Need{Arrival: core.ID{byte(i)}, Work: hospital(hospitals[h:h+1], steps[h]), Nights: run})
	}
	for range r.IntN(7) {
		homes = append(homes, cohort.Home{Cell: cell(r.IntN(11)), Free: runs(1 + r.IntN(3)), Limit: r.IntN(3), Lodgers: runs(r.IntN(3))})
	}
	return needs, homes
}

func TestShortagesMatchTryingEveryArrangement(t *testing.T) {
	for seed := range uint64(3000) {
		needs, homes := randomRegion(rand.New(rand.NewPCG(seed, 0)))
		for _, month := range cohort.OutlookOf(today, needs, homes).Months[:2] {
			best, fewest := bestArrangements(month.Nights.From, needs, homes)
			got, want := map[string]int{}, groupsOf(best)
			for _, g := range month.Groups {
				got[g.Name()] = g.Short
			}
			if !maps.Equal(got, want) {
				t.Fatalf("seed %d, %s: got %v, want %v", seed, month.Nights.From, got, want)
			}
			expect.Equal(t, month.Hardest.Short, fewest)
		}
	}
}
