package cohort

import "settle.example/settle/marketplace/core"

// matching is a maximum flow from sites to pools, for one night.
type matching struct {
	Night
	region  *region
	waiting []int  // by site: the people who have no room
	spare   []int  // by pool
	tight   []bool // by site: in some best arrangement, someone there has no room
	visited []int  // the sites that the present search has marked as tight
}

func (r *region) match(date core.Date) *matching {
	m := &matching{
		Night: Night{Date: date}, region: r,
		waiting: make([]int, len(r.sites)), spare: make([]int, len(r.pools)), tight: make([]bool, len(r.sites)),
	}
	night := date - r.period.From
	for i, p := range r.pools {
		m.spare[i] = p.free[night]
		m.Free += p.free[night]
		for _, l := range p.links {
			l.placed = 0
		}
	}
	for s := unlocated + 1; s < len(r.sites); s++ {
		needed := r.sites[s].needed[night]
		m.waiting[s] = m.placeAll(s, needed)
		m.Needed += needed
		m.Short += m.waiting[s]
	}
	// These people come last, so that a guess about them never makes a hospital short.
	needed, leftOver := r.sites[unlocated].needed[night], m.Free-(m.Needed-m.Short)
	m.waiting[unlocated] = max(0, needed-leftOver)
	m.tight[unlocated] = needed > leftOver
	m.Needed += needed
	m.Short += m.waiting[unlocated]
	return m
}

// placeAll returns how many of a site's people are left without a room. The sites that a failed search visits stay
// tight: they use all the rooms within their reach, and no later search can change that.
func (m *matching) placeAll(site, people int) int {
	for people > 0 {
		m.visited = m.visited[:0]
		placed := m.place(site, people)
		if placed == 0 {
			break
		}
		people -= placed
		for _, s := range m.visited {
			m.tight[s] = false
		}
	}
	return people
}

// place finds rooms in one pool for up to so many people, moving others if it has to. It returns how many.
func (m *matching) place(site, people int) int {
	m.tight[site] = true
	m.visited = append(m.visited, site)
	links := m.region.sites[site].links
	for _, l := range links {
		if n := min(people, m.spare[l.pool]); n > 0 {
			m.spare[l.pool] -= n
			l.placed += n
			return n
		}
	}
	for _, l := range links {
		for _, rival := range m.region.pools[l.pool].links {
			if rival.placed == 0 || m.tight[rival.site] {
				continue
			}
			if n := m.place(rival.site, min(people, rival.placed)); n > 0 {
				rival.placed -= n
				l.placed += n
				return n
			}
		}
	}
	return 0
}

// joinRivals joins the tight sites that have a free room in common.
func (m *matching) joinRivals(groups partition) {
	for _, p := range m.region.pools {
		if p.free[m.Date-m.region.period.From] == 0 {
			continue
		}
		var previous *link
		for _, l := range p.links {
			if !m.tight[l.site] {
				continue
			}
			if previous != nil {
				groups.join(previous.site, l.site)
			}
			previous = l
		}
	}
}

// partition is a union-find of sites. Each has its parent, or itself.
type partition []int

func newPartition(sites int) partition {
	p := make(partition, sites)
	for s := range p {
		p[s] = s
	}
	return p
}

func (p partition) root(site int) int {
	if p[site] != site {
		p[site] = p.root(p[site])
	}
	return p[site]
}

func (p partition) join(a, b int) { p[p.root(b)] = p.root(a) }
