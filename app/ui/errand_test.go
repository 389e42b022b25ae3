package ui_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestAFinishedJobReturnsToThePageThatItBeganOn(t *testing.T) {
	start, record := ui.To(ui.PageBookings), ui.ToID(ui.PageIncident, core.ID{7})
	form, find := record.Set("do", "note"), ui.To(ui.PageFind).SetID("arrival", core.ID{8})
	room := ui.ToID(ui.PageRoom, core.ID{9}).SetID("arrival", core.ID{8})
	open := func(b *bench) {
		ui.ActForm{Title: "A job", Verb: "Save", Command: func() command.Command { return command.Batch{} }}.Show(b.Shell)
	}
	press := func(b *bench, label string) { uitest.Button(b.w.Canvas().Overlays().Top(), label).OnTapped() }
	save := func(b *bench) { open(b); press(b, "Save") }
	booked := func(b *bench) { ui.Finished(b.Shell) }
	first := newBench(t, everything, ui.InlineWork())
	for name, c := range map[string]struct {
		visits []ui.Route
		job    func(*bench)
		want   ui.Route
	}{
		"the form that a task opens":    {[]ui.Route{form}, save, start},
		"a form on a page that is open": {[]ui.Route{record}, save, record},
		"the next form after cancelling": {[]ui.Route{form}, func(b *bench) {
			open(b)
			press(b, "Not now")
			save(b)
		}, form},
		"a guest's room":          {[]ui.Route{find, room}, booked, start},
		"another form on the way": {[]ui.Route{find}, save, find},
		"a search for nobody":     {[]ui.Route{ui.To(ui.PageFind)}, booked, ui.To(ui.PageFind)},
		"after going elsewhere":   {[]ui.Route{find, record}, booked, record},
	} {
		t.Run(name, func(t *testing.T) {
			b := first.reopen(t)
			for _, route := range append([]ui.Route{start}, c.visits...) {
				b.Go(route)
			}
			c.job(b)
			expect.Equal(t, b.page.route, c.want)
		})
	}
}
