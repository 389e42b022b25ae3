package giveaway

import (
	"slices"
	"strings"
)

// Home reads every listing that the user manages, so cheap tests rule out most words before any pattern is tried.

// spot is the start of a word in a text.
type spot struct {
	before     string // in lower case
	word       string
	beforeRoad bool
}

// A clue must be true wherever its pattern matches.
type clue func(spot) bool

func mayStartDetail(text string) bool {
	word, _, _ := strings.Cut(text, " ")
	for i := range len(word) {
		if isDigit(word[i]) || word[i] == '@' || word[i] == '/' {
			return true
		}
	}
	return strings.EqualFold(word, "key") || strings.EqualFold(word, "keys")
}

func spotAt(before, text string) spot {
	word, rest, _ := strings.Cut(text, " ")
	return spot{strings.ToLower(before), word, namesRoad(rest)}
}

func wordHas(mark string) clue {
	return func(s spot) bool { return strings.Contains(s.word, mark) }
}

func startsWith(anyOf string) clue {
	return func(s spot) bool { return strings.Contains(anyOf, s.word[:1]) }
}

func follows(words ...string) clue {
	return func(s spot) bool {
		return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(s.before, word) })
	}
}

func notANumber(s spot) bool { return !isDigit(s.word[0]) }

func beforeRoad(s spot) bool { return s.beforeRoad }

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

var roadWords = strings.Split(roads+"|"+otherRoads, "|")

// namesRoad reports whether a text has a word such as Road within the length of a street address.
func namesRoad(text string) bool {
	const mostWords = 5
	for range mostWords {
		word, rest, _ := strings.Cut(text, " ")
		word, text = strings.ToLower(word), rest
		if end := strings.IndexFunc(word, func(c rune) bool { return c < 'a' || c > 'z' }); end >= 0 {
			word = word[:end]
		}
		if slices.Contains(roadWords, word) {
			return true
		}
	}
	return false
}
