package forms

import (
	"context"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/safety"
)

// safetyTextArea returns a box that keeps text that is too long, so that the writer can shorten it.
func safetyTextArea(lines int) *xwidget.TextField {
	box := xwidget.NewTextArea(lines, 10*safety.MaxText)
	box.SoftLimit = safety.MaxText
	return box
}

func paragraph(text string) *xwidget.Text { return xwidget.NewText(xwidget.Body, text) }

// loadSafety runs a query in the background, and shows any error instead of calling open.
func loadSafety[A any](desk ui.Desk, src safety.Source, query func(command.View) (A, error), open func(A)) {
	get := func(ctx context.Context) (A, error) { return safety.ReadAll(ctx, src, query) }
	ui.LoadOrFail(desk, new(ui.Latest), get, open)
}
