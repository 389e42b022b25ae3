package access

import (
	"strings"
	"testing"
	"unicode/utf8"

	"settle.example/settle/internal/test/expect"
)

func TestUnitsOfText(t *testing.T) {
	n := &Node{Role: Edit, Value: "Phượng is here\nnow", Lines: []int{10, 15}}
	for unit, want := range []string{"s", "is ", "Phượng is ", "Phượng is here\n", n.Value} {
		expect.Equal(t, n.Slice(n.Around(Unit(unit), 8)), want)
	}
	expect.Equal(t, n.Slice(n.Around(Character, 18)), "")
	expect.Equal(t, n.Slice(n.Around(Line, 18)), "now")
	expect.Equal(t, Sentences("Who?", "", "Ada", "1 of 2"), "Who? Ada. 1 of 2")
}

func FuzzText(f *testing.F) {
	f.Add("GU2 7XX", "GU21 7XX", -5, 99)
	f.Add("", "a\x00\xff\n", 3, 1)
	f.Fuzz(func(t *testing.T, before, after string, from, to int) {
		root := newWindow(t, Node{Role: Edit, Value: before}, Node{Role: Edit, Value: after}).Tree().Root
		old, n := root.Child(0), root.Child(1)
		expect.Equal(t, utf8.ValidString(n.Value) && !strings.Contains(n.Value, "\x00"), true)
		expect.Contains(t, n.Value, n.Slice(from, to))
		expect.Contains(t, n.Value, n.Slice(n.Around(Word, from)))
		at, removed, inserted := Event{Node: n, Old: old}.Edit()
		expect.Equal(t, old.Slice(0, at)+string(inserted)+old.Slice(at+len(removed), old.Length()), n.Value)
	})
}
