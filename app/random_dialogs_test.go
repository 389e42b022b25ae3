//go:build trials && !windows

package app

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
)

// dialogsFile explains its own columns.
const dialogsFile = "testdata/dialogs.txt"

type dialogPath struct {
	dialog, situation, route string
	seat                     seat
	steps                    []string
}

// TestRandomDialogs opens each dialog on a system of its own, and sends it random input. With -short it opens a few.
func TestRandomDialogs(t *testing.T) {
	dialogs := dialogsInSource(t)
	paths, events := readDialogPaths(t, dialogs), max(60, *randomEvents/1000)
	startCompression(t)
	for i, path := range paths {
		if testing.Short() && i%40 != 0 {
			continue
		}
		// Some dialogs cannot be opened again once the input has completed them, so those get another system.
		for try, sent, passed := 0, 0, true; try < 5 && sent < events && passed; try++ {
			passed = t.Run(path.dialog, func(t *testing.T) {
				u := &randomUser{seat: path.seat, dialogs: dialogs, start: time.Hour + time.Duration(i)*2*time.Minute}
				u.run(t, i+try*len(paths), func() { sent += u.useDialog(path, events) })
			})
		}
	}
}

// readDialogPaths fails unless every dialog in the source has a path, or a reason to have none.
func readDialogPaths(t *testing.T, dialogs map[string]string) (paths []dialogPath) {
	unlisted := map[string]bool{}
	for _, name := range dialogs {
		if !strings.HasPrefix(name, plainQuestion) {
			unlisted[name] = true
		}
	}
	inSource := maps.Clone(unlisted)
	gap := regexp.MustCompile(`  +`)
	for line := range strings.Lines(string(must(os.ReadFile(dialogsFile)))) {
		columns := gap.Split(strings.TrimSpace(line), -1)
		switch name := columns[0]; {
		case name == "" || name[0] == '#':
		case !inSource[name] || len(columns) < 3:
			t.Errorf("%s: %s is incomplete or not in the source", dialogsFile, name)
		case columns[1] != "excused":
			who, situation, _ := strings.Cut(columns[1], "+")
			at := slices.IndexFunc(seats, func(s seat) bool { return s.name == who })
			if at < 0 || situation != "" && situations[situation] == nil {
				t.Fatalf("%s: there is no %s", dialogsFile, columns[1])
			}
			paths = append(paths, dialogPath{name, situation, columns[2], seats[at], columns[3:]})
		}
		delete(unlisted, columns[0])
	}
	if len(unlisted) > 0 {
		t.Errorf("add these dialogs to %s: %v", dialogsFile, slices.Sorted(maps.Keys(unlisted)))
	}
	return paths
}

// useDialog opens the dialog again whenever the input closes it, for as long as its path still leads there.
func (u *randomUser) useDialog(path dialogPath, events int) (sent int) {
	if path.situation != "" {
		u.subject = situations[path.situation](u)
	}
	u.exchange(u.store)
	reopen := u.findDialog(path)
	if reopen == nil {
		u.t.Fatalf("the dialog did not open. The window says: %s\n%s", uitest.Said(u.front()), &u.trail)
	}
	u.typeIntoAField()
	for sent < events && !u.t.Failed() && (u.shows(path.dialog) || reopen()) {
		before := u.trail.count.Load()
		if u.IntN(4) > 0 || !u.tryNewControl() {
			u.gesture()
		}
		sent += max(1, int(u.trail.count.Load()-before))
	}
	if u.shows(path.dialog) || reopen() {
		u.changeElsewhere()
		u.settle()
		u.leaveDialog()
	}
	return sent
}

func (u *randomUser) shows(dialog string) bool {
	return slices.ContainsFunc(u.canvas.Overlays().List(), func(o fyne.CanvasObject) bool {
		return slices.Contains(strings.Fields(u.canvas.overlays.opener[o]), dialog)
	})
}

