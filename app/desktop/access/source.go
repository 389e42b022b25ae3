package access

import (
	"context"
	"errors"
	"sync/atomic"
	"time"
)

// The reasons for refusing an action.
var (
	ErrGone        = errors.New("the control is no longer shown")
	ErrDisabled    = errors.New("the control is disabled or behind a dialog")
	ErrUnsupported = errors.New("the control does not have this action")
)

// gatherTime lets a burst of changes, and the layout of the next frame, end in one description.
const gatherTime = 25 * time.Millisecond

// Source stands between the window and an adapter, so that neither waits for the other.
type Source struct {
	describe func() *Node
	enter    func(func())

	tree     atomic.Pointer[Tree]
	told     *Tree // the tree that Wait last reported
	stale    atomic.Bool
	inactive atomic.Bool
	refocus  atomic.Bool
	changed  chan struct{}
}

// NewSource starts with an empty window. enter schedules a function on the UI goroutine, where describe is called.
func NewSource(describe func() *Node, enter func(func())) *Source {
	s := &Source{describe: describe, enter: enter, changed: make(chan struct{}, 1)}
	s.told = new(Tree).next(&Node{Role: Window})
	s.tree.Store(s.told)
	return s
}

// Tree returns the latest description.
func (s *Source) Tree() *Tree { return s.tree.Load() }

// Touch says that the window may have changed. Any goroutine may call it.
func (s *Source) Touch() {
	if !s.stale.Swap(true) {
		time.AfterFunc(gatherTime, func() {
			s.enter(func() {
				s.stale.Store(false)
				s.Refresh()
			})
		})
	}
}

// SetActive records whether the window has the keyboard, for the next description.
func (s *Source) SetActive(active bool) { s.inactive.Store(!active) }

// Refresh describes the window now. It must run on the UI goroutine.
func (s *Source) Refresh() *Tree {
	root := s.describe()
	root.Set(Active, !s.inactive.Load())
	s.tree.Store(s.Tree().next(root))
	s.wake()
	return s.Tree()
}

// RepeatFocus makes Wait report the focus again, for a reader that may have missed it. Any goroutine may call it.
func (s *Source) RepeatFocus() {
	s.refocus.Store(true)
	s.wake()
}

func (s *Source) wake() {
	select {
	case s.changed <- struct{}{}:
	default:
	}
}

// Wait returns the events since its last call, after the next Refresh, or nil once ctx ends. An adapter that is held up
// skips the trees in between, so nothing piles up.
func (s *Source) Wait(ctx context.Context) []Event {
	select {
	case <-ctx.Done():
		return nil
	case <-s.changed:
		old := *s.told
		if s.refocus.Swap(false) {
			old.Focus = nil
		}
		s.told = s.Tree()
		return changes(&old, s.told)
	}
}

// Press does what a click on the node would do.
func (s *Source) Press(id ID) error { return s.act(id, func(n *Node) func() { return n.Press }) }

// Focus moves the keyboard to the node.
func (s *Source) Focus(id ID) error { return s.act(id, func(n *Node) func() { return n.Focus }) }

// SetValue replaces a field's text.
func (s *Source) SetValue(id ID, text string) error {
	return s.act(id, func(n *Node) func() { return bind(n.SetValue, text) })
}

// SetCaret moves a field's caret.
func (s *Source) SetCaret(id ID, at int) error {
	return s.act(id, func(n *Node) func() { return bind(n.SetCaret, max(0, min(at, n.Length()))) })
}

func bind[T any](f func(T), argument T) func() {
	if f == nil {
		return nil
	}
	return func() { f(argument) }
}

// act schedules an action. It checks again when its turn comes, because the window may have changed by then.
func (s *Source) act(id ID, action func(*Node) func()) error {
	refusal := func(n *Node) error {
		switch {
		case n == nil:
			return ErrGone
		case n.Is(Disabled | Covered):
			return ErrDisabled
		case action(n) == nil:
			return ErrUnsupported
		}
		return nil
	}
	if err := refusal(s.Tree().Node(id)); err != nil {
		return err
	}
	s.enter(func() {
		if n := s.Refresh().Node(id); refusal(n) == nil {
			action(n)()
		}
	})
	return nil
}
