package callsheet

import (
	"fmt"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// paneItems is how many of a person's requests are added to the pane at a time.
const paneItems = 15

// pane shows the current row in full, with its buttons, beside the list.
type pane struct {
	key        contactKey
	separate   contactKey // whose outings are shown a guest at a time
	limit      int
	buttons    []*xwidget.Button
	body, foot *fyne.Container
	scroll     *xwidget.Scroll
	card       fyne.CanvasObject
}

// undoBar offers to undo the latest answer. It is under the list, because messages cover the foot of the pane.
type undoBar struct {
	status       *xwidget.Text
	buttons, bar *fyne.Container
	card         fyne.CanvasObject // the list with the bar
}

func footer(all ...fyne.CanvasObject) *fyne.Container {
	return xwidget.VBox(0, xwidget.NewRule(), xwidget.Inset(look.Space8, look.Space16, look.Space8, look.Space16, xwidget.VBox(look.Space8, all...)))
}

func (s *screen) buildPane() {
	p := &s.pane
	p.body, p.foot = xwidget.VBox(look.Space8), xwidget.VBox(0)
	p.scroll = xwidget.NewScroll(xwidget.Pad(look.Space16, p.body))
	p.card = xwidget.NewPlainCard(xwidget.Frame(xwidget.Edges{Bottom: p.foot}, p.scroll))
}

func (s *screen) buildUndoBar() {
	u := &s.undoing
	u.status = xwidget.NewText(xwidget.Caption, "")
	u.buttons = xwidget.Row(look.Space8, s.button(action{label: "Undo", kind: xwidget.Secondary, do: s.undo}),
		s.button(action{label: "Save now", kind: xwidget.Quiet, do: s.saveAll}))
	u.bar = footer(u.status, u.buttons)
	u.card = xwidget.NewPlainCard(xwidget.Frame(xwidget.Edges{Top: xwidget.Pad(look.Space8, s.filters()), Bottom: xwidget.VBox(0, u.bar)}, s.grid))
}

// button returns the focus to the list, because the button may be gone once it has acted.
func (s *screen) button(a action) *xwidget.Button {
	return ui.CompactButton(a.kind, a.label, func() {
		s.byKey = false
		s.focusList()
		a.do()
	})
}

// buttons makes the pane's buttons for the actions that are wanted. Several rare ones share a menu.
func (s *screen) buttons(all actions, wanted func(action) bool) (objects []fyne.CanvasObject) {
	var shown, rare []*xwidget.Button
	for _, a := range all {
		if !wanted(a) {
			continue
		}
		if a.kind == xwidget.Primary && !s.nextButton.Hidden && s.nextButton.Kind == xwidget.Primary { // the page has one green button
			a.kind = xwidget.Secondary
		}
		if a.rare {
			rare = append(rare, s.button(a))
		} else {
			shown = append(shown, s.button(a))
		}
	}
	if len(rare) > 1 {
		more := xwidget.NewMoreButton(rare...)
		more.Compact = true
		rare = []*xwidget.Button{more}
	}
	for _, b := range slices.Concat(shown, rare) {
		objects, s.pane.buttons = append(objects, b), append(s.pane.buttons, b)
	}
	return objects
}

func isRare(a action) bool  { return a.rare }
func isUsual(a action) bool { return !a.rare }

func unlessEmpty(c *fyne.Container) fyne.CanvasObject {
	c.Hidden = len(c.Objects) == 0
	return c
}

// outcomes are the ways that a call can end. They stay in view, however much there is to read out.
func (s *screen) outcomes(r *row) []fyne.CanvasObject {
	all := s.rowActions(r)
	if len(all) == 0 {
		return nil
	}
	main := s.buttons(all, func(a action) bool { return a.kind != xwidget.Quiet })
	others := s.buttons(all, func(a action) bool { return a.kind == xwidget.Quiet })
	about := xwidget.NewText(xwidget.Strong, answersAbout(r))
	about.Hidden = about.Content == ""
	return []fyne.CanvasObject{footer(about, unlessEmpty(xwidget.Flow(look.Space8, main...)), unlessEmpty(xwidget.Flow(0, others...)))}
}

// showHeld says which answer Undo would drop.
func (s *screen) showHeld() {
	u, held := &s.undoing, s.undoable()
	if n := len(held); n > 0 {
		u.status.Content = fmt.Sprintf("%s You have %.0f seconds to undo this before it is saved.", held[n-1].words, undoTime.Seconds())
		if n > 1 {
			u.status.Content += " " + plural.Count(n-1, "earlier answer is", "earlier answers are") + " also waiting to be saved."
		}
	}
	focused, _ := s.focused().(fyne.CanvasObject)
	if u.bar.Hidden = len(held) == 0; u.bar.Hidden && slices.Contains(u.buttons.Objects, focused) {
		s.focusList()
	}
	u.card.Refresh()
}

func (s *screen) showPane() {
	p, r, focused := &s.pane, s.current(), s.focused()
	before := p.buttons
	p.buttons, p.body.Objects, p.foot.Objects = nil, nil, nil
	if r != nil {
		if r.key != p.key || p.limit == 0 {
			p.key, p.limit = r.key, paneItems
			p.scroll.ScrollToTop()
		}
		p.body.Objects, p.foot.Objects = s.paneParts(r), s.outcomes(r)
		p.card.Show()
	} else {
		p.card.Hide()
	}
	p.card.Refresh()
	switch i := slices.IndexFunc(before, func(b *xwidget.Button) bool { return fyne.Focusable(b) == focused }); {
	case i < 0:
	case len(before) == len(p.buttons) && before[i].Text == p.buttons[i].Text:
		s.desk.Window().Canvas().Focus(p.buttons[i])
	default:
		s.focusList()
	}
}

func (s *screen) paneParts(r *row) []fyne.CanvasObject {
	who := xwidget.VBox(2, xwidget.NewText(xwidget.Heading, r.name))
	if r.canDial {
		who.Add(xwidget.NewText(xwidget.Value, r.number))
	} else if r.number != "" && (!r.viaLeads || slices.ContainsFunc(r.items, (*item).needsCall)) {
		who.Add(xwidget.NewText(xwidget.Body, r.number))
	}
	head := xwidget.TopRow(look.Space8, xwidget.Grow(who))
	if !r.person.IsZero() && r.person != s.desk.Me().Person {
		view := s.button(action{label: "View person", kind: xwidget.Quiet, do: s.goes(ui.ToID(ui.PagePeople, r.person))})
		head.Add(view)
		s.pane.buttons = append(s.pane.buttons, view)
	}
	all := []fyne.CanvasObject{head}
	if i := slices.IndexFunc(r.items, asksDriver); i >= 0 && r.items[i].notice.Phone != "" {
		words := "Check that the driver is happy for this number to be printed in the arrival pack."
		if r.items[i].isOwn {
			words = "If you accept, this number will be printed in the arrival pack."
		}
		all = append(all, xwidget.NewText(xwidget.Muted, words))
	}
	topics := s.topics(r)
	shown := topics[:min(len(topics), s.pane.limit)]
	for _, t := range shown {
		all = append(all, xwidget.NewRule(), s.topicView(r, t))
	}
	if left := len(topics) - len(shown); left > 0 {
		more := action{label: fmt.Sprintf("Show more (%d left)", left), kind: xwidget.Secondary, do: func() {
			s.pane.limit += paneItems
			s.showPane()
		}}
		all = append(all, xwidget.Flow(0, s.buttons(actions{more}, isUsual)...))
	}
	if len(r.items) == 0 {
		all = append(all, xwidget.NewText(xwidget.Muted, "There is nothing more to do for this person."))
	}
	return all
}

func (s *screen) topicView(r *row, t topic) fyne.CanvasObject {
	it, offered := t[0], s.topicActions(r, t)
	title := xwidget.Row(look.Space8, xwidget.Grow(xwidget.NewText(xwidget.Strong, t.title())))
	if len(r.items) > len(t) { // or the list has just given its status
		title.Add(xwidget.NewTag(it.tag()))
	}
	title.Objects = append(title.Objects, s.buttons(offered, isRare)...)
	all := []fyne.CanvasObject{title}
	private := distinct(t, func(it *item) []string { return it.private })
	if len(private) > 0 {
		all = append(all, xwidget.NewBanner(xwidget.BannerWarning, "Do not read this out", strings.Join(private, "\n")))
	}
	for _, warning := range distinct(t, func(it *item) []string { return it.warnings }) { // first, because the answers are always in view
		if !slices.Contains(private, warning) {
			all = append(all, xwidget.NewBanner(xwidget.BannerWarning, "", warning))
		}
	}
	if guests := guestsOf(t); len(t) > 1 && len(guests) > 0 {
		all = append(all, xwidget.NewText(xwidget.Body, plural.And(guests)))
	}
	all = append(all, standing.Notes(notesOf(t)))
	buttons := unlessEmpty(xwidget.Flow(look.Space8, s.buttons(offered, isUsual)...))
	head, words := xwidget.VBox(look.Space4, all...), xwidget.VBox(look.Space4, s.words(t)...)
	if it.needsCall() && !it.isUnanswered() { // a long script could push the buttons out of sight
		return xwidget.VBox(look.Space8, head, buttons, words)
	}
	return xwidget.VBox(look.Space8, head, words, buttons)
}

// words is what to read out, and then what only the lead needs to know.
func (s *screen) words(t topic) (all []fyne.CanvasObject) {
	lines := distinct(t, func(it *item) []string { return it.lines })
	script := t.script(core.InstantOf(s.desk.Now()))
	if len(lines) > 0 && !script.Whole {
		all = append(all, xwidget.NewText(xwidget.Body, lines[0]))
	}
	if script.Opening != "" || len(script.Rows) > 0 {
		all = append(all, bookcall.Script(script))
	}
	for _, line := range lines[min(1, len(lines)):] {
		all = append(all, xwidget.NewText(xwidget.Muted, line))
	}
	return all
}

// listAndPane puts the pane at the right of the list, or below it in a narrow window.
type listAndPane struct{}

// MinSize implements [fyne.Layout].
func (listAndPane) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.NewSize(240, 480) }

// Layout implements [fyne.Layout].
func (listAndPane) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	const gap, leastBeside = look.Space16, 710
	list, at := fyne.NewSize(size.Width, size.Height*0.4), fyne.NewPos(0, size.Height*0.4+gap)
	if size.Width >= leastBeside {
		list = fyne.NewSize(size.Width-gap-max(350, size.Width*0.41), size.Height)
		at = fyne.NewPos(list.Width+gap, 0)
	}
	objects[0].Resize(list)
	objects[1].Move(at)
	objects[1].Resize(size.SubtractWidthHeight(at.X, at.Y))
}

// Confidential keeps warnings about people off the clipboard.
func (s *screen) Confidential() bool {
	return s.current() != nil && len(s.current().those(func(it *item) bool { return len(it.private)+len(it.notes) > 0 })) > 0
}
