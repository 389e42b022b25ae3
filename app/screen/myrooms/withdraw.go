package myrooms

import (
	"cmp"
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// stopIfAsked follows "Stop offering room" on the listing's page.
func (s *roomPage) stopIfAsked() {
	if s.route.Get("do") == "stop" {
		s.route = ui.ToID(ui.PageMyRooms, s.d.ID)
		s.desk.Replace(s.route) // so that Back does not ask again
		s.withdraw(core.RoomRetired)
	}
}

// withdraw pauses or retires the listing, after asking about everyone who counts on the room.
func (s *roomPage) withdraw(to core.RoomState) {
	busy, today := s.d.Busy, core.DateOf(s.desk.Now())
	read := func(ctx context.Context) (guests []*guestQuestion, _ error) {
		for _, nights := range busy {
			asked := slices.ContainsFunc(guests, func(q *guestQuestion) bool { return q.Booking == nights.Booking })
			if asked || nights.Booking.IsZero() || !nights.State.Open() || nights.To <= today {
				continue
			}
			b, err := s.data.BookingDetail(ctx, nights.Booking)
			if err != nil {
				return nil, err
			}
			guests = append(guests, &guestQuestion{BookingDetail: b, today: today})
		}
		return guests, nil
	}
	ui.LoadOrFail(s.desk, new(ui.Latest), read, func(guests []*guestQuestion) {
		switch {
		case len(guests) > 0:
			s.askAboutGuests(to, guests)
		case to == core.RoomPaused:
			s.move(to, s.paused())
		default:
			s.desk.Ask(ui.Question{
				Title: "Stop offering “" + s.name() + "”?", Body: "The room will no longer appear in searches. " +
					"Settle will keep its history and income records, and you can offer it again later.",
				Verb: "Stop offering room", Keep: "Keep offering it", Destructive: true,
			}, func() { s.move(to, s.retired()) })
		}
	})
}

func (s *roomPage) retired() string { return "“" + s.name() + "” is no longer offered." }

func (s *roomPage) paused() string {
	return "The listing for “" + s.name() + "” is paused. Nobody can request the room."
}

// askAboutGuests saves the answers with the change of status.
func (s *roomPage) askAboutGuests(to core.RoomState, guests []*guestQuestion) {
	form := ui.ActForm{
		Title: "Stop offering “" + s.name() + "”?", Verb: "Stop offering room", Cancel: "Go back", Destructive: true,
		Body: "Nobody else will be able to request the room. Any guest that you keep can finish their stay.",
	}
	if to == core.RoomPaused {
		form.Title, form.Verb, form.Body = "Pause “"+s.name()+"”?", "Pause listing", "Nobody else will be able to request the room."
	}
	host := cmp.Or(s.d.HostName, "the host")
	if s.d.HostPerson() == s.desk.Me().Person {
		host = "you"
	}
	for _, q := range guests {
		form.Content = append(form.Content, q.build(s.desk, host))
		if to == core.RoomPaused {
			q.answer.SetValue(keepsGuest)
		}
	}
	form.Command = func() command.Command {
		var all command.Batch
		for _, q := range guests {
			all.Commands = append(all.Commands, q.commands()...)
		}
		if s.d.State != to {
			all.Commands = append(all.Commands, rooms.SetListingState{Room: s.d.ID, To: to})
		}
		return all
	}
	form.Done = func(command.Receipt) {
		if to == core.RoomRetired { // neither message has an Undo, which would not bring the bookings back
			s.desk.Toast(s.retired(), nil)
		} else {
			s.desk.Toast(s.paused(), nil)
		}
		s.rehouse(guests)
	}
	form.Show(s.desk)
}

// rehouse takes a lead to the search for the first of their guests who has lost the room. Home has the others.
func (s *roomPage) rehouse(guests []*guestQuestion) {
	for _, q := range guests {
		if q.answer.Value() != keepsGuest && standing.MayRehouse(&q.BookingDetail, s.desk.Me()) {
			stay := listing.Stay{Arrival: q.Arrival, Dates: q.lost, Near: cmp.Or(q.Fold.Facts.Site, q.Outcode), Instead: q.Booking}
			s.desk.Go(stay.On(ui.To(ui.PageFind)))
			return
		}
	}
}

const keepsGuest, shortensStay, endsBooking = "keep", "shorten", "end"

// guestQuestion asks whether a host who is withdrawing can keep one booking or request.
type guestQuestion struct {
	bookings.BookingDetail
	today core.Date
	lost  core.Range // the nights that a no takes away

	answer          *xwidget.RadioGroup
	day             *xwidget.DateField
	question, leave *xwidget.Field
}

func (q *guestQuestion) options() []xwidget.Option {
	yes, shorter := xwidget.Option{Value: keepsGuest, Label: "Yes"}, xwidget.Option{Value: shortensStay, Label: "No, they need to leave earlier"}
	switch {
	case q.State == core.StateRequested:
		return []xwidget.Option{yes, {Value: endsBooking, Label: "No, decline the request"}}
	case q.State == core.StateArrived:
		return []xwidget.Option{yes, shorter}
	case q.Fold.ArrivalOverdue(q.today):
		return []xwidget.Option{yes, shorter, {Value: endsBooking, Label: "No, and they never moved in"}}
	}
	return []xwidget.Option{yes, {Value: endsBooking, Label: "No, cancel the booking"}}
}

func (q *guestQuestion) build(desk ui.Desk, host string) fyne.CanvasObject {
	box := xwidget.VBox(look.Space8)
	q.answer = xwidget.NewRadioGroup(q.options(), func(o xwidget.Option) {
		q.leave.Hidden = o.Value != shortensStay
		box.Refresh()
	})
	q.question = xwidget.NewField("Can "+host+" still have "+standing.GuestName(q.BookingRow)+"?", standing.Word(q.State)+": "+q.WholeStay().String(), q.answer)
	q.day = xwidget.NewDateField(nil)
	q.day.Now, q.day.Min, q.day.Max = desk.Now, q.today.Time(), (q.Dates.To - 1).Time()
	q.leave = xwidget.NewField("New leaving date", "", q.day)
	if q.Side != core.SideGuest {
		q.leave.Hint = "Their lead will be asked to agree."
	}
	q.leave.Hide()
	box.Objects = []fyne.CanvasObject{q.question, q.leave}
	return box
}

// commands sets an error on a field that has no answer.
func (q *guestQuestion) commands() []command.Command {
	q.lost = core.Range{From: max(q.Dates.From, q.today), To: q.Dates.To}
	const why = core.ReasonDatesNoLongerFree
	switch answer := q.answer.Value(); {
	case answer == "":
		q.question.SetError("Select an answer.")
		return nil
	case answer == keepsGuest:
		return nil
	case answer == shortensStay:
		if q.lost.From = ui.DateIn(q.day); q.lost.From.IsZero() {
			q.leave.SetError("Enter a date from today, and before " + q.Dates.To.Long() + ".")
		}
		shorter := core.Range{To: q.lost.From}
		return []command.Command{bookings.CorrectBooking{Booking: q.Booking, Dates: shorter, Agreed: q.Side == core.SideGuest}}
	case q.State == core.StateRequested:
		return []command.Command{bookings.DeclineBooking{Booking: q.Booking, Reason: why}}
	}
	return []command.Command{bookings.CancelBooking{Booking: q.Booking, Side: core.SideHost, Reason: why}}
}
