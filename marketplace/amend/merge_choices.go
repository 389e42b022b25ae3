package amend

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
)

// When two records are merged, an unknown value never replaces a known one. Known values that differ are recorded, so
// that the window can ask which to keep and settlectl can name the one that it drops.

// MergeDifference is a detail for which two records have different values, in words.
type MergeDifference struct {
	Label         string // unique within a merge
	Kept, Dropped string
	Fixed         bool // the user cannot choose the other value
}

// Sentence reports a merge that has been made.
func (d MergeDifference) Sentence() string {
	return fmt.Sprintf("%s: Settle kept “%s”, not “%s”.", d.Label, d.Kept, d.Dropped)
}

// MergeChoices carries a user's answers into a merge, and its differences out. Nil keeps the usual values.
type MergeChoices struct {
	Keep  map[string]string // the words of the chosen value, by label
	Found []MergeDifference

	readOnly bool
}

// PickValue returns the known value. If both are known, it returns usual unless the user chose other. words returns "" for
// an unknown value, and is not asked about a zero one.
func PickValue[T comparable](c *MergeChoices, label string, usual, other T, words func(T) string) T {
	var zero T
	switch {
	case other == zero:
		return usual
	case c != nil && c.readOnly && usual == zero:
		c.Drop(label, "", words(other))
		return usual
	case c != nil && c.readOnly:
		c.Drop(label, words(usual), words(other))
		return usual
	case usual == zero:
		return other
	}
	kept, dropped := words(usual), words(other)
	if dropped != "" && (kept == "" || c != nil && c.Keep[label] == dropped) {
		usual, kept, dropped = other, dropped, kept
	}
	c.add(MergeDifference{Label: label, Kept: kept, Dropped: dropped})
	return usual
}

// Text is [PickValue] for text.
func (c *MergeChoices) Text(label, usual, other string) string {
	return PickValue(c, label, usual, other, strings.TrimSpace)
}

// Lock is for a record that cannot be changed. From then on, [PickValue] drops all of the other record's values.
func (c *MergeChoices) Lock() {
	if c != nil {
		c.readOnly = true
	}
}

// Drop records a value that the merge cannot keep.
func (c *MergeChoices) Drop(label, kept, dropped string) {
	c.add(MergeDifference{Label: label, Kept: cmp.Or(kept, "Not recorded"), Dropped: dropped, Fixed: true})
}

func (c *MergeChoices) add(d MergeDifference) {
	if c != nil && d.Dropped != "" && !written.SameText(d.Kept, d.Dropped) && !slices.Contains(c.Found, d) { // a command may be decided twice
		c.Found = append(c.Found, d)
	}
}
