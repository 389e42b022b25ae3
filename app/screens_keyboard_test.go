//go:build trials && !windows

package app

import (
	"fmt"
	"reflect"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/desktop/access"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
)

// laptopSizes are a screen of 1366×768, and what a window gets of it at 200%.
var laptopSizes = []fyne.Size{{Width: 1366, Height: 768}, {Width: 683, Height: 320}}

// TestEveryPageAndDialogByKeyboard tabs round each at both sizes. Every stop must be in view and named by its question,
// and the focus must survive each action. A dialog must show what it agrees to.
// With -short, dialogs share systems and few actions are tried.
func TestEveryPageAndDialogByKeyboard(t *testing.T) {
	dialogs, users := dialogsInSource(t), 0
	startCompression(t)
	defer debug.SetGCPercent(debug.SetGCPercent(300)) // layouts make much garbage
	as := func(name string, who seat, use func(*randomUser)) {
		users++
		t.Run(name, func(t *testing.T) {
			u := &randomUser{seat: who, dialogs: dialogs, start: time.Hour + time.Duration(users)*2*time.Minute}
			u.run(t, users, func() {
				u.window.Resize(laptopSizes[0])
				use(u)
				for _, barrier := range u.barriers {
					u.t.Error(barrier)
				}
			})
		})
	}
	for _, who := range seats {
		switch who.name {
		case "start":
			as(who.name, who, (*randomUser).tourStartPages)
		case "demo-founder", "demo-host", "demo-volunteer":
			as(who.name, who, (*randomUser).tourPages)
		}
	}
	for _, group := range bySystem(readDialogPaths(t, dialogs)) {
		as(group[0].dialog, group[0].seat, func(u *randomUser) { u.tourDialogs(group) })
	}
}

func bySystem(paths []dialogPath) (groups [][]dialogPath) {
	for _, p := range paths {
		i := slices.IndexFunc(groups, func(g []dialogPath) bool { return g[0].seat == p.seat && g[0].situation == p.situation })
		if i < 0 || !testing.Short() {
			i, groups = len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], p)
	}
	return groups
}

// barrier records a fault for later, because a failed test sends no more input.
func (u *randomUser) barrier(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !slices.Contains(u.barriers, text) {
		u.barriers = append(u.barriers, text)
	}
}

func (u *randomUser) tourStartPages() {
	u.tabRoundAtBothSizes("the start page")
	for i := range uitest.All[*xwidget.Button](u.front()) {
		u.returnToStart()
		u.round = 0
		button := uitest.All[*xwidget.Button](u.front())[i]
		u.pressByKey(button)
		u.tabRoundAtBothSizes(button.Text)
	}
}

func (u *randomUser) tourPages() {
	ownPages := []ui.Page{ui.PageHome, ui.PageMyRooms, ui.PageListRoom, ui.PageWelcome}
	seen := map[string]bool{}
	for _, route := range u.routes() {
		view := fmt.Sprint(route.Page, route.ID.IsZero(), route.Get("view"), route.Get("show"), route.Get("do"), route.Get("what"))
		if u.roles != everyRole && !slices.Contains(ownPages, route.Page) || testing.Short() && seen[view] {
			continue
		}
		seen[view] = true
		u.goTo(route)
		u.wantFocus("opening " + route.String())
		u.tabRoundAtBothSizes(route.String())
		if !testing.Short() || route.Page == ui.PageBooking {
			u.pressEachButton(route)
		}
	}
}

func (u *randomUser) pressEachButton(route ui.Route) {
	for {
		button := uitest.Find(u.front(), func(b *xwidget.Button) bool { return !b.Disabled() && !u.tried[u.kindOf(b)] })
		if button == nil {
			return
		}
		u.tried[u.kindOf(button)] = true
		u.pressByKey(button)
		u.wantFocus(describeControl(button) + " on " + route.String())
		u.goTo(route)
		u.settle()
	}
}

