package booking

import (
	"errors"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// question is a dialog that ends in a command: what it says, the fields that it asks for, and its verb.
type question struct {
	title  string
	body   []fyne.CanvasObject
	fields []field
	verb   string
	kind   xwidget.ButtonKind
	keep   string
	toast  string
	// command builds the command. It returns false after setting an error on a field.
	command func() (marketplace.Command, bool)
	// other is a further verb, which closes the dialog; may be empty.
	other string
	then  func()
	// done, if set, is called once the command has succeeded.
	done func()
}

// field pairs a field with the name that errors use for it.
type field struct {
	name string
	*xwidget.Field
}

// ask opens the dialog. It shows errors at their fields and closes when the command succeeds.
func (s *screen) ask(q question) {
	var all []*xwidget.Field
	for _, f := range q.fields {
		all = append(all, f.Field)
	}
	wrong := xwidget.NewErrorSummary(all...)
	content := xwidget.VBox(look.Space16, wrong)
	for _, o := range q.body {
		content.Add(o)
	}
	busy := false
	var dismiss func()
	verbs := []ui.Verb{{Text: q.keep, Kind: xwidget.Secondary}}
	if q.other != "" {
		verbs = append(verbs, ui.Verb{Text: q.other, Kind: xwidget.Secondary, Do: func() bool { q.then(); return true }})
	}
	verbs = append(verbs, ui.Verb{Text: q.verb, Kind: q.kind, Do: func() bool {
		if busy {
			return false
		}
		for _, f := range all {
			f.SetError("")
		}
		c, ok := q.command()
		if !ok {
			wrong.Update()
			return false
		}
		busy = true
		s.desk.Try(c, q.toast, func(marketplace.Receipt) {
			if dismiss(); q.done != nil {
				q.done()
			}
		}, func(err error) {
			busy = false
			refused(err, q.fields, wrong)
		})
		return false
	}})
	dismiss = s.desk.Dialog(q.title, content, verbs...)
}

// refused shows a refusal at the field that it names, or else above all fields.
func refused(err error, fields []field, wrong *xwidget.ErrorSummary) {
	if named, ok := errors.AsType[*marketplace.Error](err); ok {
		for _, f := range fields {
			if f.name == named.Field {
				f.SetError(named.Message)
				wrong.Update()
				return
			}
		}
	}
	wrong.Update(marketplace.Sentence(err))
}
