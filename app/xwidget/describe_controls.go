package xwidget

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop/access"
	"settle.example/settle/internal/plural"
)

// focusable starts the node for a control.
func (d *describer) focusable(o fyne.CanvasObject, in surroundings, role access.Role) *access.Node {
	n := d.node(o, in, role, labelOf(o))
	n.Focus = func() { focusOn(o.(fyne.Focusable)) }
	n.Set(access.Focused, d.focused == any(o))
	if c, ok := o.(fyne.Disableable); ok {
		n.Set(access.Disabled, c.Disabled())
	}
	return n
}

// control describes anything that takes the focus. A new kind is read by its label.
func (d *describer) control(o fyne.CanvasObject, in surroundings) []*access.Node {
	n := d.focusable(o, in, access.Button)
	if t, ok := o.(fyne.Tappable); ok {
		n.Press = func() { t.Tapped(&fyne.PointEvent{}) }
	}
	switch v := o.(type) {
	case *photoTile:
	case *Button:
		n.Set(access.Expandable, v.menu != nil)
		n.Set(access.Expanded, v.menu != nil && v.menu.open != nil)
	case *Link:
		n.Role, n.Hint = access.Link, cmp.Or(v.Hint, n.Hint)
	case *NavItem, *StatusLine:
		n.Role = access.Link
	case *StatTile:
		if v.OnTapped == nil {
			return d.words(o, in, access.Text, n.Name)
		}
	case *CheckBox:
		n.Role, n.Name, n.Hint = access.CheckBox, v.Label, v.Hint
		n.Set(access.Checked, v.Checked)
	case *Chip:
		n.Role, n.Name = access.CheckBox, v.Text
		n.Set(access.Checked, v.On)
	case *Select:
		comboBox(n, asked(v.question, v.Placeholder), v.answer(), v.open)
	case *Lookup:
		comboBox(n, asked(v.question, v.Placeholder), v.answer(), v.open)
	case *RadioGroup:
		n.Role, n.Name = access.Group, asked(v.question, "")
		for i, option := range choices(n, access.Radio, v.Options, v.Selected, max(0, v.Selected), v.choose) {
			corner, size := v.place(i, v.Size().Width)
			d.place(option, in, corner, size)
		}
	case *Tabs:
		n.Role, n.Name = access.TabList, ""
		places := v.places(v.Size().Width)
		for i, tab := range choices(n, access.Tab, v.Options, v.selected(), v.cursor, v.choose) {
			d.place(tab, in, places[i], fyne.NewSize(tabWidth(v.Options[i]), tabHeight))
		}
	case *gridHeader:
		if v.Disabled() || d.allRows { // each row names its columns
			return nil
		}
		n.Name = access.Sentences("Sort by "+v.g.columns[v.cursor].title, n.Name)
		n.Hint, n.Press = "Use the left and right arrow keys to choose a column", func() { v.g.sortBy(v.cursor) }
	case *listView:
		d.list(n, v, in)
	case *code:
		if n.Role = access.Item; !d.allRows {
			n.Name, n.Hint = "The code is "+spelled(n.Name), "To hear one letter at a time, press Ctrl+R."
		}
	case *pageText:
		v.describe(d, n, in)
	default: // a chart, calendar or map, whose label follows the arrow keys
		n.Role, n.Key, n.Press = access.Item, [2]any{n.Key, n.Name}, nil
		if n.Is(access.Focused) && !d.allRows {
			return append([]*access.Node{n}, d.keyAdvice(o, in)...)
		}
	}
	return []*access.Node{n}
}

