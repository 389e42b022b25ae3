package access

import (
	"errors"
	"fmt"
	"strings"
	"testing"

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
