package room

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

const forSomeNights, untilFurtherNotice = "nights", "pause"

// withhold lets a lead record that a host who uses Settle has asked for no guests.
func (s *screen) withhold() {
	from, to := xwidget.NewDateField(nil), xwidget.NewDateField(nil)
	from.Now, to.Now = s.desk.Now, s.desk.Now
	fromField := xwidget.NewField("First night without guests", "", from).WithKey("dates")
	toField := xwidget.NewField("Available again from", "", to)

	box := xwidget.VBox(look.Space16)
	howLong := xwidget.NewRadioGroup([]xwidget.Option{
		{Value: forSomeNights, Label: "For some nights"},
		{Value: untilFurtherNotice, Label: "Until they say otherwise", Note: "this pauses the listing"},
	}, func(o xwidget.Option) {
		fromField.Hidden, toField.Hidden = o.Value != forSomeNights, o.Value != forSomeNights
		box.Refresh()
	})
	howLong.SetValue(forSomeNights)

	ui.ActForm{
		Title: "The host is not available", Verb: "Save", Cancel: "Cancel", Box: box,
		Body:    "Bookings that they have already accepted will not change. The host will see this in Settle, and can undo it.",
		Toast:   "This has been saved, and the host will see it in Settle.",
		Content: []fyne.CanvasObject{xwidget.NewField("For how long?", "", howLong), fromField, toField},
		Command: func() command.Command {
			if howLong.Value() == untilFurtherNotice {
				return bookings.MoveRoom{Room: s.d.ID, To: core.RoomPaused}
			}
			return rooms.BlockDates{Room: s.d.ID, Ranges: []core.Range{{From: ui.DateIn(from), To: ui.DateIn(to)}}}
		},
	}.Show(s.desk)
}