// findDialog tries the path with each record and row until the dialog opens. It returns a way to do that again, or nil.
func (u *randomUser) findDialog(path dialogPath) func() bool {
	rows := 1
	if slices.Contains(path.steps, "{row}") {
		rows = 40
	}
	routes := u.everyRoute(path.route)
	for _, route := range u.fruitful { // a record that has one dialog often has the next
		if i := slices.Index(routes, route); i > 0 {
			routes = slices.Insert(slices.Delete(routes, i, i+1), 0, route)
		}
	}
	for _, route := range routes {
		for row := range rows {
			open := func() bool {
				u.goTo(route)
				return u.follow(path.steps, row) && u.shows(path.dialog)
			}
			if open() {
				u.fruitful = append(u.fruitful, route)
				return open
			}
		}
	}
	return nil
}

// everyRoute puts each record into a pattern, starting with one in each state.
func (u *randomUser) everyRoute(pattern string) (routes []ui.Route) {
	pattern = strings.ReplaceAll(pattern, "{it}", u.subject.String())
	name := regexp.MustCompile(`\{\w+\}`).FindString(pattern)
	if name == "" {
		return []ui.Route{must(ui.ParseRoute(pattern))}
	}
	if u.known == nil {
		u.known = u.records(u.store)
	}
	byState := u.known[name]
	for i := range 20 {
		for _, state := range slices.Sorted(maps.Keys(byState)) {
			if ids := byState[state]; i < len(ids) {
				routes = append(routes, must(ui.ParseRoute(strings.ReplaceAll(pattern, name, ids[i].String()))))
			}
		}
	}
	return routes
}

// follow reports whether each step was possible.
func (u *randomUser) follow(steps []string, row int) bool {
	u.settle()
	for _, step := range steps {
		u.trail.add("follow %q", step)
		if !u.takeStep(step, row) {
			return false
		}
		u.settle()
	}
	return true
}

func (u *randomUser) takeStep(step string, row int) bool {
	switch verb, rest, _ := strings.Cut(step, " "); verb {
	case "{row}":
		grid := uitest.Find(u.front(), func(g *xwidget.Grid) bool { return row < g.Len() })
		if grid == nil {
			return false
		}
		grid.Select(row)
		grid.FocusTarget().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	case "{prompt}":
		prompts[rest](u)
	case "{keys}":
		for key := range strings.FieldsSeq(rest) {
			u.key(fyne.KeyName(key))
		}
	case "{field}":
		field := uitest.Find(u.front(), func(f *xwidget.Field) bool { return strings.HasPrefix(f.Label, rest) })
		return field != nil && u.tabTo(uitest.All[xwidget.Input](field.Control)[0])
	case "{type}":
		u.shortcut(&fyne.ShortcutSelectAll{})
		u.typeText(rest)
	case "{file}":
		if !u.choosesFile() || !u.tabTo(uitest.All[*xwidget.TextField](u.front())[0]) {
			return false
		}
		u.shortcut(&fyne.ShortcutSelectAll{})
		u.paste(filepath.Join(u.home, rest))
		u.key(fyne.KeyReturn)
	default:
		if u.press(step) {
			return true
		}
		uitest.Unfold(u.front())
		u.settle()
		return u.press(step)
	}
	return true
}

// press uses the control with a label, or chooses it from a More menu.
func (u *randomUser) press(label string) bool {
	start, shortened := strings.CutSuffix(label, "*")
	named := func(o any) bool { return labelOf(o) == label || shortened && strings.HasPrefix(labelOf(o), start) }
	for _, o := range u.controls() {
		if control, ok := o.(fyne.Tappable); ok && named(o) {
			if f, ok := o.(fyne.Focusable); ok {
				u.canvas.Focus(f)
			}
			u.event(func() { control.Tapped(&fyne.PointEvent{}) })
			return true
		}
	}
	for _, more := range uitest.All[*xwidget.Button](u.front()) {
		for i, action := range more.Menu() {
			if named(action) {
				u.choose(more, i)
				return true
			}
		}
	}
	return false
}

// choose opens a More menu, and runs one of its actions by keyboard.
func (u *randomUser) choose(more *xwidget.Button, action int) {
	u.trail.add("choose %q", more.Menu()[action].Text)
	u.event(func() { more.Tapped(&fyne.PointEvent{}) })
	for range action {
		u.key(fyne.KeyDown)
	}
	u.key(fyne.KeyReturn)
}