// keyAdvice is spoken once as the focus arrives, where a hint would follow every key. A calendar adds its selection.
func (d *describer) keyAdvice(o fyne.CanvasObject, in surroundings) []*access.Node {
	say := func(text string) []*access.Node { return withNews(d.words(o, in, access.Text, text), text) }
	c, ok := o.(*OccupancyCalendar)
	if !ok {
		return say("Use the arrow keys.")
	}
	all := say("Calendar. Use the arrow keys, and press Enter on the first and last nights.")
	switch {
	case c.From.IsZero():
		return all
	case c.anchor.IsZero():
		return append(all, say(c.Summary())...)
	}
	return append(all, say(c.Summary()+". Press Enter on the last night.")...)
}

func asked(question func() string, otherwise string) string {
	if question == nil {
		return otherwise
	}
	return question()
}

func comboBox(n *access.Node, question, answer string, open *popover) {
	n.Role, n.Name, n.Value = access.ComboBox, question, answer
	if answer == question { // the placeholder
		n.Value = "Nothing selected"
	}
	n.Set(access.Expandable, true)
	n.Set(access.Expanded, open != nil)
}

// choices gives a group a child for each option.
func choices(group *access.Node, role access.Role, options []Option, chosen, cursor int, choose func(int)) []*access.Node {
	for i, o := range options {
		n := &access.Node{
			Key: o.Value, Role: role, Name: o.Label, Hint: o.Note, Position: i + 1, Count: len(options),
			States: group.States & access.Disabled, Press: func() { choose(i) },
		}
		n.Set(access.Selected, i == chosen)
		addChild(group, n, i == cursor)
	}
	return group.Children
}

// addChild passes the group's focus on to the child that the arrow keys are on.
func addChild(group, child *access.Node, current bool) {
	group.Children, group.Press = append(group.Children, child), nil
	if current {
		child.Focus, group.Focus = group.Focus, nil
		child.Set(access.Focused, group.Is(access.Focused))
		group.Set(access.Focused, false)
	}
}

// mostRowsRead limits a list in "Read this page".
const mostRowsRead = 100

func (r *rowBase) shownIndex() int { return r.index }

// list describes the rows in view, and the current one.
func (d *describer) list(n *access.Node, l *listView, in surroundings) {
	count, height := l.length(), l.MinSize().Height
	n.Role, n.Name, n.News, d.skip = access.List, "", plural.Count(count, "row", "rows"), l.full.layer
	if count == 0 {
		n.Name = "Empty list"
	}
	if d.search != nil && l.focused {
		n.Name, n.News = d.search.Name, ""
		if l.current >= 0 && l.current < count { // the field keeps the keyboard, but Enter chooses this row
			d.search.Set(access.Focused, false)
			n.Set(access.Focused, true)
		}
	}
	rows := append(slices.Collect(maps.Keys(l.filled)), l.current)
	for i := 0; d.allRows && i < mostRowsRead; i++ {
		rows = append(rows, i)
	}
	slices.Sort(rows)
	in.clip = in.clip.Intersect(n.Bounds)
	var spare listRow
	for _, i := range slices.Compact(rows) {
		if i < 0 || i >= count {
			continue
		}
		row := l.filled[i]
		if shown, ok := row.(interface{ shownIndex() int }); !ok || shown.shownIndex() != i {
			if spare == nil {
				spare = l.spareRow()
			}
			row = spare
			row.fill(i, l.state(i))
		}
		item := &access.Node{Role: access.Item, Position: i + 1, Count: count, Press: func() { l.tapped(i) }}
		item.Name, item.Hint = rowWords(row)
		if r, ok := row.(*gridRow); ok && r.g.sheet != nil {
			d.sheetRow(item, r)
		}
		item.Key = [2]any{i, item.Name}        // an action must not reach another row that has taken its place
		if d.search != nil && i == l.current { // each letter interrupts speech, so the option must be spoken again
			item.Key = [2]any{item.Key, d.search.Value}
		}
		addChild(n, item, i == l.current)
		item.Focus = func() {
			focusOn(l)
			l.setCurrent(i)
		}
		d.place(item, in, fyne.NewPos(0, float32(i)*height-l.GetScrollOffset()), fyne.NewSize(l.Size().Width, height))
	}
	if n.Name == "" && n.Is(access.Focused) && !d.allRows { // its rows were replaced, so none has the focus
		n.Name, n.Hint = "List with "+plural.Count(count, "row", "rows"), "Use the up and down arrow keys"
	}
	if d.allRows && len(n.Children) < count {
		n.Name = fmt.Sprintf("%d of this list’s %d rows follow. Close this panel to read the others.", len(n.Children), count)
	}
}

