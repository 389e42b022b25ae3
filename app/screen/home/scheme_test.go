package home_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/app/screen/home"
	"settle.example/settle/app/screen/myrooms"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/screen/volunteering"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms/offering"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

var homePage = ui.To(ui.PageHome)

type noFolder struct {
	*sqlite.Store
	uitest.NoFolder
}

// window is Home on someone's computer.
type window struct {
	*uitest.Desk
	t      *testing.T
	store  noFolder
	screen ui.Screen
}

func open(s *smallscheme.Scheme, on *storetest.Computer) *window {
	s.T.Helper()
	w := &window{Desk: s.Desk(on), t: s.T, store: noFolder{Store: on.Store}}
	w.show(homePage)
	return w
}

// show gives the page a host's and a volunteer's cards, as the program does.
func (w *window) show(r ui.Route) {
	w.screen = home.New(w.Desk, w.store, r, myrooms.Section(w.Desk, w.store), volunteering.Section(w.Desk, w.store))
	w.Put(w.screen)
}

func (w *window) press(label string) {
	w.t.Helper()
	w.wants(label)
	uitest.Press(w.t, w.Desk, label)
}

// leadsTo presses a button, and returns where it goes.
func (w *window) leadsTo(label string) ui.Route {
	w.t.Helper()
	w.Routes = nil
	w.press(label)
	expect.Len(w.t, w.Routes, 1, label)
	return w.Routes[0]
}

func (w *window) wants(texts ...string) {
	w.t.Helper()
	uitest.Wants(w.t, w.Page(), texts...)
}

func (w *window) lacks(texts ...string) {
	w.t.Helper()
	uitest.Lacks(w.t, w.Page(), texts...)
}

// lines returns the page's texts, from top to bottom.
func (w *window) lines() (all []string) {
	for _, text := range uitest.All[*xwidget.Text](w.Page()) {
		all = append(all, text.Content)
	}
	return all
}

// wantsInOrder checks where each text first appears.
func (w *window) wantsInOrder(texts ...string) {
	w.t.Helper()
	said := uitest.Said(w.Page())
	w.wants(texts...)
	if !slices.IsSortedFunc(texts, func(a, b string) int { return strings.Index(said, a) - strings.Index(said, b) }) {
		w.t.Errorf("want %q in that order, got:\n%s", texts, said)
	}
}

func (w *window) isConfidential() bool {
	return w.screen.(interface{ Confidential() bool }).Confidential()
}

// skipFirstSteps hides them on a computer, as its user can.
func skipFirstSteps(t *testing.T, on *storetest.Computer) {
	t.Helper()
	for _, step := range today.FirstSteps() {
		expect.NoError(t, on.SetSetting(t.Context(), today.HideSetting(step), "skipped"))
	}
}

// withLead returns a scheme whose guests are recorded by Tom, a lead who has skipped the first steps.
func withLead(t *testing.T) (*smallscheme.Scheme, *storetest.Computer) {
	t.Helper()
	s := smallscheme.New(t)
	tom := s.Join("Tom Price", "RA2", core.RoleLead)
	skipFirstSteps(t, tom)
	return s.As(tom), tom
}

// guests records so many people, who land in so many days.
func guests(s *smallscheme.Scheme, count, inDays int) (all []core.ID) {
	s.T.Helper()
	for i := range count {
		all = append(all, s.Guest(fmt.Sprintf("Guest %d-%02d", inDays, i+1), inDays))
	}
	return all
}

// offerRoom has Hana join and offer her spare room.
func offerRoom(s *smallscheme.Scheme) {
	s.T.Helper()
	offer := offering.Offer{Street: "1 Mill Lane", Postcode: "GU2 7XX", Area: "Guildford", Week: 100_00, Adults: 2, Phone: new("07700 900123")}
	s.Do(s.Join("Hana Host", "RA2", core.RoleHost), offer)
}
