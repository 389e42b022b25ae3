package xwidget

import (
	"regexp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/widget"

	"settle.example/settle/app/desktop/access"
	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
	"settle.example/settle/internal/plural"
)

// ReadPage lists the text of a page in a sheet, or that of the dialog over it. Confidential text cannot be copied.
func ReadPage(c fyne.Canvas, page fyne.CanvasObject, confidential bool) {
	if top := c.Overlays().Top(); top != nil {
		page = top
	}
	if reading != nil && pathTo(reading, page) != nil {
		return
	}
	p := &pageText{canvas: c, page: page, confidential: confidential, rows: VBox(0), status: NewLiveText(Strong, "")}
	p.setLines(p.read())
	p.extend(p)
	advice := "Use the up and down arrow keys to read each line, and left and right to spell it. " +
		"Press H for the next heading. "
	actions := Row(look.Space16, NewButton(Secondary, "Copy all text", func() { p.copy(p.lines) }), Grow(p.status))
	if actions.Hidden = confidential; confidential {
		advice += p.copyable().refusal()
	} else {
		advice += "Press Ctrl+C to copy a line."
	}
	sheet := NewSheet("Read this page", VBox(look.Space16, NewText(Muted, advice), actions, p))
	sheet.MaxWidth = 720
	before := reading
	reading, sheet.OnClosed = p, func() { reading = before }
	sheet.ShowIn(c)
	c.Focus(p)
}

// reading is the open "Read this page", if any. Only the UI goroutine uses it.
var reading *pageText

// followPage keeps "Read this page" up to date, so that it does not show what has been erased or cleared.
func followPage() {
	p := reading
	if p == nil {
		return
	}
	now := p.read()
	if slices.EqualFunc(now, p.lines, func(a passage, b pageLine) bool { return a == b.passage }) {
		return
	}
	if was := p.lines[p.current].passage; p.current >= len(now) || now[p.current] != was {
		if p.current, p.letter = min(p.current, len(now)-1), 0; slices.Contains(now, was) {
			p.current = slices.Index(now, was)
		}
	}
	p.setLines(now)
	p.Refresh()
	relayoutAround(p)
	if p.canvas.Focused() == fyne.Focusable(p) {
		p.moveTo(p.current)
	}
}

// A passage is a line of "Read this page".
type passage struct {
	words   string
	heading bool
}

// shortEnough matches as much of a line as a low window can show, ending at a sentence or else a word if it can.
var shortEnough = regexp.MustCompile(`(?m)\S(?:.{0,400}$|.{0,400}[.?!] |.{0,400} |.{400})`)

func (p *pageText) read() (all []passage) {
	d, whole := newDescriber(p.canvas)
	d.allRows = true
	for n := range (&access.Node{Children: d.nodes(p.page, whole)}).All() {
		for _, words := range shortEnough.FindAllString(lineFor(n), -1) {
			all = append(all, passage{strings.TrimSpace(words), n.Role == access.Heading})
		}
	}
	if len(all) == 0 {
		return []passage{{words: "This page has no text."}}
	}
	return all
}

func lineFor(n *access.Node) string {
	name := n.Name
	switch n.Role {
	case access.Dialog: // its title and body follow
		return ""
	case access.Password:
		return name
	case access.Button:
		name += " (button)"
	case access.Link:
		name += " (link)"
	case access.CheckBox, access.Radio, access.Tab:
		if n.Is(access.Checked | access.Selected) {
			name += " (selected)"
		} else {
			name += " (not selected)"
		}
	}
	return access.Sentences(slices.Compact([]string{name, n.Value, n.Hint})...)
}

// pageText is a list of lines that wrap. The arrow keys move through them.
type pageText struct {
	control
	canvas       fyne.Canvas
	page         fyne.CanvasObject
	confidential bool
	rows         *fyne.Container
	lines        []pageLine
	current      int
	letter       int // the last one spelled in the current line, from 1
	status       *Text
	news         string
}

type pageLine struct {
	passage
	text       *Text
	background *Surface
}

func (p *pageText) setLines(all []passage) {
	p.lines, p.rows.Objects = nil, nil
	for _, one := range all {
		line := pageLine{one, NewText(Body, one.words), NewSurface("")}
		if one.heading {
			line.text.Style = Strong
		}
		p.lines = append(p.lines, line)
		p.rows.Objects = append(p.rows.Objects, Stack(line.background, Pad(look.Space4, line.text)))
	}
}

