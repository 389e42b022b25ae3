package core

import "strings"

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

// LowerFirst changes only the first byte, so the text must be empty or begin with an ASCII character.
func LowerFirst(s string) string {
	if s == "" {
		return s
	}
	return strings.ToLower(s[:1]) + s[1:]
}