// tourDialogs completes only the last dialog, since that may take away the way to another.
func (u *randomUser) tourDialogs(paths []dialogPath) {
	if situation := paths[0].situation; situation != "" {
		u.subject = situations[situation](u)
	}
	u.exchange(u.store)
	subject := u.subject
	for i, path := range paths {
		if u.subject = subject; u.findDialog(path) == nil {
			u.barrier("%s did not open", path.dialog)
			continue
		}
		if uitest.Find(u.front(), func(s *xwidget.Scroll) bool { return s.Offset() > 0 }) != nil {
			u.barrier("%s opens with its start cut off", path.dialog)
		}
		u.tabRoundAtBothSizes(path.dialog)
		verb := uitest.Find(u.front(), func(b *xwidget.Button) bool { return b.Kind == xwidget.Primary })
		if i == len(paths)-1 && verb != nil {
			u.fillIn()
			u.pressByKey(verb)
		} else {
			u.key(fyne.KeyEscape)
		}
		u.wantFocus(path.dialog)
	}
}

func (u *randomUser) pressByKey(b *xwidget.Button) {
	u.canvas.Focus(b)
	u.key(fyne.KeyReturn)
	u.settle()
}

func (u *randomUser) wantFocus(after string) {
	u.settle()
	if _, _, found := locate(u.front(), u.canvas.Focused()); !found {
		u.barrier("the focus is lost after %s", after)
	}
}

// tabRoundAtBothSizes starts at the window's size, so pages are opened at each size in turn.
func (u *randomUser) tabRoundAtBothSizes(place string) {
	if more := uitest.Find(u.front(), func(b *xwidget.Button) bool { return b.Text == "More filters" }); more != nil {
		u.pressByKey(more)
	}
	u.front().Refresh() // a real window lays out again when a part grows
	u.tabRound(place)
	u.window.Resize(laptopSizes[1-slices.Index(laptopSizes, u.canvas.Size())])
	u.tabRound(place)
}

func (u *randomUser) tabRound(page string) {
	size := u.canvas.Size()
	place := fmt.Sprintf("%s at %.0f×%.0f", page, size.Width, size.Height)
	if least := u.canvas.Content().MinSize(); least.Max(size) != size {
		u.barrier("%s: the window needs %v", place, least)
	}
	if size == laptopSizes[0] {
		u.wantTermsInView(place)
	}
	u.canvas.Unfocus()
	seen := map[fyne.Focusable]bool{}
	defer u.wantEveryTickAmong(seen, place)
	for {
		u.key(fyne.KeyTab)
		stop := u.canvas.Focused()
		_, inMenu := stop.(*xwidget.NavItem)
		if stop == nil || seen[stop] || inMenu && u.route().Page != ui.PageHome {
			return
		}
		seen[stop] = true
		if !u.isNamed(stop) {
			u.barrier("%s: %s needs a Field or xwidget.Named", page, describeControl(stop))
		}
		if !u.focusIsSpoken() {
			u.barrier("%s: screen readers are silent at %s", page, describeControl(stop))
		}
		if !u.inView(stop) {
			u.barrier("%s: %s is out of view", place, describeControl(stop))
		}
		if _, isList := stop.(interface{ GetScrollOffset() float32 }); isList {
			u.wantLastRowInView(place, stop.(fyne.CanvasObject))
		}
	}
}

// wantTermsInView wants each warning, sum and tick of a dialog that has something to agree to, without scrolling.
func (u *randomUser) wantTermsInView(place string) {
	dialog, ok := u.front().(*xwidget.Dialog)
	if !ok {
		return
	}
	for _, scroll := range uitest.All[*xwidget.Scroll](dialog) {
		scroll.ScrollToTop()
	}
	for _, term := range termsIn(dialog) {
		if !u.inView(term) {
			u.barrier("%s: “%.60s” is below the edge", place, uitest.Said(term))
		}
	}
}

