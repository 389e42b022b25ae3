package ui_test

import (
	"context"
	"strings"
	"sync"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/storage"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

// item is the entry of the navigation with a label.
func (b *bench) item(label string) *xwidget.NavItem {
	b.t.Helper()
	for _, i := range uitest.All[*xwidget.NavItem](b.w.Content()) {
		if i.Label == label {
			return i
		}
	}
	b.t.Fatalf("the navigation has no %q", label)
	return nil
}

func TestNavigationGoesToItsPlaces(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	expect.Lacks(t, b.all(), "Find a room")
	test.Tap(b.item("Rooms"))
	b.at(ui.To(ui.PageFind))
	if !b.item("Find a room").Selected || b.item("Home").Selected || b.item("Bookings").Selected {
		t.Error("the navigation marks another place")
	}
	b.Go(ui.ToID(ui.PageRoom, core.ID{1}))
	if !b.item("Find a room").Selected {
		t.Error("a room does not belong to Find a room")
	}
	test.Tap(b.item("Help"))
	expect.Contains(t, b.over(), "All about room.")
}

func TestTabBeginsWithThePage(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	b.Go(ui.To(ui.PageFind))
	b.w.Canvas().FocusNext()
	if got := b.w.Canvas().Focused(); got != b.page.search.FocusTarget() {
		t.Errorf("the first Tab leads to %T, want the page's first field", got)
	}
	b.w.Canvas().FocusNext()
	if got := b.w.Canvas().Focused(); got != fyne.Focusable(b.item("Search")) {
		t.Errorf("after the page Tab leads to %T, want the navigation", got)
	}
}

func TestBackGoesBackThroughWhatWasNoted(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	b.Go(ui.To(ui.PageFind))
	b.Replace(ui.To(ui.PageFind).Set("near", "RH1"))
	b.Go(ui.ToID(ui.PageRoom, core.ID{1}))
	b.Back()
	b.at(ui.To(ui.PageFind).Set("near", "RH1"))
	b.Back()
	b.at(ui.To(ui.PageHome))
	b.Back()
	b.at(ui.To(ui.PageHome))
}

func TestARouteThatLeadsNowhereSaysSo(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	b.Go(ui.To("no-such-page"))
	expect.Contains(t, b.all(), "Page not found")
	b.click("Go to Home")
	b.at(ui.To(ui.PageHome))
}

func TestStoredChangesReachThePage(t *testing.T) {
	s := smallscheme.New(t)
	s.Guest("Ada", 1)
	b := openBench(t, s, s.Founder, ui.InlineWork())
	expect.Equal(t, b.item("Home").Count, 1)
	reloads := b.page.reloaded
	guest := s.Guest("Bola", 1)
	b.store.changed(core.Change{Kinds: []core.AggregateKind{core.AggregateArrival}, Subjects: []core.ID{guest}})
	expect.Equal(t, b.page.reloaded, reloads+1)
	expect.Equal(t, b.item("Home").Count, 2)

	b.SetSetting("key", "value")
	kept, err := b.store.Setting(t.Context(), "key")
	expect.NoError(t, err)
	expect.Equal(t, []string{b.Setting("key"), kept}, []string{"value", "value"})
}

// TestOtherRolesReachTheWindow lets a registrar change what the person may do while the window is open.
func TestOtherRolesReachTheWindow(t *testing.T) {
	b := newBench(t, core.RoleHost, ui.InlineWork())
	home := b.item("Home")
	expect.Lacks(t, b.all(), "Arrivals")
	var reading sync.WaitGroup
	defer reading.Wait()
	reading.Go(func() { expect.Equal(t, b.Me().Roles.Has(core.RoleHost), true) }) // for the race detector
	b.scheme.Guest("Ada", 1)
	b.setRoles("RA2", core.RoleHost|core.RoleLead)
	b.at(ui.To(ui.PageHome))
	if b.item("Home") != home || !home.Selected || home.Count != 1 {
		t.Error("the place where the person is is another one")
	}
	if !b.Me().Roles.Has(core.RoleLead) {
		t.Error("the pages are not told")
	}
	expect.Contains(t, b.all(), "Your roles have changed")
	test.Tap(b.item("Rooms"))
	b.at(ui.To(ui.PageFind))
	b.setRoles("RTP", core.RoleHost|core.RoleLead)
	expect.Contains(t, b.all(), "Your organisation has been changed to Surrey and Sussex")
}

func TestANarrowWindowFoldsTheNavigation(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	wide := b.item("Home").Size().Width
	b.w.Resize(fyne.NewSize(700, 700))
	if got := b.item("Home").Size().Width; got >= wide {
		t.Errorf("the item is %v wide, was %v", got, wide)
	}
	expect.Lacks(t, b.all(), "Saved on this computer.")
	b.w.Resize(fyne.NewSize(1280, 800))
	expect.Contains(t, b.all(), "Saved on this computer.")
}

// TestPicturesOfTheShell draws the overlays over the shell, and keeps the pictures in the folder that SETTLE_SHOTS
// names.
func TestPicturesOfTheShell(t *testing.T) {
	first := newBench(t, everything, ui.InlineWork())
	plain := first.w.Canvas().Capture()
	for name, act := range map[string]func(*bench){
		"palette": func(b *bench) { b.ctrl(fyne.KeyK) },
		"help":    func(b *bench) { b.press(fyne.KeyF1) },
		"save":    func(b *bench) { b.Save("Save the nights", "nights.csv", nil) },
		"open":    func(b *bench) { b.Open("Choose the arrivals", nil, nil) },
		"toasts": func(b *bench) {
			b.Toast("Booking cancelled. Amara Obi is told.", func() {})
			b.Fail(core.Errorf(core.NotFree, "The room is taken from 7 December 2026. Choose other nights."))
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := first.reopen(t)
			act(b)
			if picture := b.w.Canvas().Capture(); picture.At(1000, 700) == plain.At(1000, 700) && picture.At(640, 300) == plain.At(640, 300) {
				t.Error("nothing stands over the page")
			}
			uitest.Keep(t, b.w, "shell-"+name+"-light")
			uitest.Theme(look.Dark)
			uitest.Keep(t, b.w, "shell-"+name+"-dark")
		})
	}
}

