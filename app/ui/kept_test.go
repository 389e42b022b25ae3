package ui_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

// keepable is a page that can be shown again.
type keepable struct {
	*page
	b *bench
}

func (p keepable) Resumed() { p.b.page = p.page }

func (p keepable) Content() fyne.CanvasObject {
	p.built()
	return xwidget.NewPage(xwidget.NewPageHeader("Page "+string(p.route.Page), ""), p.search)
}

func keepingBench(t *testing.T) *bench {
	b := newBench(t, everything, ui.InlineWork())
	b.keeps = true
	return b
}

func record(n byte) ui.Route { return ui.ToID(ui.PageRoom, core.ID{n}) }

func (b *bench) halfFill(r ui.Route) *page {
	b.Go(r)
	b.page.unsaved = "Your changes have not been saved."
	return b.page
}

func TestAKeptListDoesNoWorkUntilTheUserReturns(t *testing.T) {
	for name, goBack := range map[string]func(*bench){
		"button": func(b *bench) { b.click("Back") },
		"menu":   func(b *bench) { test.Tap(b.item("Bookings")) },
	} {
		b := keepingBench(t)
		b.Go(ui.To(ui.PageBookings))
		b.Replace(ui.To(ui.PageBookings).Set("text", "Ann"))
		list := b.page
		b.w.Canvas().Focus(list.search.FocusTarget())
		b.Go(record(1))
		b.store.changed(core.Change{})
		expect.Equal(t, list.reloaded, 0, name)
		expect.Equal(t, b.w.Canvas().Focused() == nil, true, "a caret would blink")
		goBack(b)
		expect.Equal(t, list.reloaded, 1, name)
		expect.Equal(t, b.w.Canvas().Focused() == list.search.FocusTarget(), true, name)
		expect.Equal(t, uitest.Button(b.w.Content(), "Back") == nil, true, name)
		test.Tap(b.item("Bookings"))
		expect.Equal(t, b.page == list, false, "selecting it again starts afresh")
	}
}

func TestAnInterruptionKeepsAForm(t *testing.T) {
	b := keepingBench(t)
	form := b.halfFill(record(1))
	for _, text := range []string{"a", "b", "c", "d", "e"} {
		b.Go(ui.To(ui.PageFind).Set("text", text))
	}
	expect.Equal(t, b.Quit(func() { t.Error("closed without asking") }), true)
	expect.Contains(t, b.over(), "unsaved work on “Page room”")
	b.click("Continue editing")
	b.click("Continue")
	expect.Equal(t, b.page == form, true)
	b.Back()
	b.Go(record(1).Set("town", "Woking"))
	expect.Equal(t, b.page == form, true, "a record never has 2 drafts")
	expect.Lacks(t, b.all(), "unsaved work")

	b.Back()
	form.unsaved = "" // a slow save has ended
	expect.Equal(t, b.Quit(func() {}), false)
}

func TestAFormThatCannotBeKeptIsAskedAbout(t *testing.T) {
	for _, forms := range [][]ui.Route{{ui.To(ui.PageSpeakUp)}, {record(1), record(2), record(3), record(4)}} {
		b := keepingBench(t)
		for _, r := range forms {
			b.halfFill(r)
		}
		last := b.page
		b.Go(ui.To(ui.PageFind))
		b.click("Leave page")
		b.Go(last.route)
		expect.Equal(t, b.page == last, false)
	}
}

func (b *bench) erases(c command.Command) {
	b.t.Helper()
	b.scheme.Do(b.user, c)
	b.store.changed(core.Change{Kinds: []core.AggregateKind{core.AggregateErasure}})
}

func TestKeptPagesGoWithAnErasedPersonOrALostRole(t *testing.T) {
	for name, tc := range map[string]struct {
		change    func(*bench)
		formStays bool
	}{
		"person": {change: func(b *bench) { b.erases(amend.EraseSubject{Subject: b.scheme.Guest("Ada", 30)}) }},
		"role":   {change: func(b *bench) { b.setRoles("RA2", everything&^core.RoleRegistrar) }},
		"note": {formStays: true, change: func(b *bench) {
			note := b.scheme.Do(b.user, diary.Add{About: diary.Nobody, Text: "Order SIM cards"}).Began[0]
			b.erases(diary.Erase{Note: note})
		}},
	} {
		b := colleaguesBench(t)
		b.keeps = true
		b.Go(ui.To(ui.PageBookings))
		list := b.page
		form := b.halfFill(record(1))
		b.Go(record(2))
		tc.change(b)
		if !tc.formStays {
			expect.Contains(t, b.all(), "Your unsaved work on 1")
		}
		test.Tap(b.item("Bookings"))
		expect.Equal(t, b.page == list, false, name)
		b.Go(record(1))
		expect.Equal(t, b.page == form, tc.formStays, name)
	}
}

func TestAConfidentialDraftIsNotNamed(t *testing.T) {
	b := keepingBench(t)
	b.halfFill(ui.ToID(ui.PageIncident, core.ID{1}))
	b.Go(ui.To(ui.PageFind))
	expect.Contains(t, b.all(), "unsaved work on “Confidential page”")
	b.ctrl(fyne.KeyK)
	expect.Lacks(t, b.all(), "Page "+string(ui.PageIncident))
}
