package room

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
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
	fromField := xwidget.NewField("First night without guests", "", from).WithKey("dates")
	toField := xwidget.NewField("Available again from", "", to)

	options := []xwidget.Option{
		{Value: forSomeNights, Label: "For some nights"},
		{Value: untilFurtherNotice, Label: "Until they say otherwise", Note: "this pauses the listing"},
	}
	past := []core.Range{{To: core.DateOf(s.desk.Now())}}
	withheld := core.SubtractRanges(rooms.WithheldNights(&s.d.Room), past)
	if len(withheld) > 0 {
		options = append(options, xwidget.Option{Value: noLonger, Label: "They are available again", Note: "this unblocks " + rooms.NightsWords(withheld)})
	}
	box := xwidget.VBox(look.Space16)
	howLong := xwidget.NewRadioGroup(options, func(o xwidget.Option) {
		fromField.Hidden, toField.Hidden = o.Value != forSomeNights, o.Value != forSomeNights
		box.Refresh()
	})
	howLong.SetValue(forSomeNights)

	ui.ActForm{
		Title: "The host is not available", Verb: "Save", Cancel: "Cancel", Box: box,
		Body:    s.effectOfWithholding(),
		Toast:   "The room’s availability has been saved.",
		Content: []fyne.CanvasObject{xwidget.NewField("For how long?", "", howLong), fromField, toField},
		Command: func() command.Command {
			switch howLong.Value() {
			case untilFurtherNotice:
				return rooms.SetListingState{Room: s.d.ID, To: core.RoomPaused}
			case noLonger:
				return rooms.OpenDates{Room: s.d.ID, Ranges: withheld}
			}
			return rooms.BlockDates{Room: s.d.ID, Ranges: []core.Range{{From: ui.DateIn(from), To: ui.DateIn(to)}}}
		},
	}.Show(s.desk)
}

func (s *screen) effectOfWithholding() string {
	effect := "Bookings that they have already accepted will not change. The host will see this in Settle, and can undo it."
	now := core.InstantOf(s.desk.Now())
	isUnanswered := func(b *core.Booking) bool { return b.StateAt(now) == core.StateRequested && !b.Answered() }
	if slices.ContainsFunc(s.d.Bookings, isUnanswered) {
		effect += " They have not answered a request yet. Ask them about it, and record their answer in Requests."
	}
	return effect
}

func (s *screen) resumeForHost() {
	s.desk.Act(rooms.SetListingState{Room: s.d.ID, To: core.RoomLive}, "The listing is live again.", nil)
}
