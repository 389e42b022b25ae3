package access

import (
	"errors"
	"fmt"
	"image"
	"strings"
	"testing"
	"unicode/utf8"

	"settle.example/settle/internal/test/expect"
)

// window shows the nodes that a test gives it, and holds actions until the test runs them.
type window struct {
	*Source
	t      *testing.T
	nodes  []Node
	queued []func()
}

func newWindow(t *testing.T, nodes ...Node) *window {
	w := &window{t: t}
	w.Source = NewSource(func() *Node {
		root := &Node{Role: Window}
		for _, n := range w.nodes {
			root.Children = append(root.Children, &n)
		}
		return root
	}, func(f func()) { w.queued = append(w.queued, f) })
	w.show(nodes...)
	return w
}

// show returns the events, apart from changes of state.
func (w *window) show(nodes ...Node) string {
	w.nodes = nodes
	w.Refresh()
	kinds := []string{"removed", "added", "renamed", "hint", "value", "caret", "", "focus", "news"}
	var told []string
	for _, e := range w.Wait(w.t.Context()) {
		if e.Kind != StatesChanged {
			told = append(told, fmt.Sprint(kinds[e.Kind], " ", e.Node.Key))
		}
	}
	return strings.Join(told, ", ")
}

func (w *window) id(child int) ID { return w.Tree().Root.Child(child).ID }

func TestIDsLastWhileShownAndAreNotReused(t *testing.T) {
	a, b := Node{Key: "a"}, Node{Key: "b"}
	w := newWindow(t, a, b, b)
	first, second := w.id(0), w.id(1)
	expect.NotEqual(t, w.id(2), second)
	expect.Equal(t, w.show(b, b), "removed a")
	expect.Equal(t, w.id(0), second)
	expect.Equal(t, w.show(a, b, b), "added a")
	expect.NotEqual(t, w.id(0), first)
}

func TestTheFocusIsRepeatedOnceAndOnlyInTheActiveWindow(t *testing.T) {
	field := Node{Key: "field", States: Focused}
	w := newWindow(t, field)
	w.RepeatFocus()
	events := w.Wait(t.Context())
	expect.Len(t, events, 1)
	expect.Equal(t, events[0].Kind, FocusMoved)
	expect.Equal(t, w.show(field), "")

	w.SetActive(false)
	w.RepeatFocus()
	expect.Equal(t, w.show(field), "")
}

func TestNewsIsToldOnceAndAfterTheFocus(t *testing.T) {
	toast, field := Node{Key: "toast", News: "Saved"}, Node{Key: "field", States: Focused, News: "Error"}
	list := Node{Key: "list", Role: List, News: "9 rows"}
	w := newWindow(t)
	expect.Equal(t, w.show(toast, field, list), "added toast, added field, added list, focus field, news toast")
	expect.Equal(t, w.show(toast, field, list), "")
	field.Value, field.Caret, list.News = "a", 1, "2 rows"
	expect.Equal(t, w.show(toast, field, list), "value field, caret field, news list")
}

func TestTextThatTabSelectsIsReadWithItsField(t *testing.T) {
	field := Node{Key: "field", Value: "28"}
	w := newWindow(t, field)
	field.States, field.Caret = Focused, 2
	expect.Equal(t, w.show(field), "focus field")
}

func TestAWindowInTheBackgroundIsSilent(t *testing.T) {
	n, toast := Node{Key: "a", States: Focused}, Node{Key: "toast", News: "Saved"}
	w := newWindow(t)
	w.SetActive(false)
	expect.Equal(t, w.show(n, toast), "added a, added toast")
	w.SetActive(true)
	expect.Equal(t, w.show(n, toast), "focus a")
}

func TestAStalledAdapterDoesNotHoldUpTheWindow(t *testing.T) {
	w := newWindow(t)
	for i := range 1000 {
		w.nodes = []Node{{Key: i}}
		w.Refresh()
	}
	expect.Equal(t, w.show(Node{Key: "last"}), "added last")
}

func TestActionsAreCheckedWhenAskedAndWhenRun(t *testing.T) {
	pressed := 0
	w := newWindow(t)
	press := func() { pressed, w.nodes = pressed+1, nil }
	w.show(Node{Press: press}, Node{Press: press, States: Disabled}, Node{},
		Node{States: Covered, Children: []*Node{{Press: press}}})
	behind := w.Tree().Root.Child(3).Child(0).ID
	for id, want := range map[ID]error{w.id(1): ErrDisabled, w.id(2): ErrUnsupported, behind: ErrDisabled, 99: ErrGone} {
		expect.Equal(t, errors.Is(w.Press(id), want), true, id)
	}
	expect.NoError(t, errors.Join(w.Press(w.id(0)), w.Press(w.id(0))))
	for _, f := range w.queued {
		f()
	}
	expect.Equal(t, pressed, 1)
}

func TestAPassphraseIsMasked(t *testing.T) {
	expect.Equal(t, newWindow(t, Node{Role: Password, Value: "thé 1"}).Tree().Root.Child(0).Value, "•••••")
}

func TestThePointerFindsOnlyWhatIsInView(t *testing.T) {
	box := image.Rect(0, 0, 9, 9)
	w := newWindow(t, Node{Bounds: box}, Node{Bounds: box}, Node{Bounds: box, States: Offscreen})
	expect.Equal(t, w.Tree().Root.At(image.Pt(1, 1)).ID, w.id(1))
}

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
