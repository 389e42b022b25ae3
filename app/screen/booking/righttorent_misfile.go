package booking

import (
	"strconv"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
)

// misfileCheck withdraws a check that nobody made.
func (s *screen) misfileCheck() {
	b := &s.b.Fold
	var checked []xwidget.Option
	for _, c := range bookings.AdultChecks(b, s.today()) {
		if !c.On.IsZero() {
			checked = append(checked, xwidget.Option{Value: strconv.Itoa(c.Adult), Label: b.AdultName(c.Adult, s.b.Names) + ", on " + c.On.Long()})
		}
	}
	form := ui.ActForm{
		Title: "Mark a right to rent check as a mistake", Verb: "Mark as a mistake", Cancel: "Keep the check", Destructive: true,
		Body:  "Only do this if the check was never made, or has the wrong details. It will stop counting, but will stay in the booking’s history.",
		Toast: "The check has been marked as a mistake.",
	}
	adult := xwidget.NewRadioGroup(checked, nil)
	whose := xwidget.NewField("Which check was a mistake?", "", adult).WithKey("adult")
	if len(checked) > 0 { // or else there is only a check by a lead
		form.Fields = []*xwidget.Field{whose}
	}
	if len(checked) == 1 {
		adult.SetValue(checked[0].Value)
	}
	form.Command = func() command.Command {
		n, _ := strconv.Atoi(adult.Value()) // zero is refused if there is a choice
		return bookings.MisfileRightToRent{Booking: s.b.Booking, Adult: n}
	}
	form.Show(s.desk)
}
