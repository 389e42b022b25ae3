package ui

import (
	"strings"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/core"
)

// askQuestions puts each question among a command's cautions. Once all have a yes, it passes on the other cautions.
func (s *Shell) askQuestions(cautions caution.List, answered func(rest caution.List), failed func(error)) {
	question, reasons, rest := cautions.FirstQuestion()
	if question == 0 {
		answered(rest)
		return
	}

	words, agreed := question.Wording(), false
	body := xwidget.NewText(xwidget.Body, strings.Join(reasons.WithNames(), "\n\n"))
	// Going back is the main button, so that pressing Enter twice does not answer.
	d := xwidget.NewDialog(words.Question, body,
		xwidget.Verb{Text: words.Yes, Kind: xwidget.Secondary, Do: func() bool {
			agreed = true
			s.askQuestions(rest, answered, failed)
			return true
		}},
		xwidget.Verb{Text: "Go back", Kind: xwidget.Primary})
	d.OnClosed = func() {
		if !agreed {
			failed(core.Errorf(core.Unavailable, "This has not been saved. %s", words.IfNo))
		}
	}
	d.ShowIn(s.over.canvas())
}
