package ui

import (
	"cmp"
	"errors"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// ActForm is a dialog that ends in a command. A refusal is shown at the field whose Key it names, or else at the top.
type ActForm struct {
	Title, Body, Verb, Toast string
	// Cancel is the label of the other button. The default is "Not now".
	Cancel      string
	Destructive bool

	Fields []*xwidget.Field
	// Content, if set, is shown instead of Fields. Fields then only needs those that are folded away or added later.
	Content []fyne.CanvasObject
	// Box, if set, is the container to add everything to. It may be wide, or start with a banner.
	Box *fyne.Container

	// Command reads the fields. Nothing runs if it sets an error on one, or returns nil.
	Command func() command.Command
	// ToastFor, if set, replaces Toast where the words depend on the answers. It is called after Command.
	ToastFor func() string
	// Run replaces Command and Toast where they are not enough. It must end in done or failed. After setting an error on
	// a field, it passes nil to failed.
	Run func(done func(command.Receipt), failed func(error))
	// Done, if set, is called once the command has succeeded.
	Done func(command.Receipt)

	// Example, if set, is a command like the one that the form will run. If it matters whether a guest moved in, the form
	// then asks as it opens, instead of when it is submitted.
	Example command.Command
}

// Show opens the dialog. It stays open, showing any error, until the command succeeds.
func (f ActForm) Show(desk Desk) { f.ShowClosable(desk) }

// ShowClosable is Show for a dialog with a link or button of its own that closes it.
func (f ActForm) ShowClosable(desk Desk) (dismiss func()) {
	d := &actDialog{ActForm: f, desk: desk}
	if shell, ok := desk.(*Shell); ok {
		d.errand = shell.errand.takeForm()
	}
	d.layOut()
	verb := Verb{Text: f.Verb, Kind: xwidget.Primary, Do: d.submit}
	if f.Destructive {
		verb.Kind = xwidget.Destructive
	}
	d.dismiss = desk.Dialog(f.Title, d.Box, Verb{Text: cmp.Or(f.Cancel, "Not now"), Kind: xwidget.Secondary}, verb)
	if d.movedIn != nil && f.Example != nil {
		d.movedIn.shell.withQuestions(f.Example, func(questions []probable.Question) { d.ask(questions) })
	}
	return d.dismiss
}

// actDialog is an ActForm that is open.
type actDialog struct {
	ActForm
	desk    Desk
	summary *xwidget.ErrorSummary
	movedIn *movedInPart // nil unless the desk is the shell
	errand  errand
	dismiss func()
	busy    bool // so that a second press runs nothing
}

func (d *actDialog) layOut() {
	if d.Content == nil {
		for _, field := range d.Fields {
			d.Content = append(d.Content, field)
		}
	} else {
		found := fieldsIn(d.Content, true)
		others := slices.DeleteFunc(slices.Clone(d.Fields), func(f *xwidget.Field) bool { return slices.Contains(found, f) })
		d.Fields = append(found, others...)
	}
	if d.Box == nil {
		d.Box = xwidget.VBox(look.Space16)
	}
	d.summary = xwidget.NewErrorSummary(d.Fields...)
	d.Box.Add(d.summary)
	if shell, ok := d.desk.(*Shell); ok {
		d.movedIn = newMovedInPart(shell)
		d.Box.Add(d.movedIn.box)
	}
	if d.Body != "" {
		d.Box.Add(xwidget.NewText(xwidget.Body, d.Body))
	}
	d.Box.Objects = append(d.Box.Objects, d.Content...)
}

func (d *actDialog) submit() (closes bool) {
	if d.busy {
		return false
	}
	for _, field := range d.Fields {
		field.SetError("")
	}
	if d.Run != nil {
		d.busy = true
		d.Run(d.succeeded, d.failed)
		return false
	}
	c := d.Command()
	if valid := d.summary.Update(); valid && c != nil {
		if d.ToastFor != nil {
			d.Toast = d.ToastFor()
		}
		d.busy = true
		d.try(c)
	}
	return false
}

// try is [Desk.Try], but asks in this dialog whether a guest moved in.
func (d *actDialog) try(c command.Command) {
	if d.movedIn == nil {
		d.desk.Try(c, d.Toast, d.succeeded, d.failed)
		return
	}
	shell := d.movedIn.shell
	shell.withQuestions(c, func(questions []probable.Question) {
		if d.ask(questions) {
			d.busy = false
			return
		}
		plan, ok := d.movedIn.plan(c)
		if !ok {
			d.busy = false
			return
		}
		shell.carryOut(pendingAct{c, d.Toast, d.succeeded, d.failed}, plan)
	})
}

// ask reports whether it has added a question to the dialog.
func (d *actDialog) ask(questions []probable.Question) bool {
	added := d.movedIn.show(questions)
	if added == nil {
		return false
	}
	d.Box.Refresh()
	added.field.Focus()
	return true
}

func (d *actDialog) succeeded(r command.Receipt) {
	shell, isShell := d.desk.(*Shell)
	var page Route
	if isShell {
		page = shell.opened
	}
	d.dismiss()
	if d.Done != nil {
		d.Done(r)
	}
	if isShell && shell.opened == page {
		shell.finish(d.errand)
	}
}

func (d *actDialog) failed(err error) {
	d.busy = false
	switch field := d.fieldNamedBy(err); {
	case err == nil:
		d.summary.Update()
	case field == nil:
		d.summary.Update(core.Sentence(err))
	case slices.Contains(fieldsIn(d.Content, false), field):
		d.summary.Update() // a summary would repeat the only error, and a long form has no room for both
		field.SetError(core.Sentence(err))
	default: // the field may be out of sight
		field.SetError(core.Sentence(err))
		d.summary.Update()
	}
}

func (d *actDialog) fieldNamedBy(err error) *xwidget.Field {
	refusal, ok := errors.AsType[*core.Error](err)
	if !ok || refusal.Field == "" {
		return nil
	}
	for _, field := range d.Fields {
		if field.Key == refusal.Field {
			return field
		}
	}
	return nil
}

// fieldsIn looks inside containers, but not inside widgets such as folds and cards.
func fieldsIn(objects []fyne.CanvasObject, withHidden bool) (fields []*xwidget.Field) {
	for _, o := range objects {
		if !o.Visible() && !withHidden {
			continue
		}
		switch o := o.(type) {
		case *xwidget.Field:
			fields = append(fields, o)
		case *fyne.Container:
			fields = append(fields, fieldsIn(o.Objects, withHidden)...)
		}
	}
	return fields
}

// BuildAndTry returns an [ActForm]'s Run for a command that can be refused while it is built.
func BuildAndTry(desk Desk, toast string, build func() (command.Command, error)) func(func(command.Receipt), func(error)) {
	return func(done func(command.Receipt), failed func(error)) {
		c, err := build()
		if err != nil {
			failed(err)
			return
		}
		desk.Try(c, toast, done, failed)
	}
}
