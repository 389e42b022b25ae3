package matching

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers/match"
)

// shownAtFirst is how many volunteers a list starts with, and how many each "Show more" adds below it.
const shownAtFirst = 5

// shortlist lets a lead choose which volunteers are asked, and in what order.
type shortlist struct {
	desk    ui.Desk
	box     *fyne.Container
	all     []match.Candidate // the best first
	chosen  []match.Candidate
	edited  bool
	onEdit  func()
	others  int // how many of the rest are shown
	buttons map[string]*xwidget.Button
}

func newShortlist(desk ui.Desk) *shortlist {
	return &shortlist{desk: desk, box: xwidget.VBox(look.Space16), onEdit: func() {}}
}

const notApproved = "Not approved"

// reasonsShown is how many reasons are given for each volunteer. Warnings and the strongest reasons come first.
const reasonsShown = 2

// describe says what a volunteer offered and why they are suggested, and whether they are not approved.
func describe(title string, c match.Candidate) fyne.CanvasObject {
	reasons := c.Reasons[:min(len(c.Reasons), reasonsShown)]
	words := titled(title, strings.TrimSpace(c.Unapproved+" "+dotted(reasons...)))
	if c.Unapproved != "" {
		words.Objects[0] = xwidget.Flow(look.Space8, words.Objects[0], xwidget.NewTag(look.Warning, notApproved))
	}
	if c.Warned {
		words.Add(xwidget.Row(0, xwidget.NewTag(look.Warning, standing.WarningLabel)))
	}
	if offered := strings.TrimSpace(c.Title + "\n" + c.Note); offered != "" {
		words.Objects = slices.Insert(words.Objects, 1, fyne.CanvasObject(xwidget.NewText(xwidget.Body, offered)))
	}
	return words
}

func indexOf(list []match.Candidate, c match.Candidate) int {
	return slices.IndexFunc(list, func(x match.Candidate) bool { return x.Person == c.Person })
}

// leaveToLead suggests nobody, so that only those whom the lead adds are asked.
func (l *shortlist) leaveToLead() {
	if !l.edited {
		l.edited, l.chosen, l.others = true, nil, shownAtFirst
		l.show()
	}
}

// update takes a new ranking. The lead's own order stays, without anyone who is no longer available.
func (l *shortlist) update(all []match.Candidate) {
	if reflect.DeepEqual(all, l.all) {
		return
	}
	was := l.chosen
	if !l.edited {
		was = all[:min(len(all), shownAtFirst)]
	}
	l.all, l.chosen = all, nil
	for _, c := range was {
		if i := indexOf(all, c); i >= 0 {
			l.chosen = append(l.chosen, all[i])
		}
	}
	l.show()
}

func (l *shortlist) offers() (ids []core.ID) {
	for _, c := range l.chosen {
		ids = append(ids, c.Offer)
	}
	return ids
}

func (l *shortlist) show() {
	l.buttons = map[string]*xwidget.Button{}
	var rows []fyne.CanvasObject
	for i, c := range l.chosen {
		leave := xwidget.NewGlyphButton(look.IconClose, "Remove "+c.Name+" from the list", nil)
		rows = append(rows, xwidget.Row(look.Space4, xwidget.Grow(describe(fmt.Sprintf("%d. %s", i+1, c.Name), c)),
			l.mover(i, i-1, look.IconChevronUp, "up"), l.mover(i, i+1, look.IconChevronDown, "down"),
			l.editing(leave, fmt.Sprint("leave", i), func() { l.chosen, l.others = slices.Delete(l.chosen, i, i+1), l.others+1 })))
	}
	if len(rows) == 0 {
		rows = append(rows, xwidget.NewText(xwidget.Muted, "There are no volunteers on the list."))
	}
	fill(l.box, xwidget.Ruled(append(rows, l.otherRows()...)...))
}

func (l *shortlist) otherRows() (rows []fyne.CanvasObject) {
	rest := slices.DeleteFunc(slices.Clone(l.all), func(c match.Candidate) bool { return indexOf(l.chosen, c) >= 0 })
	for i, c := range rest[:min(len(rest), l.others)] {
		if i == 0 {
			rows = append(rows, xwidget.VBox(2, xwidget.NewText(xwidget.Heading, "Other volunteers"),
				xwidget.NewText(xwidget.Caption, fmt.Sprintf("You can have up to %d volunteers on the list.", core.MaxCallList))))
		}
		add := l.editing(button("Add", nil), fmt.Sprint("add", i), func() { l.chosen = append(l.chosen, c) })
		if len(l.chosen) >= core.MaxCallList {
			add.Disable()
		}
		rows = append(rows, xwidget.Row(look.Space8, xwidget.Grow(describe(c.Name, c)), add))
	}
	if hidden := len(rest) - l.others; hidden > 0 {
		more := button(fmt.Sprintf("Show more volunteers (%d)", hidden), nil)
		rows = append(rows, xwidget.Row(0, l.editing(more, "more", func() { l.others += shownAtFirst })))
	}
	return rows
}

func (l *shortlist) mover(from, to int, icon look.Icon, way string) *xwidget.Button {
	c := l.chosen[from]
	b := xwidget.NewGlyphButton(icon, "Move "+c.Name+" "+way, nil)
	if to < 0 || to >= len(l.chosen) {
		b.Disable()
	}
	return l.editing(b, way+c.Offer.String(), func() { l.chosen[from], l.chosen[to] = l.chosen[to], c })
}

// editing makes a button change the list. The new button with the same key then gets the keyboard.
func (l *shortlist) editing(b *xwidget.Button, key string, change func()) *xwidget.Button {
	l.buttons[key] = b
	b.OnTapped = func() {
		change()
		l.edited = true
		l.show()
		l.onEdit()
		l.desk.Window().Canvas().Unfocus()
		if next := l.buttons[key]; next != nil && !next.Disabled() {
			l.desk.Window().Canvas().Focus(next)
		}
	}
	return b
}
