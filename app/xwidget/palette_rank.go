package xwidget

import (
	"slices"
	"strings"

	"settle.example/settle/internal/written"
)

// rank scores a command against a query; 0 is no match. Every word of the query must match.
func (c Command) rank(query string) int {
	title := written.Fold(c.Title)
	all := title + " " + written.Fold(c.Hint+" "+c.Words)
	folded := written.Fold(query)
	words := strings.Fields(folded)
	switch {
	case strings.TrimSpace(query) == "":
		return 1
	case len(words) == 0:
		return 0
	}
	score := 0
	for _, w := range words {
		s := rankWord(title, all, w)
		if s == 0 {
			return 0
		}
		score += s
	}
	if strings.HasPrefix(title, folded) {
		score += 8
	}
	return score
}

func rankWord(title, all, word string) int {
	switch {
	case beginsWord(title, word):
		return 6
	case beginsWord(all, word):
		return 4
	case strings.Contains(title, word):
		return 3
	case len(word) > 1 && strings.HasPrefix(initials(title), word):
		return 5
	}
	return 0
}

// beginsWord reports whether a word of a folded text begins with prefix.
func beginsWord(folded, prefix string) bool {
	return strings.HasPrefix(folded, prefix) || strings.Contains(folded, " "+prefix)
}

// initials returns the first letters of the words of s: "far" for "find a room".
func initials(s string) string {
	var b strings.Builder
	for w := range strings.FieldsSeq(s) {
		for _, r := range w {
			b.WriteRune(r)
			break
		}
	}
	return b.String()
}

// isNamed reports whether each word of a query begins a word of the title.
func (c Command) isNamed(query string) bool {
	title := written.Fold(c.Title)
	return !slices.ContainsFunc(strings.Fields(written.Fold(query)), func(word string) bool { return !beginsWord(title, word) })
}

// ranked returns the commands that match by title, and those that match in another way, best first. The sort is stable.
func ranked(commands []Command, query string) (named, others []Command) {
	type hit struct{ index, rank int }
	var hits []hit
	for i, c := range commands {
		if r := c.rank(query); r > 0 {
			hits = append(hits, hit{i, r})
		}
	}
	slices.SortStableFunc(hits, func(a, b hit) int { return b.rank - a.rank })
	for _, h := range hits {
		if c := commands[h.index]; c.isNamed(query) {
			named = append(named, c)
		} else {
			others = append(others, c)
		}
	}
	return named, others
}
