package people

import (
	"errors"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// field pairs a field with the name that errors use for it.
type field struct {
	name string
	*xwidget.Field
}

// form is a dialog that ends in a command.
type form struct {
	title, verb, toast string
	intro              string
	destructive        bool
	fields             []field
	onLeft             int               // if set, how many fields go in a column to the left of everything else
	notice             fyne.CanvasObject // follows the fields
	more               *xwidget.Details  // holds the folded fields, which few people need
	folded             []field
	after              []fyne.CanvasObject
	box                *fyne.Container // what is in the dialog; nil is a new one
	// command builds the command. It returns false after setting an error on a field.
	command func() (marketplace.Command, bool)
	// do replaces command where one command is not enough.
	do func(done func(), failed func(error)) bool
	// done, if set, is called once the form has closed after succeeding.
	done func()
}

func (s *screen) ask(f form) { f.show(s.desk) }

// show opens the form. It shows errors at their fields and closes when the command succeeds, or on dismiss.
func (f form) show(desk ui.Desk) (dismiss func()) {
	var all []*xwidget.Field
	content, kind := f.box, xwidget.Primary
	if content == nil {
		content = xwidget.VBox(look.Space16)
	}
	if f.destructive {
		kind = xwidget.Destructive
	}
	shown := len(f.fields)
	f.fields = slices.Concat(f.fields, f.folded)
	for _, x := range f.fields {
		all = append(all, x.Field)
	}
	wrong := xwidget.NewErrorSummary(all...)
	content.Add(wrong)
	if f.intro != "" {
		content.Add(xwidget.NewText(xwidget.Body, f.intro))
	}
	f.layOut(content, all[:shown])
	if f.do == nil {
		f.do = func(done func(), failed func(error)) bool {
			c, ok := f.command()
			if ok {
				desk.Try(c, f.toast, func(marketplace.Receipt) { done() }, failed)
			}
			return ok
		}
	}
	busy := false
	dismiss = desk.Dialog(f.title, content, ui.Verb{Text: "Cancel", Kind: xwidget.Secondary}, ui.Verb{Text: f.verb, Kind: kind, Do: func() bool {
		if busy {
			return false
		}
		for _, x := range all {
			x.SetError("")
		}
		busy = true
		ok := f.do(func() {
			if dismiss(); f.done != nil {
				f.done()
			}
		}, func(err error) {
			busy = false
			f.refused(err, wrong)
		})
		if !ok {
			busy = false
			f.showErrors(wrong)
		}
		return false
	}})
	return dismiss
}

func (f form) layOut(box *fyne.Container, fields []*xwidget.Field) {
	if f.onLeft > 0 {
		left, right := xwidget.VBox(look.Space8), xwidget.VBox(look.Space16)
		for _, x := range fields[:f.onLeft] {
			left.Add(x)
		}
		box.Add(xwidget.Columns(2, 400, look.Space24, left, right))
		box = right
	}
	for _, x := range fields[f.onLeft:] {
		box.Add(x)
	}
	if f.notice != nil {
		box.Add(f.notice)
	}
	if f.more != nil {
		box.Add(f.more)
	}
	for _, o := range f.after {
		box.Add(o)
	}
}

func (f form) showErrors(wrong *xwidget.ErrorSummary) {
	if slices.ContainsFunc(f.folded, func(x field) bool { return x.Error != "" }) {
		f.more.SetOpen(true)
	}
	wrong.Update()
}

func (f form) refused(err error, wrong *xwidget.ErrorSummary) {
	if named, ok := errors.AsType[*marketplace.Error](err); ok {
		for _, x := range f.fields {
			if x.name == named.Field {
				x.SetError(named.Message)
				f.showErrors(wrong)
				return
			}
		}
	}
	wrong.Update(marketplace.Sentence(err))
}

// checked returns a form's do for a command that is checked while it is made.
func (s *screen) checked(toast string, command func() (marketplace.Command, error)) func(func(), func(error)) bool {
	return func(done func(), failed func(error)) bool {
		if c, err := command(); err != nil {
			failed(err)
		} else {
			s.desk.Try(c, toast, func(marketplace.Receipt) { done() }, failed)
		}
		return true
	}
}

const maxPostcode = 10

func textField(text string, maxLength int) *xwidget.TextField {
	input := xwidget.NewTextField("")
	input.MaxLength = maxLength
	input.SetText(text)
	return input
}