// termsIn returns nothing for a dialog that is only for reading.
func termsIn(dialog *xwidget.Dialog) []fyne.CanvasObject {
	if uitest.Find(dialog, func(b *xwidget.Button) bool { return b.Kind == xwidget.Primary || b.Kind == xwidget.Destructive }) == nil {
		return nil
	}
	return slices.DeleteFunc(uitest.All[fyne.CanvasObject](dialog), func(o fyne.CanvasObject) bool {
		switch o := o.(type) {
		case *xwidget.CheckBox, *xwidget.InsetText:
			return false
		case *xwidget.Banner:
			return o.Kind != xwidget.BannerWarning && o.Kind != xwidget.BannerError
		case *xwidget.Text:
			return !strings.Contains(o.Content, "£")
		}
		return true
	})
}

func (u *randomUser) wantEveryTickAmong(stops map[fyne.Focusable]bool, place string) {
	if dialog, ok := u.front().(*xwidget.Dialog); ok {
		for _, tick := range uitest.All[*xwidget.CheckBox](dialog) {
			if !stops[tick] && !tick.Disabled() {
				u.barrier("%s: Tab does not reach “%s”", place, tick.Label)
			}
		}
	}
}

func (u *randomUser) wantLastRowInView(place string, list fyne.CanvasObject) {
	u.key(fyne.KeyEnd)
	rows := slices.DeleteFunc(uitest.All[fyne.Widget](list)[1:], func(w fyne.Widget) bool { return labelOf(w) != labelOf(list) })
	if len(rows) > 0 && !slices.ContainsFunc(rows, func(row fyne.Widget) bool { return u.inView(row) }) {
		u.barrier("%s: the last row is out of view", place)
	}
}

func (u *randomUser) focusIsSpoken() bool {
	for n := range xwidget.Describe(u.canvas).All() {
		if n.Is(access.Focused) {
			return n.Name != ""
		}
	}
	return false
}

// isNamed accepts a placeholder only as the name of a search.
func (u *randomUser) isNamed(stop fyne.Focusable) bool {
	switch stop.(type) {
	case *xwidget.Select, *xwidget.Lookup, *xwidget.RadioGroup, interface{ SelectedText() string }:
		return !reflect.ValueOf(stop).Elem().FieldByName("question").IsNil() || uitest.Find(u.front(),
			func(f *xwidget.TextField) bool { return f.FocusTarget() == stop && f.Icon == look.IconFind }) != nil
	}
	return labelOf(stop) != ""
}

// inView wants the whole of a control, or one row of a control that is half as high as the small window.
func (u *randomUser) inView(control any) bool {
	const row, tall = 30, 160
	from, to, found := locate(u.front(), control)
	want := control.(fyne.CanvasObject).Size()
	if want.Height > tall {
		want.Height = row
	}
	from, to = clipTo(from, to, u.canvas.Size())
	return found && want.Width > 0 && want.Height > 0 && to.X-from.X >= want.Width-1 && to.Y-from.Y >= want.Height-1
}

// locate returns the corners, within o, of the part of a control that no scroll hides.
func locate(o fyne.CanvasObject, control any) (from, to fyne.Position, found bool) {
	if control == any(o) {
		return from, from.Add(o.Size()), true
	}
	var parts []fyne.CanvasObject
	switch o := o.(type) {
	case *fyne.Container:
		parts = o.Objects
	case fyne.Widget:
		parts = test.WidgetRenderer(o).Objects()
	}
	for _, part := range parts {
		if part == nil || !part.Visible() {
			continue
		}
		if from, to, found = locate(part, control); found {
			from, to = from.Add(part.Position()), to.Add(part.Position())
			if _, clips := o.(fyne.Scrollable); clips {
				from, to = clipTo(from, to, o.Size())
			}
			break
		}
	}
	return from, to, found
}

func clipTo(from, to fyne.Position, size fyne.Size) (fyne.Position, fyne.Position) {
	return fyne.NewPos(max(0, from.X), max(0, from.Y)), fyne.NewPos(min(size.Width, to.X), min(size.Height, to.Y))
}
