//go:build trials && !windows

package app

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unicode"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
)

// kindOf is the same for controls that do the same, such as the buttons of each row.
func (u *randomUser) kindOf(o fyne.CanvasObject) string {
	kind := fmt.Sprintf("%d %s %s %T ", u.round, u.route().Page, u.canvas.overlays.opener[u.canvas.Overlays().Top()], o)
	if u.choosesFile() {
		return fmt.Sprintf("%d %T", u.round, o)
	}
	switch o := o.(type) {
	case *xwidget.Button:
		words := strings.FieldsFunc(o.Text, func(r rune) bool { return !unicode.IsLetter(r) })
		return kind + fmt.Sprint(reflect.ValueOf(o.OnTapped).Pointer(), o.Disabled(), words[:min(3, len(words))])
	case *xwidget.Link:
		return kind + fmt.Sprint(reflect.ValueOf(o.OnTapped).Pointer())
	}
	if _, ok := o.(xwidget.Input); ok {
		return kind
	}
	return kind + u.route().Get("view") + u.route().Get("show") + u.route().Get("status") + fmt.Sprint(u.IntN(3))
}

// tryNewControl clicks a control of a kind that has not been tried in this round, and reports whether there was one.
func (u *randomUser) tryNewControl() bool {
	u.settle()
	all := u.controls()
	u.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	slices.SortStableFunc(all, func(a, b fyne.CanvasObject) int { return turnOf(a) - turnOf(b) })
	for _, o := range all {
		kind := u.kindOf(o)
		if u.tried[kind] || u.endsDialog(o) {
			continue
		}
		u.tried[kind] = true
		if top := u.canvas.Overlays().Top(); top == nil {
			u.opener = kind
		} else if _, ok := top.(*xwidget.Sheet); ok && turnOf(o) < 2 {
			delete(u.tried, u.opener) // to come back for the sheet's other buttons
		}
		if b, ok := o.(*xwidget.Button); ok && b.Kind == xwidget.Primary && u.IntN(2) == 0 {
			u.fillIn()
		}
		for range 1 + u.IntN(8)/7 { // sometimes a double click
			if slices.Contains(u.controls(), o) {
				u.click(o)
			}
		}
		u.settle()
		return true
	}
	return u.tryWhatIsPutAway()
}

// tryWhatIsPutAway runs a new action from a More menu, or else opens the folds. It reports whether there was either.
func (u *randomUser) tryWhatIsPutAway() bool {
	defer u.settle()
	for _, more := range uitest.All[*xwidget.Button](u.front()) {
		for i, action := range more.Menu() {
			if kind := u.kindOf(action); !u.tried[kind] {
				u.tried[kind] = true
				u.choose(more, i)
				return true
			}
		}
	}
	closed := uitest.Find(u.front(), func(d *xwidget.Details) bool { return !d.IsOpen() })
	if closed == nil {
		return false
	}
	u.trail.add("open the folds")
	u.event(func() { uitest.Unfold(u.front()) })
	return true
}

// turnOf puts last the controls that may take others away: a main button after other buttons, and filters after rows.
func turnOf(o fyne.CanvasObject) int {
	switch o := o.(type) {
	case *xwidget.Button:
		if o.Kind == xwidget.Primary {
			return 1
		}
		return 0
	case xwidget.Input, *xwidget.Tabs, *xwidget.Chip:
		return 3
	}
	return 2
}

func (u *randomUser) endsDialog(o fyne.CanvasObject) bool {
	dialog, ok := u.canvas.Overlays().Top().(*xwidget.Dialog)
	return o == u.canvas.Overlays().Top() || labelOf(o) == "Close" ||
		ok && slices.ContainsFunc(dialog.Verbs, func(v xwidget.Verb) bool { return v.Text == labelOf(o) })
}

func (u *randomUser) choosesFile() bool {
	return strings.Contains(u.canvas.overlays.opener[u.canvas.Overlays().Top()], "ui.file_chooser.")
}

// leaveDialog usually completes the dialog in front. If that is refused, it gives up.
func (u *randomUser) leaveDialog() {
	top := u.front()
	if field := uitest.Find(top, func(*xwidget.TextField) bool { return true }); field != nil && u.choosesFile() {
		if u.tabTo(field) {
			u.shortcut(&fyne.ShortcutSelectAll{})
			u.paste(pick(u, append([]string{u.home}, u.files...)))
			u.key(fyne.KeyReturn)
		}
	} else if u.IntN(3) > 0 {
		u.fillIn()
	}
	verbs := slices.DeleteFunc(u.controls(), func(o fyne.CanvasObject) bool {
		b, ok := o.(*xwidget.Button)
		return !ok || b.Kind != xwidget.Primary && b.Kind != xwidget.Destructive || b.Kind == xwidget.Destructive && u.IntN(3) > 0
	})
	u.click(pick(u, verbs))
	u.settle()
	if u.front() == top {
		u.key(fyne.KeyEscape)
	}
	if slices.Contains(u.canvas.Overlays().List(), top) && u.IntN(2) == 0 {
		u.trail.add("discard the dialogs")
		xwidget.CloseOverlays(u.canvas)
	}
}

// likelyAnswers are words of a field's label, each with an answer that the field may accept.
var likelyAnswers = [][2]string{
	{"email", "ada@example.org"},
	{"phone", "07700 900123"},
	{"postcode", "GU2 7XX"},
	{"flight", "BA74"},
	{"passphrase", "three random words"},
	{"address", "node.example:7946"},
	{"", "Ada Obi"},
}

// fillIn gives likely answers, since random ones seldom get past a form.
func (u *randomUser) fillIn() {
	front := u.front()
	for _, input := range uitest.All[xwidget.Input](front) {
		answer := ""
		switch input := input.(type) {
		case *xwidget.TextField:
			if input.Icon == look.IconFind { // a search would only empty the page
				continue
			}
			label := strings.ToLower(labelOf(input.FocusTarget()))
			answer = likelyAnswers[slices.IndexFunc(likelyAnswers, func(a [2]string) bool { return strings.Contains(label, a[0]) })][1]
		case *xwidget.DateField:
			answer = u.now().AddDate(0, 0, u.IntN(2)*u.IntN(60)).Format("2/1/2006")
		case *xwidget.ClockField:
			answer = "14:30"
		case *xwidget.MoneyField:
			answer = "90"
		case *xwidget.NumberField:
			answer = "2"
		}
		if u.front() != front {
			return
		}
		if !u.tabTo(input) {
			continue
		}
		if answer != "" {
			u.shortcut(&fyne.ShortcutSelectAll{})
			u.paste(answer)
		} else if u.key(fyne.KeySpace); u.front() != front {
			u.typeText("r")
			u.key(fyne.KeyTab)
		}
	}
}
