// Package plural writes a number with its noun.
package plural

import (
	"strconv"
	"strings"
)

// Count returns "1 person" or "1,200 people".
func Count(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return Number(n) + " " + many
}

// Of is [Count] for a noun whose plural ends in s.
func Of(n int, noun string) string { return Count(n, noun, noun+"s") }

// Number separates thousands with commas.
func Number(n int) string {
	s := strconv.Itoa(n)
	for i := len(s) - 3; i > 0 && s[i-1] != '-'; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

// And joins words as people do: "bills, internet and linen".
func And(words []string) string {
	if n := len(words); n > 1 {
		return strings.Join(words[:n-1], ", ") + " and " + words[n-1]
	}
	return strings.Join(words, "")
}
