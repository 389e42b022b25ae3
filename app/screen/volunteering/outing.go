package volunteering

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// isOuting reports whether the group is several people on one outing.
func (g group) isOuting() bool { return len(g) > 1 && waiting.IsOuting(g[0].Kind) }

// outingFacts folds each person's details, so that the buttons stay in view.
func (s *screen) outingFacts(g group, people []fyne.CanvasObject) []fyne.CanvasObject {
	facts := []parts.Fact{{Label: "Who", Value: g.names()}}
	for _, p := range g {
		if !slices.ContainsFunc(facts, func(f parts.Fact) bool { return f.Value == p.Note }) {
			facts = append(facts, parts.Fact{Label: "Lead’s note", Value: p.Note})
		}
	}
	people = slices.DeleteFunc(people, func(part fyne.CanvasObject) bool { return part == nil }) // a list with no facts
	details := s.folds.New(g[0].Pairing.String(), "Details of each person", func() fyne.CanvasObject { return xwidget.VBox(look.Space8, people...) })
	return []fyne.CanvasObject{parts.List(facts...), details}
}

// attendance asks who came, and starts with everyone ticked.
func (g group) attendance() (*xwidget.Field, func(pairing core.ID) bool) {
	var people []xwidget.Option
	var everyone []string
	for _, p := range g {
		people, everyone = append(people, xwidget.Option{Value: p.Pairing.String(), Label: p.Guest}), append(everyone, p.Pairing.String())
	}
	ticks := xwidget.NewCheckGroup(people, true, nil)
	ticks.SetValues(everyone...)
	came := func(pairing core.ID) bool { return slices.Contains(ticks.Values(), pairing.String()) }
	return xwidget.NewField("If it took place, who came?", "Untick anyone who did not come", ticks), came
}

// changeTime asks the volunteer again about everyone.
func (s *screen) changeTime(g group) {
	day, clock := xwidget.NewDateField(nil), xwidget.NewClockField()
	day.Ahead, day.Now = true, s.desk.Now
	day.SetValue(g[0].At.Date().Time())
	dayField, clockField := xwidget.NewField("New date", "", day), xwidget.NewField("New time", "Enter the UK time, for example 14:30", clock)
	ui.ActForm{
		Title: "Change the date or time", Verb: "Send request", Toast: "The volunteer has been asked about the new time.",
		Body:   g.title() + ". This cancels the old time, and asks " + g[0].Volunteer + " about the new one.",
		Fields: []*xwidget.Field{dayField, clockField},
		Command: func() command.Command {
			on, dayErr := day.Value()
			hour, minute, clockErr := clock.Value()
			if !dayField.Check(dayErr) || !clockField.Check(clockErr) {
				return nil
			}
			at := core.InstantOf(time.Date(on.Year(), on.Month(), on.Day(), hour, minute, 0, 0, core.London))
			var all command.Batch
			for _, p := range g {
				all.Commands = append(all.Commands, volunteers.AskVolunteer{Arrival: p.Arrival, Instead: p.Pairing, At: at})
			}
			return all
		},
		Done: func(r command.Receipt) {
			s.desk.Go(ui.ToID(ui.PageWelcome, r.Began[len(r.Began)-1]).Set("view", viewAsked))
		},
	}.Show(s.desk)
}
