package bookcall

import (
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/notice"
)

// The ways that a call ends, here and on the Requests page.
const (
	SaidYes      = "They said yes: book it"
	SaidYesHold  = "They said yes: hold it" // if it cannot be confirmed yet
	SaidNo       = "They said no"
	NoAnswer     = "No answer"
	EmailInstead = "Email instead"
	Told         = "I have told them"
)

// AskFirst labels the button that only holds the nights.
func AskFirst(guest string) string { return "Yes, but ask " + givenName(guest, "the guest") + " first" }

func givenName(name, otherwise string) string {
	if name == "" {
		return otherwise
	}
	return notice.GivenName(name)
}

// Script sets the words to read out apart from everything that is only for the lead.
func Script(s notice.Script) fyne.CanvasObject {
	const labelWidth = 84
	rows := xwidget.VBox(look.Space4)
	if s.Opening != "" {
		rows.Add(xwidget.Inset(0, 0, look.Space4, 0, xwidget.NewText(xwidget.Strong, s.Opening)))
	}
	for _, row := range s.Rows {
		value := xwidget.VBox(0, xwidget.NewText(xwidget.Body, strings.TrimSpace(row.Value+" "+row.Detail)))
		if row.Note != "" {
			value.Add(xwidget.NewText(xwidget.Caption, row.Note))
		}
		label := xwidget.Sized(labelWidth, xwidget.NewText(xwidget.Muted, row.Label))
		rows.Add(xwidget.TopRow(look.Space8, label, xwidget.Grow(value)))
	}
	bar := xwidget.NewSurface(look.Info.Line())
	bar.Least = fyne.NewSize(4, 1)
	padded := xwidget.Inset(look.Space8, look.Space8, look.Space8, look.Space16, rows)
	return xwidget.Stack(xwidget.NewSurface(look.ColorPage), xwidget.Frame(xwidget.Edges{Left: bar}, padded))
}
