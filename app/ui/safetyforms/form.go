package safetyforms

import (
	"context"
	"errors"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/deskwork"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

// form is a dialog that stays open, with everything that was typed, until its command succeeds.
type form struct {
	title, verb, toast string
	kind               xwidget.ButtonKind
	wide               bool // so that a long form fits a laptop's screen
	body               []fyne.CanvasObject
	fields             []*xwidget.Field
	named              map[string]*xwidget.Field // by the name that a refusal uses
	command            func() (marketplace.Command, error)
	done               func(marketplace.Receipt)
}

// field returns a new field, which shows the refusals that name it.
func (f *form) field(name, label, hint string, input xwidget.Input) *xwidget.Field {
	if f.named == nil {
		f.named = map[string]*xwidget.Field{}
	}
	field := xwidget.NewField(label, hint, input)
	f.fields, f.named[name] = append(f.fields, field), field
	return field
}

func (f *form) show(desk ui.Desk) {
	wrong := xwidget.NewErrorSummary(f.fields...)
	var dismiss func()
	busy := false
	refused := func(err error) {
		busy = false
		if named, ok := errors.AsType[*marketplace.Error](err); ok && f.named[named.Field] != nil {
			wrong.Update() // a summary would repeat the only error, and a long form has no room for both
			f.named[named.Field].SetError(named.Message)
			return
		}
		wrong.Update(marketplace.Sentence(err))
	}
	save := func() bool {
		if busy {
			return false
		}
		busy = true
		for _, field := range f.fields {
			field.SetError("")
		}
		c, err := f.command()
		if err != nil {
			refused(err)
			return false
		}
		desk.Try(c, f.toast, func(r marketplace.Receipt) {
			dismiss()
			f.done(r)
		}, refused)
		return false
	}
	var content fyne.CanvasObject = xwidget.VBox(look.Space16, append([]fyne.CanvasObject{wrong}, f.body...)...)
	if f.wide {
		content = xwidget.Wide(content)
	}
	dismiss = desk.Dialog(f.title, content,
		ui.Verb{Text: "Cancel", Kind: xwidget.Secondary}, ui.Verb{Text: f.verb, Kind: f.kind, Do: save})
}

// prose returns a box that keeps text that is too long, so that the writer can shorten it.
func prose(lines int) *xwidget.TextField {
	box := xwidget.NewTextArea(lines, 10*safety.MaxText)
	box.SoftLimit = safety.MaxText
	return box
}

func paragraph(text string) *xwidget.Text { return xwidget.NewText(xwidget.Body, text) }

// load runs a query in the background, and shows any error instead of calling open.
func load[A any](desk ui.Desk, src safety.Source, query func(marketplace.View) (A, error), open func(A)) {
	get := func(ctx context.Context) (A, error) { return safety.ReadAll(ctx, src, query) }
	deskwork.Load(desk, new(ui.Latest), get, open)
}
