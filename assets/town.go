package assets

import (
	"cmp"
	"math"
	"slices"
	"strings"
)

// TownsAround returns the towns within about km of a position, those with the most postcode districts first.
func (r *Reference) TownsAround(lat, lon, km float64) []Place {
	const kmADegree = 111.2
	northSouth := km / kmADegree
	eastWest := northSouth / math.Cos(lat*math.Pi/180)
	var near []outcodeCentre
	for _, c := range r.outcodes {
		if math.Abs(c.Lat-lat) <= northSouth && math.Abs(c.Lon-lon) <= eastWest && !isCounty(c.Town) {
			near = append(near, c)
		}
	}
	named := townPlaces(near)
	slices.SortStableFunc(named, func(a, b namedPlace) int { return cmp.Compare(b.size, a.size) })
	var towns []Place
	seen := map[string]bool{}
	for _, p := range named {
		if p.Name, _, _ = strings.Cut(p.Name, " ("); !seen[p.Name] { // a town can span two postcode areas
			towns, seen[p.Name] = append(towns, p.Place), true
		}
	}
	return towns
}

// isCounty recognises the English counties that outcodes.csv gives where it knows no town.
func isCounty(name string) bool {
	return name == "" || name == "Essex" || name == "Greater London" || strings.HasSuffix(name, "shire")
}
