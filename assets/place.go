package assets

import (
	"math"
	"slices"
	"strings"

	"settle.example/settle/internal/measure"
	"settle.example/settle/internal/written"
)

// PlaceKind says what a Place is.
type PlaceKind string

// The kinds of place, in the order in which equal matches are ranked.
const (
	PlaceSite    PlaceKind = "site"
	PlaceTown    PlaceKind = "town"
	PlaceAirport PlaceKind = "airport"
	PlaceOutcode PlaceKind = "outcode"
)

// Place is somewhere on the map that a person can name.
type Place struct {
	Kind     PlaceKind
	Code     string // site code, IATA code or outcode; for a town as "Guildford (GU)"
	Name     string // for an outcode its town
	Lat, Lon float64
}

// maxPlaces is how many places a search returns.
const maxPlaces = 20

// FindPlace returns the places that a text may mean, best first, at most 20.
// Case, accents and punctuation do not matter. It understands a site's code or
// name, an outcode, an airport's code or name, a town, the beginnings of their
// words in any order, and a full postcode: the sites that have it, and
// then its outcode. Of places of one name, the nearest to the system's own
// sites comes first. A Place's Code finds that Place first.
func (r *Reference) FindPlace(q string) []Place {
	found, _ := r.PlaceNamed(q)
	return found
}

// PlaceNamed returns the places that a text may mean, as FindPlace does, and
// whether it clearly means the first: by its code or postcode, or since no
// other of that name is as near to the system's own sites.
func (r *Reference) PlaceNamed(q string) (found []Place, clear bool) {
	if found := r.placesOfPostcode(q); found != nil {
		return found, true
	}
	if i, ok := r.siteAt[q]; ok { // routes and scripts pass codes, which need no index
		return []Place{sitePlace(r.sites[i])}, true
	}
	said := placeWords(foldBounded(q))
	if found, clear = r.places().find(said, false); found != nil || len(q) > maxQuery {
		return found, clear && withoutGenericWords(said) != ""
	}
	// "The Royal Surrey hospital site", "Heathrow airport": drop the generic words.
	if found, clear = r.places().find(withoutGenericWords(said), false); found != nil {
		return found, clear
	}
	// "Farnham Road Hospital, GU2 7LX": the postcode says it all.
	words := strings.Fields(q)
	for n := min(2, len(words)-1); n > 0; n-- {
		last := strings.Join(words[len(words)-n:], " ")
		if found = r.placesOfPostcode(last); found != nil {
			return found, true
		}
		if c, ok := r.outcode(last); ok && n == 1 {
			return []Place{outcodePlace(c)}, true
		}
	}
	// "Ashford, Kent": no table says what lies in which county, so people choose.
	if name, _, more := strings.Cut(q, ","); more {
		return r.places().find(placeWords(foldBounded(name)), true)
	}
	return nil, false
}

// placeWords writes a folded query as the names of places are written.
func placeWords(folded string) string {
	return strings.TrimSpace(strings.ReplaceAll(" "+folded+" ", " saint ", " st "))
}

// withoutGenericWords drops generic words, such as "hospital", from a folded query.
func withoutGenericWords(folded string) string {
	return strings.Join(slices.DeleteFunc(strings.Fields(folded), func(word string) bool {
		switch word {
		case "the", "near", "at", "in", "nhs", "hospital", "hospitals", "hosp", "site", "airport", "town", "station":
			return true
		}
		return false
	}), " ")
}

// placesOfPostcode returns the places for a full postcode, or for one that lacks only its last two letters.
func (r *Reference) placesOfPostcode(q string) []Place {
	postcode, full := NormalisePostcode(q)
	if !full {
		if len(q) > maxQuery {
			return nil
		}
		out, in, _ := strings.Cut(strings.ToUpper(strings.TrimSpace(q)), " ")
		in = strings.TrimSpace(in)
		if len(in) < 1 || len(in) > 2 || in[0] < '0' || in[0] > '9' || !isOutcode(out) {
			return nil
		}
		postcode = out
	}
	var found []Place
	for _, s := range r.SitesAt(postcode) {
		found = append(found, sitePlace(s))
	}
	if c, ok := r.outcode(postcode); ok {
		found = append(found, outcodePlace(c))
	}
	return found
}

func sitePlace(s Site) Place {
	return Place{Kind: PlaceSite, Code: s.Code, Name: s.Name, Lat: s.Lat, Lon: s.Lon}
}

func outcodePlace(c outcodeCentre) Place {
	return Place{Kind: PlaceOutcode, Code: c.Outcode, Name: c.Town, Lat: c.Lat, Lon: c.Lon}
}

// townPlaces makes a place of each town: its districts within one postcode
// area, at the centre of the one nearest to their middle. Towns of one name in
// several postcode areas carry the area's letters, as "Newport (PO)".
func townPlaces(outcodes []outcodeCentre) []namedPlace {
	type key struct{ town, area string }
	groups := make(map[key][]outcodeCentre)
	var order []key
	areas := make(map[string]int)
	for _, c := range outcodes {
		k := key{c.Town, postcodeArea(c.Outcode)}
		if len(groups[k]) == 0 {
			order = append(order, k)
			areas[written.Fold(c.Town)]++
		}
		groups[k] = append(groups[k], c)
	}
	places := make([]namedPlace, 0, len(order))
	for _, k := range order {
		centre := middleOf(groups[k])
		code, name := k.town+" ("+k.area+")", k.town
		if areas[written.Fold(k.town)] > 1 {
			name = code
		}
		places = append(places, namedPlace{
			Place: Place{Kind: PlaceTown, Code: code, Name: name, Lat: centre.Lat, Lon: centre.Lon},
			alias: written.Fold(k.town), size: len(groups[k]),
		})
	}
	return places
}

// middleOf returns the district nearest to the mean position of all.
func middleOf(list []outcodeCentre) outcodeCentre {
	var lat, lon float64
	for _, c := range list {
		lat += c.Lat / float64(len(list))
		lon += c.Lon / float64(len(list))
	}
	best, nearest := list[0], math.Inf(1)
	for _, c := range list {
		if km := measure.Kilometres(lat, lon, c.Lat, c.Lon); km < nearest {
			best, nearest = c, km
		}
	}
	return best
}
