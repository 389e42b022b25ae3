package access

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// Tree is the window at one moment. Any thread may read it.
type Tree struct {
	Root  *Node
	Focus *Node // nil if no control has it

	nodes map[ID]*Node
	ids   map[identity]ID
	last  ID
}

type identity struct {
	key    any
	role   Role
	parent ID
	repeat int // tells siblings with one key apart
}

// Node returns nil for something that has gone.
func (t *Tree) Node(id ID) *Node { return t.nodes[id] }

// next returns the tree that follows t.
func (t *Tree) next(root *Node) *Tree {
	now := &Tree{Root: root, nodes: map[ID]*Node{}, ids: map[identity]ID{}, last: max(t.last, WindowID)}
	root.ID = WindowID
	for n := range root.All() {
		n.clean()
		now.nodes[n.ID] = n
		if n.Is(Focused) {
			now.Focus = n
		}
		for i, child := range n.Children {
			who := identity{key: child.Key, role: child.Role, parent: n.ID}
			for now.ids[who] != 0 {
				who.repeat++
			}
			if child.ID = t.ids[who]; child.ID == 0 {
				now.last++
				child.ID = now.last
			}
			now.ids[who], child.Parent, child.Index = child.ID, n, i
			child.States |= n.States & Covered
		}
	}
	return now
}

// clean masks a passphrase, and replaces bytes that D-Bus and Windows do not accept in text.
func (n *Node) clean() {
	for _, s := range []*string{&n.Name, &n.Value, &n.Hint, &n.News} {
		*s = strings.Map(func(r rune) rune { // Map itself replaces invalid UTF-8
			if r == 0 {
				return utf8.RuneError
			}
			return r
		}, *s)
	}
	if n.Role == Password {
		n.Value = strings.Repeat("•", n.Length())
	}
}

// Kind says what has changed.
type Kind int

// The kinds of event.
const (
	Removed Kind = iota
	Added
	Renamed
	HintChanged
	ValueChanged
	CaretMoved
	StatesChanged
	FocusMoved
	Announced
)

// Event is one difference between two trees. Old is the same node in the earlier tree, if it was there.
type Event struct {
	Kind      Kind
	Node, Old *Node
}

// changes lists events in the order to tell them. News comes last, because a move of the focus interrupts speech.
func changes(old, now *Tree) []Event {
	var events, left, news []Event
	for n := range old.Root.All() {
		if now.Node(n.ID) == nil && now.Node(n.Parent.ID) != nil {
			events = append(events, Event{Removed, n, n})
		}
	}
	for n := range now.Root.All() {
		was := old.Node(n.ID)
		if n.hasNews(was) && !n.spokenByDialog(old) {
			news = append(news, Event{Announced, n, was})
		}
		switch {
		case was != nil && was == old.Focus && n != now.Focus: // before the focus moves, these would be spoken
			left = n.changesSince(was)
		case was != nil && was != old.Focus && n == now.Focus: // Orca would read what Tab selected instead of the label
			events = append(events, slices.DeleteFunc(n.changesSince(was), func(e Event) bool { return e.Kind == CaretMoved })...)
		case was != nil:
			events = append(events, n.changesSince(was)...)
		case old.Node(n.Parent.ID) != nil:
			events = append(events, Event{Added, n, nil})
		}
	}
	if !now.Root.Is(Active) { // the user is working in another program
		return append(events, left...)
	}
	if n := now.Focus; n != nil && (old.Focus == nil || old.Focus.ID != n.ID || !old.Root.Is(Active)) {
		events = append(events, Event{FocusMoved, n, old.Node(n.ID)})
	}
	return slices.Concat(events, left, withoutRepeats(news))
}

// withoutRepeats drops news that later news includes, such as a result that is also in a toast.
func withoutRepeats(news []Event) (once []Event) {
	for i, e := range news {
		if !slices.ContainsFunc(news[i+1:], func(later Event) bool { return strings.Contains(" "+later.Node.News, " "+e.Node.News) }) {
			once = append(once, e)
		}
	}
	return once
}

func (n *Node) hasNews(was *Node) bool {
	switch {
	case n.News == "" || n.Is(Focused): // readers speak the focus anyway
		return false
	case was == nil:
		return n.Role != List // its length only matters when it changes
	}
	return n.News != was.News
}

// spokenByDialog reports whether a dialog that has just opened already reads out n's news.
func (n *Node) spokenByDialog(old *Tree) bool {
	p := n.Parent
	return p != nil && p.Role == Dialog && old.Node(p.ID) == nil && strings.Contains(p.Hint, n.News)
}

func (n *Node) changesSince(was *Node) (events []Event) {
	add := func(kind Kind, changed bool) {
		if changed {
			events = append(events, Event{kind, n, was})
		}
	}
	add(Renamed, n.Name != was.Name)
	add(HintChanged, n.Hint != was.Hint || n.Count != was.Count)
	add(ValueChanged, n.Value != was.Value)
	add(CaretMoved, n.Caret != was.Caret || n.Anchor != was.Anchor)
	add(StatesChanged, n.States != was.States)
	return events
}