func (p *pageText) moveTo(i int) {
	p.paint("", "")
	p.current, p.letter, p.news = max(0, min(i, len(p.lines)-1)), 0, ""
	p.paint(look.ColorFocus, look.ColorFocusText)
	p.status.SetContent("")
	reveal(p.rows.Objects[p.current])
}

func (p *pageText) paint(fill, words fyne.ThemeColorName) {
	line := p.lines[p.current]
	line.background.Fill, line.text.Color = fill, words
	p.rows.Objects[p.current].Refresh()
}

func (p *pageText) copyable() Copyable {
	switch {
	case !p.confidential:
		return CopyAnything
	case holder != nil && holder.copyable() == CopyContacts:
		return CopyContacts
	}
	return CopyNothing
}

func (p *pageText) copy(lines []pageLine) {
	var all []string
	for _, line := range lines {
		switch allowed := p.copyable(); {
		case allowed == CopyNothing:
		case allowed == CopyAnything, line.words == holder.Title():
			all = append(all, line.words)
		default:
			all = append(all, contactsIn(line.words)...)
		}
	}
	if len(all) == 0 {
		p.news = p.copyable().refusal()
		return
	}
	copyText(strings.Join(all, "\n"))
	if p.confidential { // the status is hidden
		p.news = "Copied " + strings.Join(all, ", ")
	}
	p.status.SetContent(plural.Count(len(lines), "line", "lines") + " copied")
}

// FocusGained marks the current line.
func (p *pageText) FocusGained() { p.moveTo(p.current) }

// FocusLost removes the mark.
func (p *pageText) FocusLost() { p.paint("", "") }

// Tapped goes to the line under the pointer.
func (p *pageText) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if SecondClick(ev) {
		return
	}
	p.moveTo(slices.IndexFunc(p.rows.Objects, func(row fyne.CanvasObject) bool {
		return ev.Position.Y <= row.Position().Y+row.Size().Height
	}))
	focusClicked(p)
}

// TypedKey moves by letter, line or heading.
func (p *pageText) TypedKey(ev *fyne.KeyEvent) {
	defer fault.Recover()
	if by, ok := map[fyne.KeyName]int{fyne.KeyLeft: -1, fyne.KeyRight: 1}[ev.Name]; ok {
		p.letter = max(1, min(p.letter+by, len([]rune(p.lines[p.current].words))))
		return
	}
	step, ok := map[fyne.KeyName]int{
		fyne.KeyDown: 1, fyne.KeyUp: -1, fyne.KeyPageDown: 10, fyne.KeyPageUp: -10,
		fyne.KeyEnd: len(p.lines), fyne.KeyHome: -len(p.lines),
		fyne.KeyH: 1 + slices.IndexFunc(p.lines[p.current+1:], func(l pageLine) bool { return l.heading }),
	}[ev.Name]
	if !ok {
		forwardKey(p, ev)
		return
	}
	if p.moveTo(p.current + step); step == 0 {
		p.news = "There are no more headings"
	}
}

// TypedShortcut copies the current line.
func (p *pageText) TypedShortcut(s fyne.Shortcut) {
	defer fault.Recover()
	if _, ok := s.(*fyne.ShortcutCopy); ok {
		p.copy(p.lines[p.current : p.current+1])
	}
}

func (p *pageText) describe(d *describer, n *access.Node, in surroundings) {
	n.Role, n.Name, n.News = access.List, "", p.news
	for i, row := range p.rows.Objects {
		words := p.lines[i].words // in the key, so that a line that changes is spoken whole
		item := &access.Node{Key: [2]any{i, words}, Role: access.Item, Name: words, Position: i + 1, Count: len(p.lines)}
		if i == p.current && p.letter > 0 { // a new node, so that a repeated letter is spoken again
			item = &access.Node{Key: [2]int{i, p.letter}, Role: access.Item, Name: spelled(string([]rune(item.Name)[p.letter-1]))}
		}
		addChild(n, d.place(item, in, row.Position(), row.Size()), i == p.current)
	}
}

// AccessibilityLabel returns the current line.
func (p *pageText) AccessibilityLabel() string { return p.lines[p.current].text.Content }

// AccessibilityRole says that this is text.
func (p *pageText) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleText }

func (p *pageText) composedOf() fyne.CanvasObject { return p.rows }

// HeightFor returns the height of all lines at a width.
func (p *pageText) HeightFor(width float32) float32 { return HeightFor(p.rows, width) }

// CreateRenderer is called by Fyne.
func (p *pageText) CreateRenderer() fyne.WidgetRenderer { return widget.NewSimpleRenderer(p.rows) }
