package arrival

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/resident"
	"settle.example/settle/marketplace"
)

// firstPlans is what a complete pack needs besides a bed. Once an arrival exists, these are changed on their page.
type firstPlans struct {
	start      marketplace.Date
	taxiBooked bool
	ownHome    bool
	inUK       bool
}

func (f *form) taxiBooked() *xwidget.Field {
	taxi := xwidget.NewCheckGroup([]xwidget.Option{{Value: "taxi", Label: "This taxi has been booked"}}, false,
		func([]string) { f.touched = true })
	f.readers = append(f.readers, func() { f.plans.taxiBooked = len(taxi.Values()) > 0 })
	return f.require(xwidget.NewField("Airport pickup", "Leave this blank to find a volunteer later", taxi),
		"Enter the taxi firm and its phone number",
		func() bool { return !f.plans.taxiBooked || f.personal.Taxi != "" && f.personal.TaxiPhone != "" })
}

func (f *form) date(value marketplace.Date) *xwidget.DateField {
	input := xwidget.NewDateField(nil)
	input.Now = f.s.desk.Now
	if !value.IsZero() {
		input.SetValue(value.Time())
	}
	f.guard(&input.TextField)
	return input
}

func (f *form) firstDay() *xwidget.Field {
	start := f.date(0)
	f.readers = append(f.readers, func() { f.plans.start = ui.DateIn(start) })
	return f.require(xwidget.NewField("First working day", "Leave this blank if you do not know it", start),
		"Enter a first working day on or after the landing date", func() bool {
			_, err := start.Value()
			return f.plans.inUK || err == nil && (f.plans.start.IsZero() || f.plans.start >= f.facts.At.Date())
		})
}

// saveAndOpen opens the new arrival even if the plans fail, so that nobody adds the person twice.
func (p firstPlans) saveAndOpen(desk ui.Desk, id marketplace.ID) {
	var all []marketplace.Command
	if p.inUK {
		all = resident.Mark(id, p.start)
	} else if !p.start.IsZero() {
		all = append(all, marketplace.TickStep{Arrival: id, Step: marketplace.DayStart, State: marketplace.StepPlanned, On: p.start})
	}
	if p.taxiBooked {
		all = append(all, marketplace.Arrange{Arrival: id, Gap: marketplace.GapPickup})
	}
	if p.ownHome {
		all = append(all, marketplace.RecordOwnHome{Arrival: id})
	}
	desk.Go(ui.ToID(ui.PageArrival, id))
	if len(all) > 0 {
		desk.Act(marketplace.Batch{Commands: all}, "", nil)
	}
}