func TestAScreenIsClosedOnlyOnceItIsLeft(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	b.Go(ui.To(ui.PageFind))
	left := b.page
	left.unsaved = "Your text has not been sent."
	b.Go(ui.To(ui.PageBookings))
	expect.Equal(t, left.closed, 0)
	b.click("Leave page")
	expect.Equal(t, left.closed, 1)
}

func TestAHostsBadgeCountsTodayAndRequestsToAnswer(t *testing.T) {
	s := smallscheme.New(t)
	host := s.Join("Hana Host", "RA2", core.RoleHost)
	room := s.Room(host.Person)
	s.Do(host, bookings.RecordRightToRent{Booking: s.Book(room, s.Guest("Ada", 1), 1)})
	s.Request(room, s.Guest("Bola", 40), 40)
	s.Book(s.Room(host.Person), s.Guest("Chi", 10), 10) // whose check can wait
	all, err := host.Agenda(t.Context(), today.Query{})
	expect.NoError(t, err)
	expect.Equal(t, all.TotalTasks, 3)
	expect.Equal(t, openBench(t, s, host, ui.InlineWork()).item("Home").Count, 2)
}

// store leaves it to the test to announce changes, because the store itself does so later and on another goroutine.
type store struct {
	*sqlite.Store
	changed func(core.Change)
}

func (s *store) Subscribe(f func(core.Change)) func() {
	s.changed = f
	return func() { s.changed = nil }
}

// page is a screen with everything that a screen may have.
type page struct {
	route    ui.Route
	title    string
	unsaved  string
	search   *xwidget.TextField
	reloaded int
	ran      int
	closed   int
	built    func()
}

func (p *page) Content() fyne.CanvasObject {
	if p.built != nil {
		p.built()
	}
	return xwidget.VBox(8, xwidget.NewText(xwidget.Title, "Page "+string(p.route.Page)), p.search)
}

func (p *page) Title() string { return p.title }

func (p *page) Leave() string { return p.unsaved }

