package forms

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// callAnswer is the fields that one command records. Each is saved separately, so that a refusal loses no other answer.
type callAnswer struct {
	fields []*xwidget.Field // the first shows a refusal
	// command returns nil if the question is unanswered, or after setting an error on a field.
	command func() command.Command
	saved   bool
}

func (a *callAnswer) failed() bool {
	return slices.ContainsFunc(a.fields, func(f *xwidget.Field) bool { return f.Error != "" })
}

func (a *callAnswer) markSaved() {
	a.saved = true
	for _, field := range a.fields {
		if control, ok := field.Control.(fyne.Disableable); ok {
			control.Disable()
		}
		field.Hint = "Saved"
		if choice, ok := field.Control.(*xwidget.RadioGroup); ok && choice.Value() == "" {
			field.Hint = "Not answered"
		}
		field.Refresh()
	}
}

func (f *callForm) anyFailed() bool { return slices.ContainsFunc(f.answers, (*callAnswer).failed) }

func (f *callForm) save(done func(command.Receipt), failed func(error)) {
	if f.whose != nil && !f.whose.answered() { // or the call would end without the question about safety
		f.whose.SetError("Select whose home they are in")
		failed(nil)
		return
	}
	closed := func(r command.Receipt) {
		done(r)
		if f.home.stillComing {
			f.desk.Go(ui.ToID(ui.PageBooking, f.home.call.Stay.Booking))
			f.desk.Toast("Change the dates of this booking. The call will stay on your Home page.", nil)
		}
		f.explainIfUnsafe()
		if !f.stopped {
			f.home.offerDeparture()
		}
	}
	refused := func(err error) {
		failed(err)
		f.explainIfUnsafe()
	}
	f.saveEach(slices.Concat(f.home.answers, f.answers), func() {
		switch {
		case f.home.anyFailed(), f.anyFailed():
			refused(nil)
		case f.home.stillComing:
			closed(command.Receipt{})
		case f.call.OwnGuest && f.call.Journey.LeftToOthers:
			closed(command.Receipt{})
			f.desk.Toast("Your answers have been saved. Someone else still needs to phone them.", nil)
		default:
			// A batch has no Undo, which would leave the answers behind.
			made := command.Batch{Commands: []command.Command{f.call.Journey.Tick(f.call.Step, core.StepDone, 0)}}
			f.desk.Try(made, "The call with "+f.guest.Name+" has been recorded.", closed, refused)
		}
	})
}

// saveEach saves one answer after another, because a departure needs the arrival before it.
func (f *callForm) saveEach(answers []*callAnswer, finished func()) {
	if len(answers) == 0 {
		finished()
		return
	}
	a, next := answers[0], func() { f.saveEach(answers[1:], finished) }
	var cmd command.Command
	if !a.saved {
		cmd = a.command()
	}
	if cmd == nil {
		next()
		return
	}
	f.desk.Try(cmd, "", func(command.Receipt) {
		a.markSaved()
		if f.whose != nil && slices.Contains(f.home.answers, a) {
			f.whose.group.Disable()
		}
		if said, ok := cmd.(safety.Answers); ok {
			f.unsafe = said.Safe == core.WishNo
			f.stopped = f.unsafe
		}
		next()
	}, func(err error) {
		a.fields[0].SetError(core.Sentence(err))
		next()
	})
}

func (f *callForm) explainIfUnsafe() {
	if f.unsafe {
		f.unsafe = false
		readAndExplainUnsafe(f.desk, f.src, f.home.call.BlankAnswers())
	}
}
