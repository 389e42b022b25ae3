package ui

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// nav is the sidebar: the name, the search box, the menu for the user's roles, and the sync status.
type nav struct {
	open        func(Route)
	menu        []menuItem // what the user may open
	listed      []menuItem // those that are shown, starting with Home
	here        Route
	home        *xwidget.NavItem // shows the number of tasks
	speakUp     *xwidget.NavItem // may show a guardian's mark
	widgets     map[navKey]*xwidget.NavItem
	list, foot  *fyne.Container // of the menu's items
	others      []*xwidget.NavItem
	narrow      bool
	status      *xwidget.StatusLine
	name        fyne.CanvasObject // the name, and the mark of a rehearsal
	smallNotice *xwidget.NavItem  // that mark in a narrow window
	scroll      *xwidget.Scroll
	root        fyne.CanvasObject
}

// navKey identifies a widget, so that it keeps its count and the focus when the menu changes.
type navKey struct {
	label string
	part  bool
}

func newNav(s *Shell) *nav {
	n := &nav{open: s.goFromMenu, widgets: map[navKey]*xwidget.NavItem{}, list: xwidget.VBox(0), foot: xwidget.VBox(0)}
	for i := range menu {
		switch item := &menu[i]; item.route {
		case To(PageHome):
			n.home = n.widget(item, false)
		case To(PageSpeakUp):
			n.speakUp = n.widget(item, false)
		}
	}
	title := xwidget.NewLine(xwidget.Title, "Settle")
	title.Color = look.ColorSidebarText
	n.name = title
	search, help := xwidget.NewNavSearch("Search", s.OpenPalette), xwidget.NewNavItem(look.IconHelp, "Help", s.Help)
	n.others = []*xwidget.NavItem{search, help}
	n.status = xwidget.NewStatusLine(look.IconCheck, "Saved on this computer.", func() { s.Go(To(PageSharing)) })
	top, bottom := xwidget.VBox(look.Space8, search, n.list), xwidget.VBox(0, n.foot, help)
	if s.o.Me.Rehearsal {
		n.name = xwidget.Row(look.Space8, title, xwidget.NewTag(look.Warning, "Practice"))
		n.smallNotice = xwidget.NewNavItem(look.IconInfo, "Practice", s.Help)
		n.smallNotice.Hide()
		n.others, top.Objects = append(n.others, n.smallNotice), slices.Insert(top.Objects, 0, fyne.CanvasObject(n.smallNotice))
	}
	n.name = xwidget.Inset(0, look.Space8, 12, look.Space16, n.name)
	if s.o.LeaveDemo != nil {
		leave := xwidget.NewNavItem(look.IconArrowLeft, "Leave the demo", s.LeaveDemo)
		leave.Short = "Leave"
		n.others, bottom.Objects = append(n.others, leave), slices.Insert(bottom.Objects, 0, fyne.CanvasObject(leave))
	}
	n.scroll = xwidget.NewScroll(xwidget.VBox(0, top, layout.NewSpacer(), bottom))
	body := xwidget.Frame(xwidget.Edges{Top: n.name, Bottom: n.status}, n.scroll)
	n.root = xwidget.Stack(xwidget.NewSurface(look.ColorSidebar), xwidget.Inset(look.Space16, look.Space8, look.Space8, look.Space8, body))
	n.allow(s.o.Me, false)
	return n
}

func (n *nav) widget(item *menuItem, part bool) *xwidget.NavItem {
	key := navKey{item.label, part}
	if n.widgets[key] == nil {
		create, route := xwidget.NewNavItem, item.route
		if part {
			create = xwidget.NewNavPart
		}
		w := create(item.icon, item.label, func() { n.open(route) })
		w.Short, w.Collapsed = item.short, n.narrow
		n.widgets[key] = w
	}
	return n.widgets[key]
}

// allow shows the user's items. Offering help needs no role.
func (n *nav) allow(me command.Me, offersHelp bool) {
	if offersHelp {
		me.Roles |= core.RoleVolunteer
	}
	n.menu = menuFor(me, menu)
	n.listed = slices.DeleteFunc(slices.Clone(n.menu), func(item menuItem) bool { return !item.isListed(me.Roles, offersHelp) })
	n.mark(n.here)
}

// mark selects the item that a route belongs to, and shows the parts of that item only.
func (n *nav) mark(r Route) {
	n.here = r
	open, selected := placeIn(n.listed, r)
	if unlisted, _ := placeIn(n.menu, r); open == nil && unlisted != nil {
		open, selected = &n.listed[0], &n.listed[0]
	}
	shown := map[*fyne.Container][]fyne.CanvasObject{}
	add := func(to *fyne.Container, item *menuItem, part bool) {
		w := n.widget(item, part)
		if w.Selected != (item == selected) {
			w.SetSelected(item == selected)
		}
		shown[to] = append(shown[to], w)
	}
	for i := range n.listed {
		item, to := &n.listed[i], n.list
		if item.foot {
			to = n.foot
		}
		add(to, item, false)
		for j := 0; item == open && j < len(item.parts); j++ {
			add(to, &item.parts[j], true)
		}
	}
	if !slices.Equal(n.list.Objects, shown[n.list]) || !slices.Equal(n.foot.Objects, shown[n.foot]) {
		n.list.Objects, n.foot.Objects = shown[n.list], shown[n.foot]
		n.root.Refresh()
		if open != nil && len(open.parts) > 0 { // they may have opened below the window's edge
			n.scroll.Reveal(n.widget(&open.parts[len(open.parts)-1], true))
		}
	}
	if selected != nil {
		n.scroll.Reveal(n.widget(selected, selected != open))
	}
}

// collapse shows icons alone, for narrow windows.
func (n *nav) collapse(narrow bool) {
	n.narrow = narrow
	for _, w := range n.widgets {
		w.SetCollapsed(narrow)
	}
	for _, w := range n.others {
		w.SetCollapsed(narrow)
	}
	n.status.SetCollapsed(narrow)
	if n.smallNotice != nil {
		n.smallNotice.Hidden = !narrow
	}
	if narrow {
		n.name.Hide()
	} else {
		n.name.Show()
	}
}

// frame lays out the navigation and the page: 220 wide, or 64 where the window is narrow.
type frame struct {
	nav    *nav
	narrow bool
}

// narrowBelow is the window width below which the navigation collapses. Half of a common screen is 960.
const narrowBelow = 1000

var _ fyne.Layout = (*frame)(nil)

// MinSize lets a phone-wide window work, and a laptop at 200%.
func (f *frame) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.NewSize(360, 300) }

// Layout collapses the navigation in a narrow window.
func (f *frame) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	width := look.NavWidth
	if narrow := size.Width < narrowBelow; narrow != f.narrow {
		f.narrow = narrow
		f.nav.collapse(narrow)
	}
	if f.narrow {
		width = look.NavNarrow
	}
	page, side := objects[0], objects[1]
	side.Move(fyne.NewPos(0, 0))
	side.Resize(fyne.NewSize(width, size.Height))
	page.Move(fyne.NewPos(width, 0))
	page.Resize(fyne.NewSize(size.Width-width, size.Height))
}

// newFrame puts the page before the navigation in the tab order. Shift+Tab reaches the navigation from the page's
// start.
func newFrame(n *nav, page fyne.CanvasObject) *fyne.Container {
	return container.New(&frame{nav: n}, page, n.root)
}
