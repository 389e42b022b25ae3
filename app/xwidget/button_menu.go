package xwidget

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
)

// menu is the list of actions that a button or a right click opens.
type menu struct {
	button *Button // nil for a right click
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
	focusClicked(m.button)
	m.openAt(m.button, current)
}

func (m *menu) openAt(anchor fyne.CanvasObject, current int) {
	var options []Option
	for _, item := range m.items {
		options = append(options, Option{Label: item.Text})
	}
	list := newOptionList(options, -1, m.choose)
	list.most = len(options) // nobody would scroll to look for an action
	list.list.focused = true
	list.list.typed = func(r rune) { jump(list, string(r)) }
	m.open = newPopover(anchor, Pad(look.Space4, list.root), optionsWidth(options), func() {
		m.open = nil
		if m.button != nil {
			focusClicked(m.button)
		}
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
