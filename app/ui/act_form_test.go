package ui_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// slowDesk leaves each command running until the test ends it.
type slowDesk struct {
	*uitest.Desk
	tries  int
	done   func(command.Receipt)
	failed func(error)
}

func (d *slowDesk) Try(_ command.Command, _ string, done func(command.Receipt), failed func(error)) {
	d.tries++
	d.done, d.failed = done, failed
}

func (d *slowDesk) press() { d.Dialogs[0].Verbs[1].Do() }

func anyCommand() command.Command { return command.Batch{} }

func TestActFormIgnoresASecondPress(t *testing.T) {
	for _, withRun := range []bool{false, true} {
		desk := &slowDesk{Desk: uitest.New(t)}
		form := ui.ActForm{Title: "Rent", Verb: "Save", Command: anyCommand}
		if withRun {
			form.Run = func(done func(command.Receipt), failed func(error)) { desk.Try(anyCommand(), "", done, failed) }
		}
		form.Show(desk)
		desk.press()
		desk.press()
		if desk.tries != 1 {
			t.Fatalf("2 presses ran %d commands", desk.tries)
		}
		desk.failed(core.Errorf(core.Refused, "Try again."))
		desk.press()
		desk.done(command.Receipt{})
		desk.press()
		if desk.tries != 2 || !desk.Dialogs[0].Closed {
			t.Errorf("after a refusal and a success: %d commands, closed %v", desk.tries, desk.Dialogs[0].Closed)
		}
	}
}

func TestActFormShowsARefusalAndKeepsWhatWasTyped(t *testing.T) {
	for _, c := range []struct {
		key                    string
		hidden, atField, atTop bool
	}{
		{key: "name", atField: true},
		{key: "name", hidden: true, atField: true, atTop: true},
		{key: "other", atTop: true},
		{atTop: true},
	} {
		desk, name := &slowDesk{Desk: uitest.New(t)}, xwidget.NewTextField("")
		field := xwidget.NewField("Name", "", name).WithKey("name")
		part, box := xwidget.VBox(0, field), xwidget.VBox(0)
		part.Hidden = c.hidden
		ui.ActForm{Title: "Rename", Verb: "Save", Box: box, Content: []fyne.CanvasObject{part}, Command: anyCommand}.Show(desk)
		name.SetText("Sam")
		desk.press()
		desk.failed(core.Errorf(core.Invalid, "Enter a full name.").On(c.key))
		if atField, atTop := field.Error != "", box.Objects[0].Visible(); atField != c.atField || atTop != c.atTop {
			t.Errorf("%+v: shown at the field %v, at the top %v", c, atField, atTop)
		}
		if desk.Dialogs[0].Closed || name.Text() != "Sam" {
			t.Errorf("%+v: what was typed has gone", c)
		}
	}
}

func TestActFormRunsNothingWhileAFieldIsWrong(t *testing.T) {
	desk, field := &slowDesk{Desk: uitest.New(t)}, xwidget.NewField("Name", "", xwidget.NewTextField(""))
	ui.ActForm{
		Title: "Rename", Verb: "Save", Content: []fyne.CanvasObject{xwidget.VBox(0, field)},
		Command: func() command.Command {
			field.SetError("Enter a name.")
			return anyCommand()
		},
	}.Show(desk)
	desk.press()
	if desk.tries != 0 {
		t.Error("the command ran")
	}
}
