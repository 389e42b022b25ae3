package atspi

import (
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/godbus/dbus/v5"

	"settle.example/settle/app/desktop/access"
)

// emit ignores errors, because a connection that fails ends the adapter.
func (a *Adapter) emit(from reference, event, detail string, first, second int, value any) {
	_ = a.bus.Emit(from.Path, prefix+"Event."+event, detail, int32(first), int32(second), dbus.MakeVariant(value),
		map[string]dbus.Variant{})
}

// tellAll tells of only one new or removed child of each parent. Readers ask for the rest, and a flood delays speech.
func (a *Adapter) tellAll(events []access.Event) {
	rebuilt := map[access.ID]bool{}
	for _, e := range events {
		n := e.Node
		if change, ok := childChanges[e.Kind]; ok && !rebuilt[n.Parent.ID] {
			rebuilt[n.Parent.ID] = true
			a.emit(a.refer(n.Parent), "Object.ChildrenChanged", change, n.Index, 0, a.refer(n))
		}
		a.tell(e)
	}
}

var childChanges = map[access.Kind]string{access.Added: "add", access.Removed: "remove"}

// forget tells readers to drop a node that has gone, unless they may still be on it.
func (a *Adapter) forget(n *access.Node) {
	if n != nil && a.source.Tree().Node(n.ID) == nil && a.visited.find(n.ID) == nil {
		_ = a.bus.Emit(cachePath, prefix+"Cache.RemoveAccessible", a.refer(n)) // as in emit
	}
}

// visited holds the latest nodes to have had the focus, without their content. If the one that Orca is on dies, Orca stops
// echoing keys and then repeats the whole dialog.
type visited struct {
	nodes [64]atomic.Pointer[access.Node]
	next  int
}

func (v *visited) add(n *access.Node) (dropped *access.Node) {
	v.next = (v.next + 1) % len(v.nodes)
	var name string
	if n.Role == access.Button { // one that goes just after it regains the focus is still spoken
		name = n.Name
	}
	return v.nodes[v.next].Swap(&access.Node{
		ID: n.ID, Role: n.Role, Name: name, Index: n.Index, States: access.Offscreen, Parent: &access.Node{ID: n.Parent.ID},
	})
}

func (v *visited) find(id access.ID) *access.Node {
	for i := range v.nodes {
		if n := v.nodes[i].Load(); n != nil && n.ID == id {
			return n
		}
	}
	return nil
}

func (a *Adapter) tell(e access.Event) {
	n, from := e.Node, a.refer(e.Node)
	switch e.Kind {
	case access.Removed:
		for gone := range n.All() {
			if gone.Is(access.Focused) {
				a.emit(a.refer(gone), "Object.StateChanged", "focused", 0, 0, "")
			}
			a.forget(gone)
		}
	case access.Renamed:
		a.emit(from, "Object.PropertyChange", "accessible-name", 0, 0, n.Name)
		if n.Is(access.Active) && a.inDialog { // Orca takes the dialog for the active window, and ignores the new page
			a.announce(from)
		}
	case access.HintChanged:
		if n.Role == access.Dialog {
			a.emit(a.refer(bodyOf(n)), "Object.PropertyChange", "accessible-name", 0, 0, n.Hint)
		} else {
			a.emit(from, "Object.PropertyChange", "accessible-description", 0, 0, description(n))
		}
	case access.ValueChanged:
		at, removed, inserted := e.Edit()
		if len(removed) > 0 {
			a.emit(from, "Object.TextChanged", "delete", at, len(removed), string(removed))
		}
		if len(inserted) > 0 {
			a.emit(from, "Object.TextChanged", "insert", at, len(inserted), string(inserted))
		}
	case access.CaretMoved:
		a.emit(from, "Object.TextCaretMoved", "", n.Caret, 0, "")
		if n.Anchor != n.Caret || e.Old.Anchor != e.Old.Caret {
			a.emit(from, "Object.TextSelectionChanged", "", 0, 0, "")
		}
	case access.StatesChanged:
		a.tellStates(n, e.Old)
	case access.FocusMoved:
		a.inDialog = false
		for around := n; around.Parent != nil; around = around.Parent {
			a.forget(a.visited.add(around))
			a.inDialog = a.inDialog || around.Role == access.Dialog
		}
		a.emit(from, "Object.StateChanged", "focused", 1, 0, "")
	case access.Announced:
		a.news.keep(n)
		a.announce(from)
	}
}

// announce shows a notification, as Orca 43 has no event for announcements. Each needs a new path: names are cached.
func (a *Adapter) announce(from reference) {
	a.notices++
	from.Path += dbus.ObjectPath("_" + strconv.Itoa(a.notices))
	a.emit(from, "Object.StateChanged", "showing", 1, 0, "")
}

func (a *Adapter) tellStates(n, old *access.Node) {
	before := *old
	before.States |= n.States & access.Focused // FocusMoved follows
	was := statesOf(&before)
	for i, s := range statesOf(n) {
		if s != was[i] {
			a.emit(a.refer(n), "Object.StateChanged", s.name, int(flag(s.on)), 0, "")
		}
	}
	switch {
	case n.Role == access.Radio && n.Is(access.Selected) && !old.Is(access.Selected) && old.Is(access.Focused):
		if !a.spacePressed.Load() { // Orca says nothing when an arrow key selects the option that has the focus
			a.announce(a.refer(n))
		}
	case n.Is(access.Active) && !old.Is(access.Active):
		a.emit(a.refer(n), "Window.Activate", "", 0, 0, n.Name)
	case old.Is(access.Active) && !n.Is(access.Active):
		a.emit(a.refer(n), "Window.Deactivate", "", 0, 0, n.Name)
	}
}

// newsKept is how long a busy reader has to ask for news that has already left the window.
const newsKept = 5 * time.Second

// recentNews holds the text of announcements by their node's ID.
type recentNews struct{ texts sync.Map }

func (r *recentNews) keep(n *access.Node) {
	id, text := n.ID, n.News
	r.texts.Store(id, text)
	time.AfterFunc(newsKept, func() { r.texts.CompareAndDelete(id, text) })
}
