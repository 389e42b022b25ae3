package forms

import (
	"context"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/safety"
)

// prose returns a box that keeps text that is too long, so that the writer can shorten it.
func prose(lines int) *xwidget.TextField {
	box := xwidget.NewTextArea(lines, 10*safety.MaxText)
	box.SoftLimit = safety.MaxText
	return box
}

func paragraph(text string) *xwidget.Text { return xwidget.NewText(xwidget.Body, text) }

// load runs a query in the background, and shows any error instead of calling open.
func load[A any](desk ui.Desk, src safety.Source, query func(command.View) (A, error), open func(A)) {
	get := func(ctx context.Context) (A, error) { return safety.ReadAll(ctx, src, query) }
	ui.DeskworkLoad(desk, new(ui.Latest), get, open)
}
