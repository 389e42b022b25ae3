package forms

import (
	"context"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals/inherited"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// OpenBeforeSettle asks what was done for the guests who came before Settle.
func OpenBeforeSettle(desk ui.Desk, data inherited.Source) {
	read := func(ctx context.Context) ([]inherited.Guest, error) { return inherited.Waiting(ctx, data) }
	ui.LoadOrFail(desk, new(ui.Latest), read, func(guests []inherited.Guest) {
		if len(guests) == 0 {
			desk.Toast(inherited.NobodyWaiting, nil)
			return
		}
		(&beforeSettleForm{desk: desk, guests: guests}).show()
	})
}

type beforeSettleForm struct {
	desk   ui.Desk
	guests []inherited.Guest
	checks []inherited.Check

	steps                  *xwidget.RadioGroup
	stepsField             *xwidget.Field
	guestBoxes, checkBoxes []*xwidget.CheckBox
}

const stepsWereDone = "done"

func (f *beforeSettleForm) show() {
	f.steps = xwidget.NewRadioGroup([]xwidget.Option{
		{Value: stepsWereDone, Label: "Yes, mark them as done"},
		{Value: "not_known", Label: "I am not sure", Note: "They will stay as not recorded"},
	}, nil)
	f.stepsField = xwidget.NewField("Were the steps that were due before Settle done?",
		"If one was not done, you can mark it as “To do” on the guest’s page.", f.steps)
	content := xwidget.VBox(look.Space8, f.stepsField)
	for _, g := range f.guests {
		content.Add(f.guestRow(g))
		f.checks = append(f.checks, g.Checks...)
	}
	if len(f.checks) > 0 {
		content.Add(f.checkRows())
	}

	padded := xwidget.Inset(0, look.Space16, 0, 0, content)
	ui.ActForm{Title: "Confirm what was done before Settle", Verb: "Save answers", Content: []fyne.CanvasObject{padded}, Run: f.save}.Show(f.desk)
}

func (f *beforeSettleForm) guestRow(g inherited.Guest) fyne.CanvasObject {
	box := xwidget.NewCheckBox(g.Words(), nil)
	box.Checked = true
	f.guestBoxes = append(f.guestBoxes, box)
	if len(g.Steps) == 0 {
		return box
	}

	var titles []string
	for _, step := range g.Steps {
		titles = append(titles, step.Title)
	}
	steps := xwidget.NewDetails(g.Name+"’s steps", xwidget.NewText(xwidget.Muted, strings.Join(titles, "\n")))
	return xwidget.VBox(0, box, xwidget.Inset(0, 0, 0, look.Space40, steps))
}

// checkRows ticks nothing in advance, because a check ends a legal task.
func (f *beforeSettleForm) checkRows() fyne.CanvasObject {
	rows := xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Strong, "Right to rent"), xwidget.NewText(xwidget.Body,
		"Only tick a check if the host has confirmed it and has kept a dated copy. "+
			"Home will then ask you for any others. For a different date or an agent, view the booking."))
	if len(f.checks) > 1 {
		rows.Add(xwidget.NewCheckBox("The hosts made all these checks", func(ticked bool) {
			for _, box := range f.checkBoxes {
				box.SetChecked(ticked)
			}
		}))
	}
	for _, check := range f.checks {
		box := xwidget.NewCheckBox(check.Words, nil)
		f.checkBoxes = append(f.checkBoxes, box)
		rows.Add(box)
	}
	return rows
}

func onlyTicked[T any](all []T, boxes []*xwidget.CheckBox) (some []T) {
	for i, box := range boxes {
		if box.Checked {
			some = append(some, all[i])
		}
	}
	return some
}

func (f *beforeSettleForm) save(done func(command.Receipt), failed func(error)) {
	answer := inherited.Answer{
		Guests:   onlyTicked(f.guests, f.guestBoxes),
		WereDone: f.steps.Value() == stepsWereDone,
		Checks:   onlyTicked(f.checks, f.checkBoxes),
	}
	switch {
	case len(answer.Guests)+len(answer.Checks) == 0:
		failed(core.Errorf(core.Invalid, "Tick a guest or a check, or select “Not now”."))
		return
	case len(answer.Guests) > 0 && f.steps.Value() == "":
		f.stepsField.SetError("Select whether the steps were done")
		failed(nil)
		return
	}

	f.desk.Try(answer.Command(), "", func(r command.Receipt) {
		done(r)
		f.desk.Toast(answer.Recorded(), f.undo(answer))
	}, failed)
}

// undo is nil if it would leave part of the answer in place.
func (f *beforeSettleForm) undo(answer inherited.Answer) func() {
	if len(answer.Checks) > 0 {
		return nil
	}
	var guests []core.ID
	for _, g := range answer.Guests {
		guests = append(guests, g.Arrival)
	}
	return func() { f.desk.Act(inherited.Undo(guests), "The change has been undone.", nil) }
}
