package access

import (
	"slices"
	"unicode"
	"unicode/utf8"
)

// Unit is a step by which a reader moves through text.
type Unit int

// The units.
const (
	Character Unit = iota
	Word
	Line
	Paragraph
	Whole
)

func (n *Node) text() string {
	if n.Role == Text || n.Role == Heading {
		return n.Name
	}
	return n.Value
}

// Length returns the number of runes in a field or paragraph.
func (n *Node) Length() int { return utf8.RuneCountInString(n.text()) }

// Slice returns part of the text. Offsets come from other programs, so any are accepted.
func (n *Node) Slice(from, to int) string {
	text := []rune(n.text())
	to = max(0, min(to, len(text)))
	return string(text[max(0, min(from, to)):to])
}

// Selection returns the selected range, or the caret twice.
func (n *Node) Selection() (from, to int) { return min(n.Anchor, n.Caret), max(n.Anchor, n.Caret) }

// Starts returns where each unit begins. The end of the text begins an empty character, and so does an empty last line.
func (n *Node) Starts(unit Unit) []int {
	text, starts := []rune(n.text()), []int{0}
	for at := 1; at <= len(text) && unit != Whole; at++ {
		if unit == Character || text[at-1] == '\n' || unit == Line && slices.Contains(n.Lines, at) ||
			unit == Word && at < len(text) && unicode.IsSpace(text[at-1]) && !unicode.IsSpace(text[at]) {
			starts = append(starts, at)
		}
	}
	return starts
}

// Around returns the unit that contains an offset.
func (n *Node) Around(unit Unit, at int) (from, to int) {
	for _, start := range n.Starts(unit) {
		if start > max(0, at) {
			return from, start
		}
		from = start
	}
	return from, n.Length()
}

// Edit returns what a ValueChanged event removed and inserted, and where.
func (e Event) Edit() (at int, removed, inserted []rune) {
	old, now := []rune(e.Old.Value), []rune(e.Node.Value)
	for len(old) > 0 && len(now) > 0 && old[0] == now[0] {
		old, now, at = old[1:], now[1:], at+1
	}
	for len(old) > 0 && len(now) > 0 && old[len(old)-1] == now[len(now)-1] {
		old, now = old[:len(old)-1], now[:len(now)-1]
	}
	return at, old, now
}
