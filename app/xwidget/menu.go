package xwidget

import (
	"slices"

	"settle.example/settle/app/look"
)

// menu is the list of actions that a button opens.
type menu struct {
	button *Button
	items  []*Button
	open   *popover
}

// NewMoreButton returns a button that lists rarely needed actions. It leaves out those that are nil, hidden or
// disabled, and is hidden if none remain.
func NewMoreButton(actions ...*Button) *Button {
	m := &menu{items: slices.DeleteFunc(slices.Clone(actions), func(b *Button) bool {
		return b == nil || b.Hidden || b.Disabled()
	})}
	m.button = NewButton(Quiet, "More", func() { m.show(0) })
	m.button.menu = m
	m.button.Hidden = len(m.items) == 0
	return m.button
}

// Menu returns the actions that the button lists, if it is from [NewMoreButton].
func (b *Button) Menu() []*Button {
	if b.menu == nil {
		return nil
	}
	return b.menu.items
}

// show opens the list with one action highlighted.
func (m *menu) show(current int) {
	if m.open != nil {
		return
	}
	var options []Option
	for _, item := range m.items {
		options = append(options, Option{Label: item.Text})
	}
	list := newOptionList(options, -1, m.choose)
	list.most = len(options) // nobody would scroll to look for an action
	list.list.focused = true
	list.list.typed = func(r rune) { jump(list, string(r)) }
	focusClicked(m.button)
	m.open = newPopover(m.button, Pad(look.Space4, list.root), optionsWidth(options), func() {
		m.open = nil
		focusClicked(m.button)
	})
	list.list.tab = m.open.close // Tab must not run an action
	list.list.setCurrent(current)
	focusOn(list.list)
}

func (m *menu) choose(i int) {
	if m.open != nil {
		m.open.close()
		m.items[i].Tapped(nil)
	}
}
