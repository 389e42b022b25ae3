package forms

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

// askStillThere only saves a reminder, because the host hears of a departure and the lead may not know its date.
func (f *callForm) askStillThere() {
	if !f.call.StillThere {
		return
	}
	j, stay := f.call.Journey, f.call.Stay
	q := askInCall(f, "Are they still living "+f.where()+"?", "", yesOrNo...)
	q.group.OnChanged = func(xwidget.Option) {
		if f.reword != nil {
			f.reword(q.value() == core.WishNo)
		}
	}
	q.reveal(core.WishNo, xwidget.NewText(xwidget.Muted, "Saving adds a reminder to record when they left."))
	f.record(func() command.Command {
		if f.hasLeft = q.value() == core.WishNo && !f.stillComing; !f.hasLeft {
			return nil
		}
		return diary.HasLeft(j.Arrival, stay.Booking, f.where(), j.Today)
	}, q.Field)
}

func (f *callForm) offerDeparture() {
	stay := f.call.Stay
	hasArrived := !stay.ArrivedOn.IsZero() || f.movedIn
	way, isOffered := diary.Stay{Booking: stay.Booking, UnderWay: hasArrived, Shared: stay.Shared, Stopped: stay.Stopped}.LeftWay()
	if f.hasLeft && isOffered {
		ui.WayButton(f.desk, way).OnTapped()
	}
}
