package ui

import (
	"time"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/ownroom"
	"settle.example/settle/marketplace"
)

// newDatesForm shows the dates that a host will be asked for, and lets the lead change them first. agreed is zero if
// the booking's present dates are not known.
func newDatesForm(desk Desk, c marketplace.ProposeChange, agreed marketplace.Range) ActForm {
	field, read := NightsField(desk, c.Dates)
	field.Label = "New dates"
	form := ActForm{
		Title: "Suggest new dates to the host", Verb: "Send to host", Toast: doneToast(c), Fields: []*xwidget.Field{field},
		Body: "The booking will not change until the host agrees.", Example: c,
		Command: func() marketplace.Command {
			var ok bool
			if c.Dates, ok = read(); !ok {
				return nil
			}
			return c
		},
	}
	if c.OwnRoom {
		form.Title, form.Verb, form.Body, form.Toast = "Change the dates", "Save change", ownroom.Changes, "Your change has been saved."
	}
	if agreed.Valid() {
		form.Body = "The room is booked from " + agreed.String() + ". " + form.Body
	}
	if dates, ok := field.Control.(*xwidget.DateRangeField); ok && agreed.To != c.Dates.To && agreed.To > c.Dates.From {
		form.Fields = append(form.Fields, leavingChoice(dates, c.Dates.To, agreed.To))
	}
	return form
}

// leavingChoice sets the leaving date to the proposed or the agreed one, and follows a date that is typed.
func leavingChoice(dates *xwidget.DateRangeField, proposed, agreed marketplace.Date) *xwidget.Field {
	choice := xwidget.NewRadioGroup([]xwidget.Option{
		{Value: proposed.String(), Label: "Change it to " + proposed.Long()},
		{Value: agreed.String(), Label: "Keep it as " + agreed.Long()},
	}, func(o xwidget.Option) {
		if leaves, err := marketplace.ParseDate(o.Value); err == nil {
			dates.SetValue(DayOf(DateIn(dates.Arrive)), leaves.Time())
		}
	})
	choice.SetValue(proposed.String())
	dates.OnRange = func(_, to time.Time) { choice.SetValue(DateOf(to).String()) }
	return xwidget.NewField("Leaving date", "", choice)
}
