// Package access describes the window for screen readers, without knowing the toolkit or the operating system.
// Descriptions contain personal details, so they must never be logged.
package access

import (
	"image"
	"iter"
	"slices"
	"strings"
)

// ID identifies a node for as long as it is shown. It is never reused.
type ID int32

// WindowID is the root of every tree.
const WindowID ID = 1

// Role says what a node is.
type Role int

// The roles.
const (
	Text Role = iota
	Heading
	Image
	Window
	Dialog
	Group
	List
	Item
	Button
	Link
	CheckBox
	Radio
	TabList
	Tab
	ComboBox
	Edit
	Password
)

// States is a set of flags.
type States uint

// The states.
const (
	Focused States = 1 << iota
	Active         // the window has the keyboard
	Disabled
	Covered // by a dialog or an open list; children inherit it
	Offscreen
	Checked
	Selected
	Expandable
	Expanded
	Invalid
	Multiline
)

// Node is one thing in the window. It must not change once it is in a [Tree].
type Node struct {
	// Key is any comparable value. A node keeps its ID while its key, role and parent stay the same.
	Key               any
	Role              Role
	Name, Value, Hint string
	// News is spoken when it appears or changes, wherever the focus is.
	News   string
	States States
	// Bounds are in pixels from the window's top left corner.
	Bounds image.Rectangle
	// Position counts from 1 to Count, including rows that are scrolled away. It is 0 outside a list.
	Position, Count int
	// The selection lies between Anchor and Caret. Lines are where the second and later lines begin. All count runes.
	Anchor, Caret int
	Lines         []int
	Children      []*Node

	// The actions may be nil. Adapters run them through [Source].
	Press, Focus func()
	SetValue     func(string)
	SetCaret     func(int)

	// The tree sets these.
	ID     ID
	Parent *Node
	Index  int
}

// Is reports whether n has any of the states.
func (n *Node) Is(s States) bool { return n.States&s != 0 }

// Set adds or removes states.
func (n *Node) Set(s States, on bool) {
	if n.States &^= s; on {
		n.States |= s
	}
}

// Editable reports whether n is a text field.
func (n *Node) Editable() bool { return n.Role == Edit || n.Role == Password }

// Child returns a child, or nil if i is out of range.
func (n *Node) Child(i int) *Node {
	if n == nil || i < 0 || i >= len(n.Children) {
		return nil
	}
	return n.Children[i]
}

// All yields n and its descendants in reading order.
func (n *Node) All() iter.Seq[*Node] {
	return func(yield func(*Node) bool) { n.each(yield) }
}

func (n *Node) each(yield func(*Node) bool) bool {
	return yield(n) && !slices.ContainsFunc(n.Children, func(child *Node) bool { return !child.each(yield) })
}

// At returns the topmost node at a point, or nil.
func (n *Node) At(p image.Point) (found *Node) {
	for part := range n.All() {
		if p.In(part.Bounds) && !part.Is(Covered|Offscreen) {
			found = part
		}
	}
	return found
}

// Sentences joins the parts that are not empty, with full stops so that speech pauses between them.
func Sentences(parts ...string) string {
	var all strings.Builder
	for _, part := range parts {
		if part = strings.TrimSpace(part); part == "" {
			continue
		}
		if before := all.String(); before != "" {
			if strings.TrimRight(before, ".?!:…") == before {
				all.WriteByte('.')
			}
			all.WriteByte(' ')
		}
		all.WriteString(part)
	}
	return all.String()
}