func (p *page) Closed() { p.closed++ }

func (p *page) Reload(core.Change) { p.reloaded++ }

func (p *page) FocusSearch() {
	if c := fyne.CurrentApp().Driver().CanvasForObject(p.search); c != nil {
		c.Focus(p.search.FocusTarget())
	}
}

func (p *page) Help() []ui.HelpSection {
	return []ui.HelpSection{{Heading: "What this is", Body: "All about " + string(p.route.Page) + "."}}
}

func (p *page) Commands() []xwidget.Command {
	return []xwidget.Command{{Title: "Wave a flag", Run: func() { p.ran++ }}}
}

// bench is a shell in a test window.
type bench struct {
	*ui.Shell
	t      *testing.T
	w      window
	scheme *smallscheme.Scheme
	user   *storetest.Computer
	store  *store
	page   *page // the present one
	taken  []fyne.URI
	keeps  bool // new pages can be shown again
}

// taker is a page that takes files.
type taker struct {
	*page
	taken *[]fyne.URI
}

func (p *taker) Dropped(files []fyne.URI) { *p.taken = append(*p.taken, files...) }

const everything = core.RoleHost | core.RoleVolunteer | core.RoleLead | core.RoleCoordinator | core.RoleRegistrar

// newBench opens the window of a member of a new scheme.
func newBench(t *testing.T, roles core.Roles, work *ui.Work) *bench {
	t.Helper()
	s := smallscheme.New(t)
	if roles == everything {
		s.Do(s.Founder, members.ChangeRoles{Person: s.Founder.Person, Org: "RA2", Roles: roles})
		return openBench(t, s, s.Founder, work)
	}
	return openBench(t, s, s.Join("Siân Rees", "RA2", roles), work)
}

// colleaguesBench is for a user with every role, whom the founder can change or remove.
func colleaguesBench(t *testing.T) *bench {
	t.Helper()
	s := smallscheme.New(t)
	return openBench(t, s, s.Join("Siân Rees", "RA2", everything), ui.InlineWork())
}

// reopen opens a new window on the same store, for cases that change nothing in it.
func (b *bench) reopen(t *testing.T) *bench {
	t.Helper()
	return openBench(t, b.scheme, b.user, ui.InlineWork())
}

// reopenAs is reopen for a user who now has other roles.
func (b *bench) reopenAs(roles core.Roles) *bench {
	b.t.Helper()
	b.scheme.Do(b.scheme.Founder, members.ChangeRoles{Person: b.user.Person, Org: "RA2", Roles: roles})
	return b.reopen(b.t)
}

// setRoles is the founder changing the user's organisation or roles.
func (b *bench) setRoles(org string, roles core.Roles) {
	b.t.Helper()
	b.scheme.Do(b.scheme.Founder, members.ChangeRoles{Person: b.user.Person, Org: org, Roles: roles})
	b.store.changed(core.Change{Kinds: []core.AggregateKind{core.AggregateSystem}, Subjects: []core.ID{b.user.Person}})
}

func openBench(t *testing.T, s *smallscheme.Scheme, user *storetest.Computer, work *ui.Work) *bench {
	t.Helper()
	uitest.Theme(look.Light)
	fyne.CurrentApp().Clipboard().SetContent("")
	t.Cleanup(work.Close)
	b := &bench{t: t, w: newWindow(), scheme: s, user: user, store: &store{Store: user.Store}}
	t.Cleanup(b.w.Close)
	b.w.SetPadded(false)
	b.w.Resize(fyne.NewSize(1280, 800))
	makers := map[ui.Page]ui.Maker{}
	for _, p := range []ui.Page{ui.PageHome, ui.PageFind, ui.PageRoom, ui.PageBookings, ui.PageListRoom, ui.PageSharing, ui.PageSpeakUp, ui.PageIncident} {
		makers[p] = func(_ ui.Desk, r ui.Route) ui.Screen {
			made := &page{route: r, search: xwidget.NewSearchField("")}
			made.built = func() { b.page = made }
			if !r.ID.IsZero() {
				made.title = "Room in " + r.Get("town")
			}
			if r.Page == ui.PageSharing {
				return &taker{made, &b.taken}
			}
			if b.keeps {
				return keepable{made, b}
			}
			return made
		}
	}
	me, err := user.Me(t.Context())
	expect.NoError(t, err)
	reference, err := user.Reference(t.Context())
	expect.NoError(t, err)
	b.Shell = ui.New(ui.Options{
		Window: b.w, Store: b.store, Work: work, Makers: makers, Settings: map[string]string{}, Me: me, Reference: reference,
		Now:             func() time.Time { return s.Now },
		ConcernsWaiting: func(context.Context) (int, error) { return 2, nil },
		Invitation: func(path string) error {
			if strings.HasSuffix(path, ".inv") {
				return core.Errorf(core.Refused, "This is an invitation to Kent.")
			}
			return nil
		},
	}, ui.To(ui.PageHome))
	b.w.Resize(fyne.NewSize(1280, 800))
	t.Cleanup(b.Close)
	return b
}

