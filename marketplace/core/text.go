package core

import (
	"strings"

	"settle.example/settle/internal/plural"
)

// Excerpt shortens what someone typed, so that a message can quote it.
func Excerpt(s string) string {
	if len(s) > 40 {
		return s[:40] + "…"
	}
	return s
}

// Bounds on what people write, in characters.
const (
	MaxName  = 120  // a name, a title, a telephone number
	MaxLine  = 400  // an address, a source
	MaxProse = 4000 // a description, a note
)

// Count returns a number with its noun: 1 night, 28 nights.
func Count(n int, noun string) string { return plural.Of(n, noun) }

func LowerFirst(s string) string {
	if s == "" {
		return s
	}
	return strings.ToLower(s[:1]) + s[1:]
}
