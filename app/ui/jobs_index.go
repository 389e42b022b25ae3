package ui

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
)

// searchIndex searches jobs, pages and help. Its zero value is empty.
type searchIndex struct {
	entries []indexEntry
	uses    map[string]int // how many entries have each term
	spelt   []string       // what an unknown word may have been meant as, the shortest first
}

type indexEntry struct {
	names  [][]string
	text   []string
	weight float64
}

// The limits of a search.
const (
	mostFound = 7
	mostTerms = 20
)

// Add adds something that goes by these names. Its text counts for less, and its weight scales the whole score.
func (x *searchIndex) Add(names []string, text string, weight float64) {
	e := indexEntry{text: searchTerms(text + ". " + strings.Join(names, ". ")), weight: weight}
	for _, name := range names {
		e.names = append(e.names, searchTerms(name))
	}
	if x.uses == nil {
		x.uses = map[string]int{}
	}
	for _, term := range e.text {
		x.uses[term]++
	}
	x.entries, x.spelt = append(x.entries, e), nil
}

// Find returns the best matches, numbered in the order that they were added.
func (x *searchIndex) Find(query string) (found []int) {
	asked := searchTerms(query)
	asked = asked[:min(len(asked), mostTerms)]
	for i, term := range asked {
		asked[i] = x.meant(term)
	}
	scores := make([]float64, len(x.entries))
	for i, e := range x.entries {
		if scores[i] = x.score(e, asked); scores[i] > 0 {
			found = append(found, i)
		}
	}
	slices.SortStableFunc(found, func(a, b int) int { return cmp.Compare(scores[b], scores[a]) })
	return found[:min(len(found), mostFound)]
}

// meant completes or corrects a term that no entry has.
func (x *searchIndex) meant(term string) string {
	if x.uses[term] > 0 || len(term) < 3 {
		return term
	}
	if x.spelt == nil {
		x.spelt = slices.AppendSeq(slices.Collect(maps.Keys(x.uses)), maps.Keys(meanings()))
		slices.SortFunc(x.spelt, func(a, b string) int { return cmp.Or(len(a)-len(b), x.uses[b]-x.uses[a], cmp.Compare(a, b)) })
	}
	i := slices.IndexFunc(x.spelt, func(word string) bool { return strings.HasPrefix(word, term) })
	if i < 0 && len(term) > 4 {
		i = slices.IndexFunc(x.spelt, func(word string) bool { return word[0] == term[0] && written.AtMostSlip(word, term) })
	}
	if i < 0 {
		return term
	}
	if meaning := searchTerms(x.spelt[i]); len(meaning) == 1 && x.uses[x.spelt[i]] == 0 {
		return meaning[0]
	}
	return x.spelt[i]
}

// score is 0 unless the entry has every term, or the query has the whole of a name, or half the query is in the names.
func (x *searchIndex) score(e indexEntry, asked []string) (score float64) {
	matched, named := 0, 0
	for _, term := range asked {
		if slices.Contains(e.text, term) {
			matched++
			score += x.rarity(term) / 3
		}
		if slices.ContainsFunc(e.names, func(name []string) bool { return slices.Contains(name, term) }) {
			named++
			score += x.rarity(term)
		}
	}
	closest, hasName := 0.0, false
	for _, name := range e.names {
		shared, whole := 0.0, 0.0
		for _, term := range name {
			whole += x.rarity(term)
			if slices.Contains(asked, term) {
				shared += x.rarity(term)
			}
		}
		if shared > 0 {
			closest, hasName = max(closest, shared*math.Pow(shared/whole, 2)), hasName || shared == whole
		}
	}
	if matched < len(asked) && !hasName && named < max(2, (len(asked)+1)/2) {
		return 0
	}
	return (score + 2*closest) * e.weight
}

// rarity is higher for "passport" than for "guest".
func (x *searchIndex) rarity(term string) float64 {
	return math.Log(1 + float64(len(x.entries))/float64(max(1, x.uses[term])))
}
