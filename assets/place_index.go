package assets

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"settle.example/settle/internal/measure"
	"settle.example/settle/internal/written"
)

// Bounds of one search: how many words of the query count, and how many places
// are looked at for a word that very many begin with.
const (
	maxQueryWords = 16
	maxCandidates = 4000
)

// Distances in kilometres. A place within near of a site is local to the system. Two places within beside of each other
// count as equivalent.
const (
	near   = 20
	beside = 15
)

// namedPlace is a Place with what a search compares.
type namedPlace struct {
	Place
	code  string  // folded
	name  string  // folded; empty when the place is found by its code alone
	alias string  // the folded name without the postcode area that distinguishes towns
	where string  // the folded town of a site, which people add to its name
	km    float64 // to the nearest of the system's sites
	size  int     // districts of a town
}

// placeWord maps a word of a code or name to a place.
type placeWord struct {
	word  string
	place int32
}

// placeIndex finds places by the beginnings of words.
type placeIndex struct {
	places []namedPlace
	words  []placeWord // sorted
}

// newPlaceIndex indexes the sites, airports, outcodes and towns of r.
func newPlaceIndex(r *Reference) placeIndex {
	most := len(r.sites) + len(r.airports) + 2*len(r.outcodes)
	x := placeIndex{places: make([]namedPlace, 0, most), words: make([]placeWord, 0, 3*most)}
	for _, s := range r.sites {
		town, _ := r.OutcodeTown(s.Postcode)
		x.places = append(x.places, namedPlace{Place: sitePlace(s), name: written.Fold(s.Name), where: written.Fold(town)})
	}
	for _, a := range r.airports {
		x.places = append(x.places, namedPlace{
			Place: Place{Kind: PlaceAirport, Code: a.Code, Name: a.Name, Lat: a.Lat, Lon: a.Lon}, name: written.Fold(a.Name),
		})
	}
	for _, c := range r.outcodes {
		x.places = append(x.places, namedPlace{Place: outcodePlace(c)})
	}
	for _, t := range townPlaces(r.outcodes) {
		t.name = written.Fold(t.Name)
		x.places = append(x.places, t)
	}
	for i := range x.places {
		p := &x.places[i]
		p.code = written.Fold(p.Code)
		p.km = r.fromSites(p.Lat, p.Lon)
		if p.alias == "" {
			p.alias = p.name
		}
		x.add(p.code, i)
		if p.Kind != PlaceTown { // a town's code contains its name
			x.add(p.name, i)
		}
		x.add(p.where, i)
	}
	slices.SortFunc(x.words, func(a, b placeWord) int {
		return cmp.Or(strings.Compare(a.word, b.word), cmp.Compare(a.place, b.place))
	})
	x.words = slices.Compact(x.words)
	return x
}

// add indexes the words of a folded text.
func (x *placeIndex) add(folded string, place int) {
	for word := range strings.FieldsSeq(folded) {
		x.words = append(x.words, placeWord{word, int32(place)})
	}
}

// beginning returns the entries whose word begins with prefix.
func (x *placeIndex) beginning(prefix string) []placeWord {
	from := sort.Search(len(x.words), func(i int) bool { return x.words[i].word >= prefix })
	rest := x.words[from:]
	n := sort.Search(len(rest), func(i int) bool { return !strings.HasPrefix(rest[i].word, prefix) })
	return rest[:n]
}

