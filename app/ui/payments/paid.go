package payments

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/rentpaid"
	"settle.example/settle/marketplace"
)

// monthActions returns what can be done with one month, with the next step last. A list that has not changed cannot be
// exported again, so that saving it for the files changes nothing.
func (s *screen) monthActions() (actions []fyne.CanvasObject) {
	m, progress := s.got.month, s.got.month.Progress()
	if recorded, err := m.Copy(); err == nil {
		actions = append(actions, xwidget.NewButton(xwidget.Secondary, "Save a copy", func() { s.export(recorded, true) }))
	}
	if progress.Paid != 0 || progress.State == rentpaid.Paid {
		actions = append(actions, xwidget.NewButton(xwidget.Secondary, "Mark as not paid", s.markUnpaid))
	}
	switch {
	case progress.State == rentpaid.Paid && !progress.Twice:
		return actions
	case progress.State == rentpaid.Sent, progress.State == rentpaid.Paid:
		return append(actions, xwidget.NewButton(xwidget.Primary, "Mark as paid", s.askPaid))
	case m.MayBePaidOutside():
		actions = append(actions, xwidget.NewButton(xwidget.Secondary, "Paid outside Settle", s.askPaidOutside))
	case progress.Sent != 0, progress.Twice:
		actions = append(actions, xwidget.NewButton(xwidget.Secondary, "Mark as paid", s.askPaid))
	}
	return append(actions, xwidget.NewButton(xwidget.Primary, "Export "+m.Name(), func() { s.export(m, false) }))
}

func (s *screen) markUnpaid() {
	m := s.got.month
	s.desk.Ask(ui.Question{
		Title: "Mark " + m.Name() + " as not paid?", Verb: "Mark as not paid",
		Body: "This removes the latest payment that was recorded for this month. Hosts will no longer see that rent as paid.",
	}, func() { s.desk.Act(m.MarkPaid(0), "The payment for "+m.Name()+" has been removed.", nil) })
}

func (s *screen) askPaid() {
	m, date := s.got.month, xwidget.NewDateField(nil)
	date.Max = ui.DayOf(marketplace.DateOf(s.desk.Now()))
	date.SetValue(date.Max)
	field := xwidget.NewField("When were the hosts paid?", "Hosts will see this date.", date)
	about := "This covers the " + m.Progress().Sent.String() + " that was sent to finance on " + m.Progress().On.Long() + "."
	if m.Progress().Twice {
		about = "This month was exported on 2 computers. Check that your finance team has only paid one list."
	}
	months := m.EarlierUnpaid()
	earlier := xwidget.NewCheckBox("Also mark "+months.Names()+" as paid ("+months.Sent().String()+"), without a date", nil)
	earlier.Hidden = len(months) == 0
	s.askToMark("Mark "+m.Name()+" as paid", about, field, func() marketplace.Command {
		on := ui.DateIn(date)
		switch {
		case on.IsZero():
			field.SetError("Enter today’s date or an earlier one.")
			return nil
		case earlier.Checked:
			return m.MarkPaidWithEarlier(on)
		}
		return m.MarkPaid(on)
	}, earlier)
}

func (s *screen) askPaidOutside() {
	m, commands := s.got.month, map[string]marketplace.Command{}
	var options []xwidget.Option
	offer := func(label string, months rentpaid.Months) {
		options = append(options, xwidget.Option{Value: label, Label: label + " (" + months.NotSent().String() + ")"})
		commands[label] = m.PaidOutside(months[0].First, months[len(months)-1].First)
	}
	months := m.Months.NeverSent()
	for i, month := range slices.Backward(months) {
		if i > 0 {
			offer(month.Name()+" and all earlier months", months[:i+1])
		}
		offer(month.Name()+" only", months[i:i+1])
	}
	choice := xwidget.NewSelect("", options, nil)
	field := xwidget.NewField("Which months have been paid?", "This does not affect months that you have exported.", choice)
	const about = "Use this if hosts have already been paid without a list from Settle. Hosts will see this rent as paid."
	s.askToMark("Paid outside Settle", about, field, func() marketplace.Command {
		if choice.Value() == "" {
			field.SetError("Select the months that have been paid.")
		}
		return commands[choice.Value()]
	})
}

// askToMark shows a form with one field. command returns nil after marking that field.
func (s *screen) askToMark(title, about string, field *xwidget.Field, command func() marketplace.Command, more ...fyne.CanvasObject) {
	var dismiss func()
	save := func() bool {
		if c := command(); c != nil {
			s.desk.Try(c, "The rent has been marked as paid.", func(marketplace.Receipt) { dismiss() },
				func(err error) { field.SetError(marketplace.Sentence(err)) })
		}
		return false
	}
	form := append([]fyne.CanvasObject{xwidget.NewText(xwidget.Body, about), field}, more...)
	dismiss = s.desk.Dialog(title, xwidget.VBox(look.Space16, form...),
		ui.Verb{Text: "Cancel", Kind: xwidget.Secondary}, ui.Verb{Text: "Mark as paid", Kind: xwidget.Primary, Do: save})
}
