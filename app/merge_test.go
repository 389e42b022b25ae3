package app

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestAMergeAsksAgainIfARecordChangesMeanwhile(t *testing.T) {
	d := newDesktop(t)
	d.open(ui.To(ui.PageHome), fyne.NewSize(1280, 800))
	first, second := d.expect("Nwosu", 5), d.expect("Obi", 7)
	merged := false
	d.shell.Act(amend.SamePerson{Arrival: first, Other: second}, "", func(command.Receipt) { merged = true })
	for _, name := range []string{"Adaeze Obi", "Adaeze Eze"} {
		d.until("the window is idle", func() bool { return !d.work.Busy() })
		uitest.Wants(t, d.window.Canvas().Overlays().Top(), "Arrival", "Adaeze Nwosu", name)
		expect.Equal(t, merged, false)
		d.do(arrivals.EditPersonal{Arrival: second, Edit: func(p *core.Personal) { p.Family = "Eze" }})
		d.press("Merge with these details")
	}
	d.until("the records are merged", func() bool { return merged })
}
