package arrival

import (
	"cmp"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// dates asks for the landing or, for someone who is already in the UK, for when they start.
func (f *form) dates(day, clock *xwidget.Field) fyne.CanvasObject {
	start, night := f.startInUK()
	if f.s.journey.InUK {
		f.named["start"], f.named["date"] = start, start
	}
	shown := xwidget.Stack()
	abroad, here := pair(day, clock), pair(start, night)
	show := func(inUK bool) {
		f.plans.inUK = inUK
		shown.Objects, f.refusable["at"] = []fyne.CanvasObject{abroad}, day
		toggle := fyne.CanvasObject.Show
		if inUK {
			shown.Objects, f.refusable["at"] = []fyne.CanvasObject{here}, start
			toggle = fyne.CanvasObject.Hide
		}
		for _, part := range f.onlyAbroad {
			toggle(part)
		}
		shown.Refresh()
	}
	box := xwidget.NewCheckBox(arrivals.InUKLabel, show)
	box.SetChecked(parts.RefillValue(&f.inputs, f.s.journey.InUK, func() bool { return box.Checked }))
	show(box.Checked)
	return xwidget.VBox(look.Space8, box, shown)
}

func (f *form) startInUK() (start, night *xwidget.Field) {
	firstDay, firstNight := f.s.journey.Days[core.DayStart], core.Date(0)
	if stored := f.facts.At.Date(); f.s.journey.InUK && (stored < firstDay || firstDay.IsZero()) {
		firstNight = stored
	}
	hint := "Only if they need a bed before they start work"
	if f.id.IsZero() {
		hint = "Leave this blank if they do not need a bed"
	}
	startInput, nightInput := f.date(firstDay), f.date(firstNight)
	f.readers = append(f.readers, func() {
		if !f.plans.inUK {
			return
		}
		f.plans.start, f.plans.taxiBooked = ui.DateIn(startInput), false
		f.facts.At = arrivals.InUKLanding(f.plans.start, ui.DateIn(nightInput))
		if f.plans.start == firstDay && ui.DateIn(nightInput) == firstNight && f.s.journey.InUK {
			f.facts.At = f.was.Facts.At
		}
		arrivals.DropFlight(&f.facts, &f.personal)
		if f.id.IsZero() && nightInput.Text() == "" && f.facts.Nights == f.was.Facts.Nights {
			f.facts.Nights = 0
		}
	})
	start = f.require(xwidget.NewField("First working day", "For example 7 12 2026", startInput),
		"Enter their first working day, for example 7 12 2026", func() bool {
			return !f.plans.inUK || !f.plans.start.IsZero() || startInput.Text() == "" && nightInput.Text() != ""
		})
	return start, f.require(xwidget.NewField("First night", hint, nightInput),
		"Enter a first night on their first working day or up to 90 days before, or leave it blank", func() bool {
			return !f.plans.inUK || nightInput.Text() == "" || ui.DateIn(nightInput) == f.facts.At.Date()
		})
}

// withResidence adds the answer about living in the UK to a change.
func (f *form) withResidence(change command.Command) command.Command {
	all := []command.Command{change}
	switch {
	case f.s.detail.Closed, !f.plans.inUK && !f.s.journey.InUK:
		return change
	case f.plans.inUK && f.s.journey.InUK && f.plans.start == f.s.journey.Days[core.DayStart]:
		return change
	case f.plans.inUK:
		return command.Batch{Commands: append(all, arrivals.MarkInUK(f.id, f.plans.start)...)}
	}
	return command.Batch{Commands: append(all, arrivals.TickStep{Arrival: f.id, Step: core.StepInUK})}
}

// unlessExpired refuses a new date that would erase the details that are being saved.
func (f *form) unlessExpired(save command.Command) command.Command {
	facts := f.facts
	if !f.id.IsZero() && facts.At == f.was.Facts.At || facts.Wanted().To >= core.DateOf(f.s.desk.Now()) {
		return save
	}
	facts.Org = cmp.Or(facts.Org, f.s.desk.Me().Org)
	return command.Batch{Commands: []command.Command{arrivals.RefuseExpired(facts), save}}
}
