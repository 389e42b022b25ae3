package booking

import (
	"cmp"
	"fmt"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// dayField returns a bounded date field, preset to suggested if that is not zero.
func (s *screen) dayField(label, hint string, least, most, suggested core.Date) (*xwidget.DateField, *xwidget.Field) {
	d := xwidget.NewDateField(nil)
	d.Now = s.desk.Now
	if !least.IsZero() {
		d.Min = least.Time()
	}
	d.Max = most.Time()
	if !suggested.IsZero() {
		d.SetValue(suggested.Time())
	}
	return d, xwidget.NewField(label, hint, d).WithKey("on")
}

// dayIn returns a field's date, or zero after setting an error on the field.
func dayIn(d *xwidget.DateField, f *xwidget.Field) core.Date {
	t, err := d.Value()
	if err == nil && t.IsZero() {
		err = xwidget.ErrNoDay
	}
	if !f.Check(err) {
		return 0
	}
	return ui.DateOf(t)
}

// maxCorrectionDays is how many days back a date can be corrected.
const maxCorrectionDays = 731

// arrived asks for the day of arrival, preset to the probable one.
func (s *screen) arrived() {
	last := s.today()
	question, hint := "When did they arrive?", "Enter the date of their first night. If they arrived after midnight, enter the day before."
	days := bookings.StayDaysOf(&s.b.Fold)
	if days.MovesIn > days.Paid.From && !days.Undecided {
		question, hint = "First night to count", "Rent counts from "+days.Paid.From.Long()+". A later date lowers the rent."
	}
	d, on := s.dayField(question, hint, last-maxCorrectionDays, last,
		min(max(s.b.Dates.From, days.Paid.From), guests.NightOf(s.now())))
	ui.ActForm{
		Title: "Record that " + s.guest() + " arrived", Verb: "Record arrival", Cancel: "Not yet",
		Toast:   "You have recorded that " + s.guest() + " arrived.",
		Content: []fyne.CanvasObject{paragraph("Their stay will be counted from the date you enter. You can correct the date later."), on},
		Command: func() command.Command {
			return bookings.MarkArrived{Booking: s.b.Booking, On: dayIn(d, on)}
		},
	}.Show(s.desk)
}

// left asks for the day of leaving, and for a reason if it is early.
func (s *screen) left() {
	due := s.b.Dates.To
	var suggested core.Date // an early departure may have been on any day
	if due <= s.today() {
		suggested = due
	}
	choose, why := reasonField("Why did they leave early?", whoSeesReason, leaveReasons)
	s.explainSafety(choose, why, func() core.Side { return core.SideHost })
	d, on := s.dayField("When did they leave?", "Enter the date they left. The night before this date counts as their last night.", s.b.ArrivedOn, s.today(), suggested)
	mayBeEarly := func(day core.Date) bool { return cmp.Or(day, s.today()) < due }
	why.Hidden = !mayBeEarly(suggested)
	content := xwidget.VBox(look.Space16, on, why)
	d.OnDate = func(t time.Time) {
		why.Hidden = !mayBeEarly(ui.DateOf(t))
		content.Refresh()
	}
	content.Add(paragraph(s.withDeposit("This ends the booking, and any nights that are left become available again. " +
		"You can undo this while they are still available.")))
	ui.ActForm{
		Title: "Record that " + s.guest() + " left", Verb: "Record departure", Cancel: "Not yet",
		Toast:   "You have recorded that " + s.guest() + " left.",
		Content: []fyne.CanvasObject{content},
		Command: func() command.Command {
			c := bookings.MarkLeft{Booking: s.b.Booking, On: dayIn(d, on)}
			if !c.On.IsZero() && c.On < s.b.Dates.To {
				c.Reason = reasonIn(choose, why)
			}
			return c
		},
		Done: func(command.Receipt) {
			if choose.Value() != core.ReasonFoundOwnHome.String() {
				s.askWhereNext(due)
			}
		},
	}.Show(s.desk)
}

func (s *screen) noShow() {
	s.desk.Ask(ui.Question{
		Title: "Record that " + s.guest() + " did not arrive?", Body: s.withDeposit(fmt.Sprintf("The booking will end and no nights will be counted. "+
			"“%s” will be available again. If the guest is only delayed, propose new dates instead.", s.b.RoomTitle)),
		Verb: "Record no-show", Keep: "Go back", Destructive: true,
	}, func() {
		s.desk.Act(bookings.MarkNoShow{Booking: s.b.Booking}, "You have recorded that "+s.guest()+" did not arrive.", nil)
	})
}
