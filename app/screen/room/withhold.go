package room

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

const (
	forSomeNights      = "nights"
	untilFurtherNotice = "pause"
	noLonger           = "open"
)

// withhold lets a lead record that a host who uses Settle has asked for no guests.
func (s *screen) withhold() {
	if s.d.CannotWithhold != "" {
		s.desk.Fail(core.Errorf(core.NotAllowed, "%s", s.d.CannotWithhold))
		return
	}
	from, to := xwidget.NewDateField(nil), xwidget.NewDateField(nil)
	from.Now, to.Now = s.desk.Now, s.desk.Now
	fromField := xwidget.NewField("First night", "", from).WithKey("dates")
	toField := xwidget.NewField("Morning after the last night", "", to)

	options := []xwidget.Option{
		{Value: forSomeNights, Label: "For some nights"},
		{Value: untilFurtherNotice, Label: "Until they say otherwise", Note: "this pauses the listing"},
	}
	if len(rooms.WithheldNights(&s.d.Room)) > 0 {
		options = append(options, xwidget.Option{Value: noLonger, Label: "No longer", Note: "this unblocks nights that a lead blocked"})
	}
	box := xwidget.VBox(look.Space16)
	howLong := xwidget.NewRadioGroup(options, func(o xwidget.Option) {
		isPause := o.Value == untilFurtherNotice
		fromField.Hidden, toField.Hidden = isPause, isPause
		box.Refresh()
	})
	howLong.SetValue(forSomeNights)

	ui.ActForm{
		Title: "The host is not available", Verb: "Save", Cancel: "Cancel", Box: box,
		Body:    s.effectOfWithholding(),
		Toast:   "This has been saved, and the host will see it in Settle.",
		Content: []fyne.CanvasObject{xwidget.NewField("For how long?", "", howLong), fromField, toField},
		Command: func() command.Command {
			nights := []core.Range{{From: ui.DateIn(from), To: ui.DateIn(to)}}
			switch howLong.Value() {
			case untilFurtherNotice:
				return bookings.MoveRoom{Room: s.d.ID, To: core.RoomPaused}
			case noLonger:
				return rooms.OpenDates{Room: s.d.ID, Ranges: nights}
			}
			return rooms.BlockDates{Room: s.d.ID, Ranges: nights}
		},
	}.Show(s.desk)
}

func (s *screen) effectOfWithholding() string {
	effect := "Bookings that they have already accepted will not change. The host will see this in Settle, and can undo it."
	now := core.InstantOf(s.desk.Now())
	isUnanswered := func(b *core.Booking) bool { return b.StateAt(now) == core.StateRequested && b.Consent.IsZero() }
	if slices.ContainsFunc(s.d.Bookings, isUnanswered) {
		effect += " They also have a request that is not answered. Ask them about it, and record their answer in Requests."
	}
	return effect
}

func (s *screen) resumeForHost() {
	s.desk.Act(bookings.MoveRoom{Room: s.d.ID, To: core.RoomLive}, "The listing is live again.", nil)
}
