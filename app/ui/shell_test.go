package ui_test

import (
	"sync"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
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
