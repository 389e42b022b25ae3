package arrival

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/taxiform"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// plan shows the arrival's gaps with their ways, then its steps, then arrangements made outside Settle.
func (s *screen) plan(d marketplace.ArrivalDetail) (cards []fyne.CanvasObject) {
	var missing, arranged []fyne.CanvasObject
	for _, t := range d.Tasks {
		buttons := ui.WayButtons(s.desk, t.Ways()) // all of them, so that a lesser way is not shown as the best
		if i := slices.IndexFunc(t.Ways(), s.repeatsMainButton); i >= 0 {
			buttons = slices.Delete(buttons, i, i+1)
		}
		missing = append(missing, xwidget.VBox(look.Space8,
			xwidget.VBox(2, xwidget.NewText(xwidget.Strong, t.Title), xwidget.NewText(xwidget.Muted, t.Detail), ui.TaskWhy(t)),
			xwidget.Flow(look.Space8, buttons...)))
	}
	for _, l := range s.journey.StayLacks() {
		if s.journey.MayTick && l.Want == marketplace.WantContact {
			ways := append([]marketplace.Way{l.Way}, s.journey.NoAnswerWays()...)
			missing = append(missing, xwidget.VBox(look.Space8,
				xwidget.NewText(xwidget.Strong, strings.TrimSpace(l.Title()+". "+s.journey.Tries.Words(s.journey.Today))),
				xwidget.Flow(look.Space8, ui.WayButtons(s.desk, ways)...)))
		} else if s.journey.MayTick {
			missing = append(missing, xwidget.Row(look.Space16, xwidget.Grow(xwidget.NewText(xwidget.Strong, l.Title())), ui.WayButtons(s.desk, []marketplace.Way{l.Way})[0]))
		}
	}
	if len(missing) > 0 {
		cards = append(cards, xwidget.NewTitledCard("Your tasks", xwidget.Ruled(missing...)))
	}
	cards = append(append(cards, s.stayQuestions()...), s.steps())
	for _, a := range d.Arranged {
		row := []fyne.CanvasObject{xwidget.Grow(xwidget.NewText(xwidget.Body, d.ArrangedWords(a)))}
		if d.Mine {
			back := marketplace.Way{Label: "Remove", Do: marketplace.Unarrange{Arrival: d.Arrival, Gap: a.Gap, Said: a.Said}}
			if a.Gap == marketplace.GapPickup {
				row = append(row, compact(xwidget.Secondary, "Edit taxi details", func() { s.askTaxi(d) }))
			}
			if a.Gap == marketplace.GapPickup && a.Days.From == d.At.Date() && d.Personal.TaxiWords() != "" {
				back.Do = marketplace.Batch{Commands: []marketplace.Command{back.Do, marketplace.RemoveTaxi(d.Arrival)}}
			}
			row = append(row, ui.WayButtons(s.desk, []marketplace.Way{back})...)
		}
		arranged = append(arranged, xwidget.Row(look.Space16, row...))
	}
	if len(arranged) > 0 {
		cards = append(cards, xwidget.NewTitledCard("Arranged outside Settle", xwidget.Ruled(arranged...)))
	}
	return cards
}

func (s *screen) askTaxi(d marketplace.ArrivalDetail) {
	fields, answers := taxiform.Fields(d.Personal)
	ui.ActForm{
		Title: "Taxi for " + name(d), Body: "These details are encrypted, and are shown in their arrival pack.",
		Verb: "Save", Toast: "The taxi details have been saved.",
		Fields: fields, Command: func() marketplace.Command { return taxiform.Set(d.Arrival, answers()) },
	}.Show(s.desk)
}
