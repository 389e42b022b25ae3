package arrival

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// firstPlans is what a complete pack needs besides a bed. Once an arrival exists, these are changed on their page.
type firstPlans struct {
	start      core.Date
	taxiBooked bool
	ownHome    bool
	inUK       bool
}

func (f *form) taxiBooked() *xwidget.Field {
	taxi := xwidget.NewCheckGroup([]xwidget.Option{{Value: "taxi", Label: "This taxi has been booked"}}, false, nil)
	f.inputs.Ticks(taxi)
	f.readers = append(f.readers, func() { f.plans.taxiBooked = len(taxi.Values()) > 0 })
	return f.require(xwidget.NewField("Airport pickup", "Leave this blank to find a volunteer later", taxi),
		"Enter the taxi firm and its phone number",
		func() bool { return !f.plans.taxiBooked || f.personal.Taxi != "" && f.personal.TaxiPhone != "" })
}

func (f *form) date(value core.Date) *xwidget.DateField {
	input := xwidget.NewDateField(nil)
	input.Now = f.s.desk.Now
	if !value.IsZero() {
		input.SetValue(value.Time())
	}
	f.inputs.Text(&input.TextField)
	return input
}

func (f *form) firstDay() *xwidget.Field {
	was := f.s.journey.Days[core.DayStart]
	start := f.date(was)
	f.readers = append(f.readers, func() { f.plans.start = ui.DateIn(start) })
	return f.require(xwidget.NewField("First working day", "Leave this blank if you do not know it", start),
		"Enter a first working day on or after the landing date", func() bool {
			_, err := start.Value()
			isKept := !f.id.IsZero() && f.plans.start == was // a delayed flight is saved before the new day is known
			return f.plans.inUK || err == nil && (isKept || f.plans.start.IsZero() || f.plans.start >= f.facts.At.Date())
		})
}

// withFirstDay adds a new first working day to a change.
func (f *form) withFirstDay(change command.Command) command.Command {
	j := &f.s.journey
	if f.plans.inUK || f.plans.start == j.Days[core.DayStart] {
		return change
	}
	state := core.StepPlanned
	if f.plans.start.IsZero() {
		state = core.StepOpen
	}
	return command.Batch{Commands: []command.Command{change, j.Tick(core.DayStart, state, f.plans.start)}}
}

// addAnother starts a new form with what a cohort shares. All of that is in view, so that nothing is copied unseen.
func (f *form) addAnother(core.ID) {
	s := f.s
	shared := guests.ArrivalRow{Group: f.facts.Group, Site: f.facts.Site}
	s.journey.Days = nil
	if !f.plans.inUK {
		shared.At, shared.Airport = core.LandingOn(f.facts.At.Date()), f.facts.Airport
		s.journey.Days = map[string]core.Date{core.DayStart: f.plans.start}
	}
	s.edit(arrivals.ArrivalDetail{ArrivalRow: shared})
	s.form.flightFold.SetOpen(shared.Airport != "" || !f.plans.start.IsZero())
}

func (p firstPlans) save(desk ui.Desk, id core.ID) {
	var all []command.Command
	if p.inUK {
		all = arrivals.MarkInUK(id, p.start)
	} else if !p.start.IsZero() {
		all = append(all, arrivals.TickStep{Arrival: id, Step: core.DayStart, State: core.StepPlanned, On: p.start})
	}
	if p.taxiBooked {
		all = append(all, arrivals.Arrange{Arrival: id, Gap: core.GapPickup})
	}
	if p.ownHome {
		all = append(all, arrivals.RecordOwnHome{Arrival: id})
	}
	if len(all) > 0 {
		desk.Act(command.Batch{Commands: all}, "", nil)
	}
}
