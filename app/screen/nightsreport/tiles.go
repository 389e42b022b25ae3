package nightsreport

import (
	"cmp"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

// tiles show the four totals.
type tiles struct {
	slept, planned, rent, saving *xwidget.StatTile
	root                         fyne.CanvasObject
}

func newTiles(s *screen) *tiles {
	slept := func() {
		s.open("Nights provided", s.f, func(st *nights.Stay) { st.Planned = core.Range{} })
	}
	planned := func() {
		s.open("Nights planned", s.f, func(st *nights.Stay) { st.Paid = core.Range{} })
	}
	t := &tiles{
		slept:   xwidget.NewStatTile(look.Info, "Nights provided", "–", "", slept),
		planned: xwidget.NewStatTile(look.Purple, "Nights planned", "–", "agreed for future dates", planned),
		rent:    xwidget.NewStatTile(look.Neutral, "Rent agreed", "–", "for guests’ stays so far", slept),
		saving:  xwidget.NewStatTile(look.Success, "Saved", "–", "compared with average rent", slept),
	}
	t.root = xwidget.Columns(4, 200, look.PageGap, t.slept, t.planned, t.rent, t.saving)
	return t
}

func (t *tiles) set(whole nights.Row, unrecorded int) {
	t.slept.Set(look.Info, plural.Number(whole.Nights), cmp.Or(report.NotRecordedYet(unrecorded), "for "+people(whole.People)))
	t.planned.Set(look.Purple, plural.Number(whole.Planned), "agreed for future dates")
	t.rent.Set(look.Neutral, whole.Rent.String(), "for guests’ stays so far")
	if whole.SavingUnknown() {
		t.saving.Set(look.Neutral, report.NotKnown, "no average rent to compare")
		return
	}
	t.saving.Set(look.Success, report.Estimate(int64(whole.Saving)).String(), "estimated from average rent")
}

func saved(amount core.Pence, unknown bool) string {
	if unknown {
		return report.NotKnown
	}
	return amount.String()
}
