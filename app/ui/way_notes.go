package ui

import (
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

func putOffForm(desk Desk, c diary.PutOff) ActForm {
	today := core.DateOf(desk.Now())
	day := xwidget.NewDateField(nil)
	day.Now, day.Min = desk.Now, DayOf(today)
	day.SetValue(DayOf(today + 1))
	field := xwidget.NewField("New date", "", day)
	return ActForm{
		Title: "Change the date of this reminder", Verb: "Save date", Toast: "The reminder has a new date.",
		Body:   "The reminder will appear on Home from this date.",
		Fields: []*xwidget.Field{field},
		Command: func() command.Command {
			due, err := day.Value()
			if err == nil && due.IsZero() {
				err = xwidget.ErrNoDay
			}
			if !field.Check(err) {
				return nil
			}
			c.Due = DateOf(due)
			return c
		},
	}
}

func handOverForm(c diary.HandOver) ActForm {
	var options []xwidget.Option
	for _, r := range c.Choices {
		options = append(options, xwidget.Option{Value: r.Person.String(), Label: r.Name})
	}
	owner := xwidget.NewSelect("Select a colleague", options, nil)
	field := xwidget.NewField("Who should be reminded?", "", owner)
	return ActForm{
		Title: "Hand over this reminder", Verb: "Hand over reminder", Toast: "The reminder has been handed over.",
		Body:   "Your colleague will get the reminder once their computer receives this change. If it is urgent, phone them too.",
		Fields: []*xwidget.Field{field},
		Command: func() command.Command {
			if owner.Value() == "" {
				field.SetError("Select a colleague")
				return nil
			}
			return diary.HandOver{Note: c.Note, Owner: c.Choices[owner.Selected].Person}
		},
	}
}
