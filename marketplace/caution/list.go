package caution

import (
	"slices"

	"settle.example/settle/internal/plural"
)

// Level is how much attention a caution needs.
type Level int

// The levels.
const (
	Read        Level = iota // it is enough to show it
	Acknowledge              // someone who confirms many bookings in the window must choose this one separately
	CheckFirst               // so must a script
)

// Caution is one thing to know.
type Caution struct {
	Level  Level
	Text   string
	Guests string // who it is about, for a command that can be one of many
	Note   bool   // a colleague wrote it, so it is shown as plain text and asks no question

	Question Question // to answer before saving, if it is not zero
}

// List is cautions in the order in which to show them.
type List []Caution

// Sentences returns the cautions of at least a level.
func (l List) Sentences(least Level) (all []string) {
	for _, c := range l {
		if c.Level >= least && !slices.Contains(all, c.Text) {
			all = append(all, c.Text)
		}
	}
	return all
}

// WithNames returns each sentence once, with the guests that it is about.
func (l List) WithNames() []string {
	guests := map[string][]string{}
	for _, c := range l {
		if c.Guests != "" {
			guests[c.Text] = append(guests[c.Text], c.Guests)
		}
	}
	all := l.Sentences(Read)
	for i, text := range all {
		if names := guests[text]; len(names) > 0 {
			all[i] = "For " + plural.And(names) + ": " + text
		}
	}
	return all
}
