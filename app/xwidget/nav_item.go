package xwidget

import (
	"cmp"
	"image/color"
	"strconv"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/look"
)

var (
	_ fyne.Widget     = (*NavItem)(nil)
	_ fyne.Focusable  = (*NavItem)(nil)
	_ fyne.Accessible = (*NavItem)(nil)
)

// NavItem is one item of the navigation. It is drawn on look.ColorSidebar.
type NavItem struct {
	pressable
	Label string
	Short string // optional; replaces a Label that is too long to fit under the icon
	Icon  look.Icon
	// Selected marks the current page.
	Selected bool
	// Count, when above 0, is shown as a badge.
	Count int
	// Collapsed puts the label small under the icon, for narrow windows.
	Collapsed bool

	style navStyle
}

type navStyle uint8

const (
	navPlain  navStyle = iota
	navPart            // indented under another item
	navSearch          // outlined like a field
)

// NewNavItem returns an item that calls tapped when it is chosen.
func NewNavItem(icon look.Icon, label string, tapped func()) *NavItem {
	n := &NavItem{Label: label, Icon: icon}
	n.OnTapped = tapped
	n.extend(n)
	return n
}

// NewNavPart returns a smaller item that goes under another. Its icon shows only in a narrow window.
func NewNavPart(icon look.Icon, label string, tapped func()) *NavItem {
	n := NewNavItem(icon, label, tapped)
	n.style = navPart
	return n
}

// NewNavSearch returns an item that looks like a search box.
func NewNavSearch(label string, tapped func()) *NavItem {
	n := NewNavItem(look.IconFind, label, tapped)
	n.style = navSearch
	return n
}

// SetSelected marks or unmarks the item as the current page.
func (n *NavItem) SetSelected(v bool) {
	n.Selected = v
	n.Refresh()
}

// SetCount sets the badge; 0 hides it.
func (n *NavItem) SetCount(count int) {
	n.Count = count
	n.Refresh()
}

// SetCollapsed switches to or from the narrow form.
func (n *NavItem) SetCollapsed(v bool) {
	n.Collapsed = v
	n.Refresh()
}

// AccessibilityLabel gives the label, the count and whether the item is selected.
func (n *NavItem) AccessibilityLabel() string {
	s := n.Label
	if n.Count > 0 {
		s += ", " + strconv.Itoa(n.Count) + " waiting"
	}
	if n.Selected {
		s += ", current page"
	}
	return s
}

// AccessibilityRole says that this is a link.
func (n *NavItem) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleLink }

func (n *NavItem) badge() string {
	if n.Count > 99 {
		return "99+"
	}
	return strconv.Itoa(n.Count)
}

// CreateRenderer is called by Fyne.
func (n *NavItem) CreateRenderer() fyne.WidgetRenderer {
	r := &navRenderer{
		n: n, background: canvas.NewRectangle(noColour), bar: canvas.NewRectangle(noColour), badge: canvas.NewRectangle(noColour),
		icon: newIconImage(), label: newText(look.TextBody, false), count: newText(look.TextCaption, true),
	}
	r.background.CornerRadius, r.bar.CornerRadius, r.badge.CornerRadius = 6, 2, 10
	r.objects = objects{r.background, r.bar, r.icon, r.label, r.badge, r.count}
	r.Refresh()
	return r
}

type navRenderer struct {
	objects
	n                      *NavItem
	background, bar, badge *canvas.Rectangle
	icon                   *canvas.Image
	label, count           *canvas.Text
}

func (r *navRenderer) MinSize() fyne.Size {
	if r.n.Collapsed {
		return fyne.NewSize(56, 56)
	}
	if r.n.style == navPart {
		return fyne.NewSize(160, 27)
	}
	return fyne.NewSize(160, 32) // a lead's whole menu fits a screen 768 high
}

func (r *navRenderer) Layout(size fyne.Size) {
	r.background.Resize(size)
	setBounds(r.bar, 0, 8, 4, size.Height-16)
	badge := max(20, ceil(r.count.MinSize().Width)+12)
	r.truncateLabel(size.Width)
	if r.n.Collapsed {
		setBounds(r.icon, (size.Width-22)/2, 8, 22, 22)
		setTextBounds(r.label, 0, 32, size.Width, 18)
		setBounds(r.badge, size.Width/2+4, 3, badge, 20)
		setTextBounds(r.count, size.Width/2+4, 3, badge, 20)
		return
	}
	setBounds(r.icon, 16, (size.Height-20)/2, 20, 20)
	setTextBounds(r.label, 48, 0, size.Width-48, size.Height)
	setBounds(r.badge, size.Width-badge-10, (size.Height-20)/2, badge, 20)
	setTextBounds(r.count, size.Width-badge-10, 0, badge, size.Height)
}

func (r *navRenderer) Refresh() {
	n := r.n
	background, bar, words := noColour, noColour, n.themeColour(look.ColorSidebarText)
	switch {
	case n.marked():
		background, words = n.themeColour(look.ColorFocus), n.themeColour(look.ColorFocusText)
		bar = words
	case n.Selected:
		background, bar = n.themeColour(look.ColorSidebarSelected), n.themeColour(look.ColorSidebarMark)
	case n.hovered:
		background = n.themeColour(look.ColorSidebarHover)
	}
	if n.style == navSearch {
		paint(r.background, background, n.themeColour(look.ColorSidebarMuted), 1)
	} else {
		paint(r.background, background, nil, 0)
	}
	paint(r.bar, bar, nil, 0)
	r.writeLabel(words)
	drawIcon(r.icon, n.Icon, words)
	r.icon.Hidden = n.style == navPart && !n.Collapsed

	badge, count := n.themeColour(look.ColorSidebarMark), n.themeColour(look.ColorSidebar)
	if n.marked() {
		badge, count = n.themeColour(look.ColorFocusText), n.themeColour(look.ColorFocus)
	}
	r.count.Alignment = fyne.TextAlignCenter
	write(r.count, n.badge(), count)
	paint(r.badge, badge, nil, 0)
	r.badge.Hidden, r.count.Hidden = n.Count <= 0, n.Count <= 0
	r.Layout(n.Size())
	canvas.Refresh(n)
}

func (r *navRenderer) writeLabel(words color.Color) {
	t := r.label
	t.TextStyle.Bold, t.Color = r.n.Selected || r.n.marked(), words
	t.TextSize, t.Alignment = look.TextBody, fyne.TextAlignLeading
	if r.n.Collapsed {
		t.TextSize, t.Alignment = navSmall, fyne.TextAlignCenter
	} else if r.n.style == navPart {
		t.TextSize = look.TextCaption
	}
	r.truncateLabel(r.n.Size().Width)
	t.Refresh()
}

// navSmall is the size of a label under its icon.
const navSmall float32 = 11

func (r *navRenderer) truncateLabel(width float32) {
	t, words := r.label, r.n.Label
	room := width - 56
	if r.n.Collapsed {
		room, words = width-2, cmp.Or(r.n.Short, words)
	} else if r.n.Count > 0 {
		room -= 36
	}
	t.Text = font{t.TextSize, t.TextStyle.Bold}.display(words, room)
}
