package arrival

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// plan is what the arrival lacks, with the acts that mend it, and what is taken care of outside Settle.
func (s *screen) plan(d marketplace.ArrivalDetail) (cards []fyne.CanvasObject) {
	var missing, arranged []fyne.CanvasObject
	for _, t := range d.Tasks {
		missing = append(missing, xwidget.VBox(look.Space8,
			xwidget.VBox(2, xwidget.NewText(xwidget.Strong, t.Title), xwidget.NewText(xwidget.Muted, t.Detail)),
			xwidget.Flow(look.Space8, ui.WayButtons(s.desk, t.Ways())...)))
	}
	if len(missing) > 0 {
		cards = append(cards, xwidget.NewTitledCard("What needs you", xwidget.Ruled(missing...)))
	}
	for _, a := range d.Arranged {
		row := []fyne.CanvasObject{xwidget.Grow(xwidget.NewText(xwidget.Body, a.Label()))}
		if d.Mine {
			back := marketplace.Way{Label: "Not any more", Do: marketplace.Unarrange{Arrival: d.Arrival, Gap: a.Gap, Said: a.Said}}
			row = append(row, ui.WayButtons(s.desk, []marketplace.Way{back})...)
		}
		arranged = append(arranged, xwidget.Row(look.Space16, row...))
	}
	if len(arranged) > 0 {
		cards = append(cards, xwidget.NewTitledCard("Outside Settle", xwidget.Ruled(arranged...)))
	}
	return cards
}

// marked is a step of the journey as the plan has it.
func marked(step xwidget.JourneyStep, gap marketplace.Gap, elsewhere bool) xwidget.JourneyStep {
	switch {
	case gap.Cause != marketplace.CauseNone, gap.Kind != 0 && step.State == xwidget.StepDone:
		step.Note, step.State = gap.Label(), xwidget.StepProblem
	case gap.Kind == 0 && elsewhere:
		step.Note, step.State = "taken care of", xwidget.StepDone
	}
	return step
}
