package cohort

import (
	"encoding/binary"
	"math"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// region counts people by workplace, and rooms by the workplaces that they serve. So the cost of matching depends on the
// map, and not on how many people and rooms there are.
type region struct {
	period core.Range
	sites  []site
	pools  []pool
}

// unlocated is the site of everyone whose workplace is not known. It has no pools.
const unlocated = 0

// site is a workplace.
type site struct {
	assets.Place
	needs  []*Need
	needed []int // by night of the period
	links  []*link
}

// pool is the rooms that are within reach of exactly the same sites.
type pool struct {
	free  []int // by night of the period
	links []*link
}

// link joins a site to a pool within its reach.
type link struct {
	site, pool int
	placed     int // people, on the night that is being matched
}

func newRegion(period core.Range, needs []Need, homes []Home) *region {
	r := &region{period: period}
	r.addNeeds(needs)
	r.addHomes(homes)
	return r
}

func (r *region) perNight() []int { return make([]int, r.period.Nights()) }

// count adds one to each night of each run.
func (r *region) count(counts []int, runs ...core.Range) {
	for _, run := range runs {
		for d := max(run.From, r.period.From); d < min(run.To, r.period.To); d++ {
			counts[d-r.period.From]++
		}
	}
}

func (r *region) addNeeds(needs []Need) {
	r.sites = []site{unlocated: {needed: r.perNight()}}
	byCode := map[string]int{"": unlocated}
	for i := range needs {
		need := &needs[i]
		if !need.Nights.Overlaps(r.period) {
			continue
		}
		if _, known := byCode[need.Work.Code]; !known {
			byCode[need.Work.Code] = len(r.sites)
			r.sites = append(r.sites, site{Place: need.Work, needed: r.perNight()})
		}
		s := &r.sites[byCode[need.Work.Code]]
		s.needs = append(s.needs, need)
		r.count(s.needed, need.Nights)
	}
}

func (r *region) addHomes(homes []Home) {
	byCell, byReach := map[core.Cell]int{}, map[string]int{}
	rooms, lodgers := r.perNight(), r.perNight()
	for _, home := range homes {
		if _, known := byCell[home.Cell]; !known {
			byCell[home.Cell] = r.poolFor(r.sitesNear(home.Cell), byReach)
		}
		free := r.pools[byCell[home.Cell]].free
		if home.Limit == 0 || len(home.Free)+len(home.Lodgers) <= home.Limit {
			r.count(free, home.Free...)
			continue
		}
		clear(rooms)
		clear(lodgers)
		r.count(rooms, home.Free...)
		r.count(lodgers, home.Lodgers...)
		for night := range free {
			free[night] += max(0, min(rooms[night], home.Limit-lodgers[night]))
		}
	}
}

// sitesNear has the same reach as Find beds.
func (r *region) sitesNear(cell core.Cell) (near []int) {
	const leastKMADegree = 110 // of latitude, which rules out most of a large region cheaply
	if cell == (core.Cell{}) {
		return nil
	}
	for i := unlocated + 1; i < len(r.sites); i++ {
		s := &r.sites[i]
		northKM := math.Abs(float64(cell.Lat)/100-s.Lat) * leastKMADegree
		if northKM <= UsualKM && rooms.DistanceKM(cell, s.Lat, s.Lon) <= UsualKM {
			near = append(near, i)
		}
	}
	return near
}

// poolFor returns the pool that serves some sites, and adds it if it is new.
func (r *region) poolFor(sites []int, known map[string]int) int {
	var key []byte
	for _, s := range sites {
		key = binary.AppendVarint(key, int64(s))
	}
	if n, ok := known[string(key)]; ok {
		return n
	}
	n, p := len(r.pools), pool{free: r.perNight()}
	for _, s := range sites {
		l := &link{site: s, pool: n}
		p.links = append(p.links, l)
		r.sites[s].links = append(r.sites[s].links, l)
	}
	known[string(key)] = n
	r.pools = append(r.pools, p)
	return n
}
