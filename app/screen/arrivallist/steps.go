package arrivallist

import (
	"context"
	"slices"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

const markStepsLabel = "Mark steps as done"

// sharedStep is a step with the selected people who still have it to do.
type sharedStep struct {
	key, title string
	names      []string
	ticks      []arrivals.TickStep
}

// sharedSteps returns the steps that are due and only need a tick. Private and legal steps are recorded one person at a time.
func sharedSteps(ctx context.Context, data Data, people []*roster.Person) (all []sharedStep, _ error) {
	for _, p := range people {
		j, err := data.Journey(ctx, p.Arrival)
		if err != nil {
			return nil, err
		}
		add := func(title string, way command.Way) {
			tick, ok := way.Do.(arrivals.TickStep)
			if !ok || way.Open || !j.MayTick {
				return
			}
			i := slices.IndexFunc(all, func(s sharedStep) bool { return s.key == tick.Step })
			if i < 0 {
				i, all = len(all), append(all, sharedStep{key: tick.Step, title: title})
			}
			all[i].names, all[i].ticks = append(all[i].names, p.Name), append(all[i].ticks, tick)
		}
		for _, step := range j.Late(0) {
			unreached := step.IsCheckIn() && j.Tries.Count > 0 // a tick counts as contact, which would end the warning
			if !step.Private && step.Who != "host" && !unreached {
				add(step.Title, j.WayTo(step.Key))
			}
		}
		for _, l := range j.StayLacks() {
			if l.Want == arrivals.WantContact {
				add("Get in touch with them", l.Way)
			}
			if l.Want == arrivals.WantNextHome && j.Home.State == core.HomeUnplanned && j.StayEnds <= j.Today {
				add("Check that they have moved to their next home", command.Way{Do: j.Tick("next_home", core.StepDone, 0)})
			}
		}
	}
	return all, nil
}

func (s *screen) markSteps(people []*roster.Person) {
	read := func(ctx context.Context) ([]sharedStep, error) { return sharedSteps(ctx, s.data, people) }
	ui.LoadOrFail(s.desk, new(ui.Latest), read, func(steps []sharedStep) {
		if len(steps) == 0 {
			s.desk.Toast("No steps can be marked as done together. Select a name to see that person’s steps.", nil)
			return
		}
		s.askSteps(steps)
	})
}

// askSteps starts with nothing ticked, because only the lead knows what has happened.
func (s *screen) askSteps(steps []sharedStep) {
	var options []xwidget.Option
	for _, step := range steps {
		options = append(options, xwidget.Option{Value: step.key, Label: step.title, Note: plural.And(step.names)})
	}
	done, day := xwidget.NewCheckGroup(options, false, nil), xwidget.NewDateField(nil)
	day.Now = s.desk.Now
	day.SetValue(ui.DayOf(core.DateOf(s.desk.Now())))
	which, when := xwidget.NewField("What has been done?", "", done), xwidget.NewField("Date", "A catch-up counts as contact on this date.", day)
	ui.ActForm{
		Title: markStepsLabel, Body: "Only tick a step if it has been done for everyone listed under it.",
		Verb: "Mark as done", Toast: "The steps have been marked as done.", Fields: []*xwidget.Field{which, when},
		Command: func() command.Command {
			on, err := day.Value()
			when.Check(err)
			var all command.Batch
			for _, step := range steps {
				if !slices.Contains(done.Values(), step.key) {
					continue
				}
				for _, tick := range step.ticks {
					tick.On = ui.DateOf(on)
					all.Commands = append(all.Commands, tick)
				}
			}
			if len(all.Commands) == 0 {
				which.SetError("Select at least one step")
			}
			return all
		},
	}.Show(s.desk)
}