func newWindow() window {
	w := test.NewWindow(nil)
	return window{w, &keyboard{w.Canvas(), map[string]func(fyne.Shortcut){}}, new(func(fyne.Position, []fyne.URI))}
}

// at fails the test unless the present page is this one.
func (b *bench) at(r ui.Route) {
	b.t.Helper()
	if b.page.route != r {
		b.t.Errorf("at %v, want %v", b.page.route, r)
	}
}

// press types a key where the window would send it.
func (b *bench) press(name fyne.KeyName) {
	ev := &fyne.KeyEvent{Name: name}
	if f := b.w.Canvas().Focused(); f != nil {
		f.TypedKey(ev)
		return
	}
	b.w.Canvas().OnTypedKey()(ev)
}

// chord presses a key with a modifier.
func (b *bench) chord(name fyne.KeyName, modifier fyne.KeyModifier) {
	b.t.Helper()
	var s fyne.Shortcut = &desktop.CustomShortcut{KeyName: name, Modifier: modifier}
	if name == fyne.KeyZ {
		s = &fyne.ShortcutUndo{}
	}
	do, ok := b.w.keys.handlers[s.ShortcutName()]
	if !ok {
		b.t.Fatalf("nothing listens to %s", s.ShortcutName())
	}
	do(s)
}

// window is a test window whose canvas keeps its shortcuts, which Fyne's own cannot be made to press.
type window struct {
	fyne.Window
	keys    *keyboard
	dropped *func(fyne.Position, []fyne.URI)
}

func (w window) Canvas() fyne.Canvas { return w.keys }

func (w window) SetOnDropped(f func(fyne.Position, []fyne.URI)) { *w.dropped = f }

// drop drops files on the window.
func (b *bench) drop(paths ...string) {
	var files []fyne.URI
	for _, p := range paths {
		files = append(files, storage.NewFileURI(p))
	}
	(*b.w.dropped)(fyne.Position{}, files)
}

type keyboard struct {
	fyne.Canvas
	handlers map[string]func(fyne.Shortcut)
}

func (k *keyboard) AddShortcut(s fyne.Shortcut, do func(fyne.Shortcut)) {
	k.handlers[s.ShortcutName()] = do
}

func (b *bench) ctrl(name fyne.KeyName) { b.chord(name, fyne.KeyModifierShortcutDefault) }

// top is what stands over the page, or nil.
func (b *bench) top() fyne.CanvasObject { return b.w.Canvas().Overlays().Top() }

// over is the words of what stands over the page.
func (b *bench) over() string {
	if b.top() == nil {
		return ""
	}
	return uitest.Painted(b.top())
}

// all is every word in the window, the page's and those over it.
func (b *bench) all() string { return uitest.Painted(b.w.Content()) + " | " + b.over() }

// click clicks the shown button that says so.
func (b *bench) click(text string) {
	b.t.Helper()
	root := b.w.Content()
	if b.top() != nil {
		root = b.top()
	}
	for _, button := range uitest.All[*xwidget.Button](root) {
		if button.AccessibilityLabel() == text && !button.Disabled() {
			test.Tap(button)
			return
		}
	}
	b.t.Fatalf("no button says %q in %q", text, uitest.Painted(root))
}
