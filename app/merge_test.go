package app

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestAMergeAsksAgainIfARecordChangesMeanwhile(t *testing.T) {
	d := newDesktop(t)
	d.open(ui.To(ui.PageHome), fyne.NewSize(1280, 800))
	first, second := d.expect("Nwosu", 5), d.expect("Obi", 7)
	merged := false
	d.shell.Act(m.SamePerson{Arrival: first, Other: second}, "", func(m.Receipt) { merged = true })
	for _, name := range []string{"Adaeze Obi", "Adaeze Eze"} {
		d.until("the window is idle", func() bool { return !d.work.Busy() })
		uitest.Wants(t, d.window.Canvas().Overlays().Top(), "Arrival", "Adaeze Nwosu", name)
		expect.Equal(t, merged, false)
		d.do(m.EditPersonal{Arrival: second, Edit: func(p *m.Personal) { p.Family = "Eze" }})
		d.press("Merge with these details")
	}
	d.until("the records are merged", func() bool { return merged })
}
