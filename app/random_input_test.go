//go:build trials && !windows

package app

import (
	"fmt"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"time"
	"unicode"

	"fyne.io/fyne/v2"
	device "fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/storage"

	"settle.example/settle/app/desktop"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/computer"
)

var (
	randomKeys = []fyne.KeyName{
		fyne.KeyTab, fyne.KeyTab, fyne.KeyTab, fyne.KeyDown, fyne.KeyDown, fyne.KeyUp, fyne.KeyLeft, fyne.KeyRight,
		fyne.KeyHome, fyne.KeyEnd, fyne.KeyPageUp, fyne.KeyPageDown, fyne.KeyBackspace, fyne.KeyDelete,
	}
	randomWords = []string{
		"Nrus", "Nurse", "a", "Obi", "Siân", "GU2", "GU2 7XX", "Royal", "0", "1", "28", "-1", "90.5", "£1,000", "1e9", "NaN",
		"14:30", "25:61", "1/2/2027", "31/2/27", "1/1/0001", "31/12/9999", "today", "BA74", "İß", "李", "%s", `'"\`, "*(",
	}
	randomPastes = []string{
		"", " ", "\n\n", "\x00", "\xff\xfe", "99999999999999999999", "👩🏾‍⚕️ é\u0301", "\u202eمرحبا", "a\tb\r\nc\td\r\n",
		"ada@example.org", "07700 900123", "https://example.org/?a=%", "<b>&amp;", "node.example:7946",
		strings.Repeat("W", 300), strings.Repeat("a long answer ", 40), arrivalsFile,
	}
)

func pick[T any](u *randomUser, from []T) (one T) {
	if len(from) > 0 {
		one = from[u.IntN(len(from))]
	}
	return one
}

// gesture does one random thing. Now and then the next one follows before its results are shown.
func (u *randomUser) gesture() {
	switch n := u.IntN(100); {
	case n < 15:
		u.typeText(pick(u, randomWords))
	case n < 30:
		u.typeIntoAField()
	case n < 60:
		u.withShiftSometimes(func() {
			for range 1 + u.IntN(12) {
				u.key(pick(u, randomKeys))
			}
		})
	case n < 65:
		u.key(pick(u, []fyne.KeyName{fyne.KeyReturn, fyne.KeyReturn, fyne.KeySpace, fyne.KeyEscape, fyne.KeyF1}))
	case n < 73:
		u.paste(pick(u, u.pastes))
	case n < 79:
		u.shortcut(pick(u, u.shortcuts()))
	case n < 87:
		u.withShiftSometimes(func() { u.click(pick(u, u.controls())) })
	case n < 92:
		u.movePointer()
	case n < 94:
		u.resize()
	case n < 97:
		u.fromTheDesktop()
	default:
		u.changeElsewhere()
	}
	if u.IntN(4) > 0 {
		u.settle()
	}
}

func (u *randomUser) withShiftSometimes(do func()) {
	if u.IntN(6) > 0 {
		do()
		return
	}
	shift := &fyne.KeyEvent{Name: device.KeyShiftLeft}
	u.trail.add("hold Shift")
	u.driver.modifiers = fyne.KeyModifierShift
	if k, ok := u.canvas.Focused().(device.Keyable); ok {
		k.KeyDown(shift)
	}
	do()
	u.trail.add("release Shift")
	u.driver.modifiers = 0
	if k, ok := u.canvas.Focused().(device.Keyable); ok {
		k.KeyUp(shift)
	}
}

// key routes a key as Fyne's desktop driver does.
func (u *randomUser) key(name fyne.KeyName) {
	u.trail.add("press %s", name)
	u.event(func() {
		focused := u.canvas.Focused()
		u.sendKey(name, device.Keyable.KeyDown, u.canvas.keyDown)
		defer u.sendKey(name, device.Keyable.KeyUp, u.canvas.keyUp)
		tabbable, ok := focused.(fyne.Tabbable)
		switch moves := name == fyne.KeyTab && (!ok || !tabbable.AcceptsTab()); {
		case moves && u.driver.modifiers != 0:
			u.canvas.FocusPrevious()
		case moves:
			u.canvas.FocusNext()
		case focused != nil:
			focused.TypedKey(&fyne.KeyEvent{Name: name})
		case u.canvas.OnTypedKey() != nil:
			u.canvas.OnTypedKey()(&fyne.KeyEvent{Name: name})
		}
	})
}

func (u *randomUser) sendKey(name fyne.KeyName, toFocused func(device.Keyable, *fyne.KeyEvent), toCanvas func(*fyne.KeyEvent)) {
	switch focused := u.canvas.Focused().(type) {
	case device.Keyable:
		toFocused(focused, &fyne.KeyEvent{Name: name})
	case nil:
		toCanvas(&fyne.KeyEvent{Name: name})
	}
}

func (u *randomUser) typeText(text string) {
	if u.canvas.Focused() == nil {
		u.key(fyne.KeyTab)
	}
	u.trail.add("type %q into %s", text, describeControl(u.canvas.Focused()))
	for _, r := range text {
		u.event(func() {
			if focused := u.canvas.Focused(); focused != nil {
				focused.TypedRune(r)
			}
		})
	}
}

func (u *randomUser) typeIntoAField() {
	if input := pick(u, uitest.All[xwidget.Input](u.front())); input != nil && u.tabTo(input) {
		u.typeText(pick(u, randomWords))
		u.key(fyne.KeyTab)
		u.typeText(pick(u, randomWords))
	}
}

func (u *randomUser) tabTo(input xwidget.Input) bool {
	target := input.FocusTarget()
	u.trail.add("tab to %s", describeControl(target))
	u.canvas.Focus(target)
	return target != nil && u.canvas.Focused() == target
}

func (u *randomUser) paste(text string) {
	u.trail.add("copy %.60q", text)
	u.fyne.Clipboard().SetContent(text)
	u.shortcut(&fyne.ShortcutPaste{Clipboard: u.fyne.Clipboard()})
}

func (u *randomUser) shortcuts() []fyne.Shortcut {
	all := []fyne.Shortcut{
		&fyne.ShortcutSelectAll{}, &fyne.ShortcutUndo{}, &fyne.ShortcutUndo{}, &fyne.ShortcutRedo{}, xwidget.SaveKey,
		&fyne.ShortcutCut{Clipboard: u.fyne.Clipboard()}, &fyne.ShortcutCopy{Clipboard: u.fyne.Clipboard()},
		&device.CustomShortcut{KeyName: fyne.KeyLeft, Modifier: fyne.KeyModifierAlt},
	}
	for _, key := range []fyne.KeyName{fyne.KeyK, fyne.KeyF, fyne.KeyLeft, fyne.KeyRight, fyne.KeyBackspace, fyne.KeyDelete} {
		all = append(all, &device.CustomShortcut{KeyName: key, Modifier: fyne.KeyModifierShortcutDefault})
	}
	return all
}

func (u *randomUser) shortcut(s fyne.Shortcut) {
	u.trail.add("press %s in %s", s.ShortcutName(), describeControl(u.canvas.Focused()))
	u.event(func() {
		if focused, ok := u.canvas.Focused().(fyne.Shortcutable); ok {
			focused.TypedShortcut(s)
		} else {
			u.canvas.TypedShortcut(s)
		}
	})
}

// front returns the layer that gets the pointer.
func (u *randomUser) front() fyne.CanvasObject {
	u.stayAtHome()
	if top := u.canvas.Overlays().Top(); top != nil {
		return top
	}
	return u.canvas.Content()
}

// controls returns what can be clicked, if need be after scrolling.
func (u *randomUser) controls() (all []fyne.CanvasObject) {
	uitest.Walk(u.front(), func(o fyne.CanvasObject) {
		switch o := o.(type) {
		case *xwidget.NavItem: // left to the keyboard, or most clicks would leave the page
		case fyne.Tappable, device.Mouseable:
			all = append(all, o)
		}
	})
	return all
}

func labelOf(control any) string {
	if a, ok := control.(fyne.Accessible); ok {
		return a.AccessibilityLabel()
	}
	return ""
}

func describeControl(control any) string { return fmt.Sprintf("%T %.50q", control, labelOf(control)) }

func (u *randomUser) pointIn(o fyne.CanvasObject) *device.MouseEvent {
	at := fyne.NewPos(u.Float32()*o.Size().Width, u.Float32()*o.Size().Height)
	return &device.MouseEvent{
		PointEvent: fyne.PointEvent{Position: at, AbsolutePosition: at}, Button: device.MouseButtonPrimary, Modifier: u.driver.modifiers,
	}
}

// click clicks, and sometimes drags or uses the other button.
func (u *randomUser) click(o fyne.CanvasObject) {
	if o == nil {
		return
	}
	at := u.pointIn(o)
	u.trail.add("click %s at %.0f", describeControl(o), at.Position)
	u.event(func() {
		mouse, pressed := o.(device.Mouseable)
		if pressed {
			mouse.MouseDown(at)
		}
		if any(u.canvas.Focused()) != any(o) {
			u.canvas.Unfocus()
		}
		if d, ok := o.(fyne.Draggable); ok && u.IntN(3) == 0 {
			by := fyne.NewDelta(u.Float32()*600-300, u.Float32()*600-300)
			u.trail.add("drag by %.0f", by)
			d.Dragged(&fyne.DragEvent{PointEvent: fyne.PointEvent{Position: at.Position.Add(by)}, Dragged: by})
			defer d.DragEnd()
			o = nil
		}
		if pressed {
			mouse.MouseUp(at)
		}
		if s, ok := o.(fyne.SecondaryTappable); ok && u.IntN(20) == 0 {
			u.trail.add("with the right button")
			s.TappedSecondary(&at.PointEvent)
		} else if t, ok := o.(fyne.Tappable); ok {
			t.Tapped(&at.PointEvent)
		}
	})
}

func (u *randomUser) movePointer() {
	type hoverable interface {
		fyne.CanvasObject
		device.Hoverable
	}
	type scrollable interface {
		fyne.CanvasObject
		fyne.Scrollable
	}
	if o := pick(u, uitest.All[hoverable](u.front())); o != nil {
		u.trail.add("move over %s", describeControl(o))
		u.event(func() {
			o.MouseIn(u.pointIn(o))
			o.MouseMoved(u.pointIn(o))
			o.MouseOut()
		})
	}
	if o := pick(u, uitest.All[scrollable](u.front())); o != nil {
		by := u.Float32()*1500 - 1000
		u.trail.add("scroll %T by %.0f", o, by)
		u.event(func() { o.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, by)}) })
	}
}

func (u *randomUser) resize() {
	size := fyne.NewSize(float32(320+u.IntN(1600)), float32(320+u.IntN(760)))
	u.trail.add("resize to %v", size)
	u.event(func() {
		u.window.Resize(size)
		if u.IntN(20) == 0 { // painting costs as much as a hundred keys
			u.canvas.Capture()
		}
	})
}

// fromTheDesktop drops or opens a file, or clicks the window's own close button.
func (u *randomUser) fromTheDesktop() {
	file := pick(u, u.files)
	switch n := u.IntN(6); {
	case n == 0:
		u.trail.add("close the window")
		u.event(u.closeWindow)
	case n == 2 && u.shell != nil:
		u.trail.add("hear that the clock is wrong")
		u.shell.Share(ui.Sharing{Linked: 1, Clock: computer.ClockOff{Ahead: 48 * time.Hour}}, u.now())
	case n == 1 && !u.demo:
		u.trail.add("open %s", filepath.Base(file))
		u.event(func() { u.receive(desktop.IdentifyFile(file)) })
	default:
		u.trail.add("drop %s", filepath.Base(file))
		u.event(func() { u.window.(*randomWindow).dropped(fyne.Position{}, []fyne.URI{storage.NewFileURI(file)}) })
	}
}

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