// find returns the places that match a folded query, best first, and whether the first is a clear match. Among places
// of one name it prefers those near the system's sites, unless saysWhere is set.
func (x *placeIndex) find(query string, saysWhere bool) (found []Place, clear bool) {
	words := strings.Fields(query)
	if len(words) == 0 || len(words) > maxQueryWords {
		return nil, false
	}
	fewest := x.beginning(words[0])
	for _, w := range words[1:] {
		if list := x.beginning(w); len(list) < len(fewest) {
			fewest = list
		}
	}
	if len(fewest) > maxCandidates {
		fewest = fewest[:maxCandidates]
	}
	type hit struct {
		place int32
		rank  int
	}
	var hits []hit
	for _, c := range fewest {
		if rank := x.places[c.place].rank(query, words); rank < noMatch {
			hits = append(hits, hit{c.place, rank})
		}
	}
	slices.SortFunc(hits, func(a, b hit) int {
		return cmp.Or(cmp.Compare(a.rank, b.rank), compareEqualRank(&x.places[a.place], &x.places[b.place]),
			cmp.Compare(a.place, b.place))
	})
	hits = slices.CompactFunc(hits, func(a, b hit) bool { return a.place == b.place })
	clear = len(hits) > 0
	for i, h := range hits {
		if i < maxPlaces {
			found = append(found, x.places[h.place].Place)
		}
		a, b := &x.places[hits[0].place], &x.places[h.place]
		asWell := hits[0].rank != byCode && alike[h.rank] <= alike[hits[0].rank] && measure.Kilometres(a.Lat, a.Lon, b.Lat, b.Lon) > beside
		ownSiteWins := a.km == 0 && b.km > 0 && b.Kind == PlaceSite
		clear = clear && !(asWell && (saysWhere || a.km > near || b.km <= near && !ownSiteWins))
	}
	return found, clear
}

// Match ranks, best first. A code is best. A match of the whole name or of whole words beats one that ends inside a
// word, such as Londonderry for "london". Within these, local places come first, so "walton" is Walton-on-Thames.
// Prefixes of words in any order, and of codes, come last.
const (
	byCode = iota
	byNameNear
	byWordsNear
	byName
	byWords
	byPartNear
	byPart
	byBeginnings
	byCodePart
	noMatch // the query does not mean it
)

// alike maps each rank to the same rank for a local place.
var alike = [...]int{
	byName: byNameNear, byNameNear: byNameNear, byWords: byWordsNear, byWordsNear: byWordsNear, byPart: byPartNear,
	byPartNear: byPartNear, byBeginnings: byBeginnings, byCodePart: byCodePart,
}

func (p *namedPlace) rank(query string, words []string) int {
	rest, begins := strings.CutPrefix(p.name, query)
	begins = begins && p.name != ""
	// Airports are few and known by their names: a near one is no better.
	local := p.km <= near && p.Kind != PlaceAirport
	switch {
	case p.code == query:
		return byCode
	case begins && rest == "" || p.alias == query:
		if local {
			return byNameNear
		}
		return byName
	case begins && rest[0] == ' ':
		if local {
			return byWordsNear
		}
		return byWords
	case begins:
		if local {
			return byPartNear
		}
		return byPart
	case wordsBegin(p.name+" "+p.where, words):
		return byBeginnings
	case strings.HasPrefix(p.code, query):
		return byCodePart
	}
	return noMatch
}

// wordsBegin reports whether each query word begins a word of the name.
func wordsBegin(name string, query []string) bool {
	for _, q := range query {
		if !strings.HasPrefix(name, q) && !strings.Contains(name, " "+q) {
			return false
		}
	}
	return true
}

// kindOrder ranks kinds of place that match equally well.
var kindOrder = map[PlaceKind]int{PlaceSite: 0, PlaceTown: 1, PlaceAirport: 2, PlaceOutcode: 3}

// compareEqualRank orders places that match equally well: by kind, those near
// the system's sites first, the nearest town first, larger towns first, shorter
// names and codes first.
func compareEqualRank(a, b *namedPlace) int {
	if d := cmp.Compare(kindOrder[a.Kind], kindOrder[b.Kind]); d != 0 {
		return d
	}
	if (a.km <= near) != (b.km <= near) || (a.km == 0) != (b.km == 0) {
		return cmp.Compare(a.km, b.km)
	}
	if d := cmp.Compare(a.km, b.km); d != 0 && a.Kind == PlaceTown {
		return d
	}
	return cmp.Or(
		cmp.Compare(b.size, a.size),
		cmp.Compare(len(a.name), len(b.name)),
		cmp.Compare(len(a.code), len(b.code)),
		strings.Compare(a.name, b.name),
	)
}