// sheetRow reads the current cell in the current row. Any other row is read whole, so pressing it opens its first cell.
func (d *describer) sheetRow(item *access.Node, r *gridRow) {
	if row := r.index; d.allRows || !r.state.current {
		item.Press = func() { r.g.Open(row, 0) }
		return
	}
	item.Name, item.Hint = r.cellWords()
}

// spareRow returns a row that is never drawn, and loads no photos.
func (l *listView) spareRow() listRow {
	row := l.CreateItem().(listRow)
	if r, ok := row.(*itemRow); ok {
		r.thumb = nil
	}
	return row
}

func rowWords(row listRow) (name, hint string) {
	switch r := row.(type) {
	case *optionRow:
		hint = r.of.options[r.of.shown[r.index]].Note
	case *commandRow:
		c, _ := r.command()
		hint = access.Sentences(c.Hint, c.Keys)
	case *itemRow:
		hint = r.buttonHint()
	case *timelineRow:
		hint = r.hint()
	}
	return labelOf(row), hint
}

func (f *TextField) textField() *TextField { return f }

func (d *describer) edit(f *TextField, in surroundings) *access.Node {
	e := f.entry
	n := d.focusable(e, in, access.Edit)
	n.Name, n.Value, n.Hint = asked(e.question, n.Name), e.Text, strings.TrimSpace(f.Prefix+" "+f.Suffix)
	if n.Hint == n.Name {
		n.Hint = ""
	}
	if f.Placeholder != n.Name {
		n.Hint = access.Sentences(n.Hint, f.Placeholder)
	}
	n.Set(access.Multiline, e.MultiLine)
	if n.Is(access.Focused) && f.searches && e.onKey != nil && d.canvas.Overlays().Top() != nil {
		d.search = n
	}
	// Fyne tells which text is selected, but not on which side of the caret.
	n.Caret, n.Lines = min(e.CursorTextOffset(), n.Length()), e.lineStarts()
	selected := e.SelectedText()
	length := utf8.RuneCountInString(selected)
	if n.Anchor = n.Caret - length; n.Slice(n.Anchor, n.Caret) != selected {
		n.Anchor = min(n.Caret+length, n.Length())
	}
	if e.Password {
		n.Role = access.Password
	}
	n.SetCaret = e.setCaret
	n.SetValue = func(text string) {
		if !e.MultiLine {
			text = strings.NewReplacer("\r", "", "\n", " ").Replace(text)
		}
		focusOn(e)
		e.setCaret(0)
		e.SetText(f.limited(text))
	}
	return n
}

// lineStarts returns where the second and later lines begin. Fyne only tells that for the caret's line.
func (e *entry) lineStarts() (starts []int) {
	row, column := e.CursorRow, e.CursorColumn
	e.CursorColumn = 0
	for e.CursorRow = 1; e.CursorTextOffset() > 0; e.CursorRow++ {
		starts = append(starts, e.CursorTextOffset())
	}
	e.CursorRow, e.CursorColumn = row, column
	return starts
}

func (e *entry) setCaret(at int) {
	if e.SelectedText() != "" {
		e.Entry.TypedKey(&fyne.KeyEvent{Name: fyne.KeyLeft}) // ends the selection
	}
	e.CursorRow, e.CursorColumn = 0, at
	for i, start := range e.lineStarts() {
		if start <= at {
			e.CursorRow, e.CursorColumn = i+1, at-start
		}
	}
	e.Refresh()
}
