package booking

import (
	"fmt"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// dayField returns a bounded date field, preset to suggested if that is not zero.
func (s *screen) dayField(label, hint string, least, most, suggested marketplace.Date) (*xwidget.DateField, *xwidget.Field) {
	d := xwidget.NewDateField(nil)
	d.Now = s.desk.Now
	if !least.IsZero() {
		d.Min = least.Time()
	}
	d.Max = most.Time()
	d.SetValue(suggested.Time())
	return d, xwidget.NewField(label, hint, d)
}

// dayIn returns a field's date, or sets an error on the field.
func dayIn(d *xwidget.DateField, f *xwidget.Field) (marketplace.Date, bool) {
	t, err := d.Value()
	if err == nil && t.IsZero() {
		err = xwidget.ErrNoDay
	}
	if !f.Check(err) {
		return 0, false
	}
	return ui.DateOf(t), true
}

// maxCorrectionDays is how many days back a date can be corrected.
const maxCorrectionDays = 731

// arrived asks for the day of arrival, preset to the booked one.
func (s *screen) arrived() {
	last := s.today()
	d, on := s.dayField("When did they arrive?", "Enter the date of their first night. If they arrived after midnight, enter "+
		"the day before.", last-maxCorrectionDays, last,
		min(s.b.Dates.From, marketplace.NightOf(s.now())))
	s.ask(question{
		title: "Record that " + s.guest() + " arrived", verb: "Record arrival", kind: xwidget.Primary, keep: "Not yet",
		toast:  "You have recorded that " + s.guest() + " arrived.",
		body:   []fyne.CanvasObject{paragraph("Their stay will be counted from the date you enter. You can correct the date later."), on},
		fields: []field{{"on", on}},
		command: func() (marketplace.Command, bool) {
			day, ok := dayIn(d, on)
			return marketplace.MarkArrived{Booking: s.b.Booking, On: day}, ok
		},
	})
}

// left asks for the day of leaving, and for a reason if it is early.
func (s *screen) left() {
	suggested := min(s.today(), s.b.Dates.To)
	choose, why := reasonField("Why did they leave early?", whoSeesReason, leaveReasons)
	s.explainSafety(choose, why, func() marketplace.Side { return marketplace.SideHost })
	d, on := s.dayField("When did they leave?", "Enter the date they left. The night before this date counts as their last night.", s.b.ArrivedOn, s.today(), suggested)
	early := func(t time.Time) bool { day := ui.DateOf(t); return !day.IsZero() && day < s.b.Dates.To }
	why.Hidden = !early(suggested.Time())
	content := xwidget.VBox(look.Space16, on, why)
	d.OnDate = func(t time.Time) {
		why.Hidden = !early(t)
		content.Refresh()
	}
	content.Add(paragraph("This ends the booking, and any nights that are left become available again. You can undo this while they are still available."))
	s.ask(question{
		title: "Record that " + s.guest() + " left", verb: "Record departure", kind: xwidget.Primary, keep: "Not yet",
		toast: "You have recorded that " + s.guest() + " left.",
		body:  []fyne.CanvasObject{content}, fields: []field{{"on", on}, {"reason", why}},
		command: func() (marketplace.Command, bool) {
			day, ok := dayIn(d, on)
			c := marketplace.MarkLeft{Booking: s.b.Booking, On: day}
			if ok && day < s.b.Dates.To {
				c.Reason, ok = reasonIn(choose, why)
			}
			return c, ok
		},
	})
}

func (s *screen) noShow() {
	s.desk.Ask(ui.Question{
		Title: "Record that " + s.guest() + " did not arrive?", Body: fmt.Sprintf("The booking will end and no nights will be counted. "+
			"“%s” will be available again. If the guest is only delayed, propose new dates instead.", s.b.RoomTitle),
		Verb: "Record no-show", Keep: "Go back", Destructive: true,
	}, func() {
		s.desk.Act(marketplace.MarkNoShow{Booking: s.b.Booking}, "You have recorded that "+s.guest()+" did not arrive.", nil)
	})
}
