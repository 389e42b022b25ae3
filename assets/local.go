package assets

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"
	"sync"

	"settle.example/settle/internal/measure"
)

// Local is what one system has recorded about its own part of England.
type Local struct {
	Organisations []Organisation    // only Code, Name, From and Until are read
	Sites         []Site            // added or corrected, oldest first; the position is worked out
	Outcodes      map[string]string // corrected rental areas
	CapAreas      []string          // the areas of the cap in force
}

// With returns the tables as one system sees them. It leaves r unchanged.
func (r *Reference) With(local Local) *Reference {
	view := *r
	view.local = local
	view.organisations, view.organisationAt = slices.Clone(r.organisations), maps.Clone(r.organisationAt)
	view.sites, view.siteAt = slices.Clone(r.sites), maps.Clone(r.siteAt)
	for _, recorded := range local.Organisations {
		o, _ := r.Organisation(recorded.Code)
		o.Code, o.Name, o.From, o.Until = recorded.Code, cmp.Or(recorded.Name, o.Name, recorded.Code), recorded.From, recorded.Until
		view.organisations = putByCode(view.organisations, view.organisationAt, o.Code, o)
	}
	for _, site := range local.Sites {
		listed, placed := r.Site(site.Code)
		site.Name, site.Lat, site.Lon = cmp.Or(site.Name, listed.Name, site.Postcode), listed.Lat, listed.Lon
		if site.Postcode != listed.Postcode {
			site.Lat, site.Lon, placed = r.OutcodePosition(site.Postcode)
		}
		if placed {
			view.sites = putByCode(view.sites, view.siteAt, site.Code, site)
		}
	}
	view.indexOnDemand()
	return &view
}

func putByCode[T any](list []T, index map[string]int, code string, value T) []T {
	if i, ok := index[code]; ok {
		list[i] = value
		return list
	}
	index[code] = len(list)
	return append(list, value)
}

// indexOnDemand defers the indexes that most commands never use.
func (r *Reference) indexOnDemand() {
	r.places = sync.OnceValue(func() *placeIndex { return new(newPlaceIndex(r)) })
	r.ownSites = sync.OnceValue(func() []Site {
		var sites []Site
		for _, o := range r.local.Organisations {
			sites = append(sites, r.SitesOf(o.Code)...)
		}
		if len(sites) == 0 {
			return r.sites
		}
		return sites
	})
}

// fromSites returns how far a position is from the nearest of the system's own sites, in kilometres.
func (r *Reference) fromSites(lat, lon float64) float64 {
	// This runs for thousands of places, so it compares squared degrees and measures only the nearest site.
	sites, narrowing := r.ownSites(), math.Cos(lat*math.Pi/180)
	nearest, least := 0, math.Inf(1)
	for i := range sites {
		north, east := sites[i].Lat-lat, (sites[i].Lon-lon)*narrowing
		if squared := north*north + east*east; squared < least {
			nearest, least = i, squared
		}
	}
	return measure.Kilometres(lat, lon, sites[nearest].Lat, sites[nearest].Lon)
}

// InSystem reports whether the system has recorded an organisation.
func (r *Reference) InSystem(code string) bool {
	return slices.ContainsFunc(r.local.Organisations, func(o Organisation) bool { return o.Code == code })
}

// LocalOrganisations returns the system's organisations, by name.
func (r *Reference) LocalOrganisations() []Organisation {
	own := slices.DeleteFunc(r.Organisations(), func(o Organisation) bool { return !r.InSystem(o.Code) })
	slices.SortFunc(own, func(a, b Organisation) int { return strings.Compare(a.Name, b.Name) })
	return own
}

// SitesLocalFirst returns every site: the employer's, then the system's, then the rest by distance. The first local of
// them belong to the system or are close to one that does.
func (r *Reference) SitesLocalFirst(employer string) (sites []Site, local int) {
	return nearestFirst(r.sites, beside, func(s Site) float64 {
		switch {
		case employer != "" && s.Operator == employer:
			return -2
		case r.InSystem(s.Operator):
			return -1
		}
		return r.fromSites(s.Lat, s.Lon)
	})
}

// AirportsLocalFirst returns every airport, nearest first. The first local of them are within a volunteer's drive.
// Heathrow always counts as local, because so many long flights end there.
func (r *Reference) AirportsLocalFirst() (airports []Airport, local int) {
	const drive = 100 // km
	return nearestFirst(r.airports, drive, func(a Airport) float64 {
		if a.Code == "LHR" {
			return min(r.fromSites(a.Lat, a.Lon), drive)
		}
		return r.fromSites(a.Lat, a.Lon)
	})
}

// AreasLocalFirst sorts rental areas: the local ones by name, then the rest by name. An area is local if it reaches close
// to one of the system's sites, or if a coordinator added it.
func (r *Reference) AreasLocalFirst(names []string) (areas []string, local int) {
	const walk = 5 // km
	remote := map[string]float64{}
	for _, area := range r.Areas() {
		remote[area] = 1
	}
	for _, s := range r.ownSites() {
		guess, _ := r.MappedArea(s.Postcode)
		delete(remote, guess.Area)
	}
	for _, c := range r.outcodes {
		if area := r.guesses[c.Outcode].Area; remote[area] > 0 && r.fromSites(c.Lat, c.Lon) <= walk {
			delete(remote, area)
		}
	}
	return nearestFirst(slices.Sorted(slices.Values(names)), 0, func(area string) float64 { return remote[area] })
}

// nearestFirst returns a stably sorted copy of a list, and how many items are within a distance.
func nearestFirst[T any](list []T, within float64, distance func(T) float64) (sorted []T, near int) {
	distances, order := make([]float64, len(list)), make([]int, len(list))
	for i, item := range list {
		if distances[i], order[i] = distance(item), i; distances[i] <= within {
			near++
		}
	}
	slices.SortFunc(order, func(a, b int) int { return cmp.Or(cmp.Compare(distances[a], distances[b]), a-b) })
	sorted = slices.Grow(sorted, len(list))
	for _, i := range order {
		sorted = append(sorted, list[i])
	}
	return sorted, near
}
