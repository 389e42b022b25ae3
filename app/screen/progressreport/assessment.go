package progressreport

import (
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/progress"
)

var ratingTones = map[core.Rating]look.Tone{
	core.RatingRed: look.Danger, core.RatingAmber: look.Warning, core.RatingGreen: look.Success,
}

func (s *screen) assessmentParts() []fyne.CanvasObject {
	list := progress.Lists[0]
	var choices []progress.Choice
	for _, l := range progress.Lists {
		if choices = append(choices, l.Choice); l.Key == s.route.Get("list") {
			list = l
		}
	}
	var rows, actions []fyne.CanvasObject
	for _, standing := range s.progress.Assessment(s.org, list) {
		rows = append(rows, s.answerRow(list, standing))
	}
	if len(s.cover.People()) > 0 { // the figures beside the answers are exact
		actions = append(actions, xwidget.NewTag(look.Neutral, "For managers, not hosts"))
	}
	if s.progress.Leads(s.org) {
		actions = append(actions, ui.CompactButton(xwidget.Secondary, "Enter answers", func() { s.editAnswers(list) }))
	}
	parts := []fyne.CanvasObject{
		choiceRow(s.orgField(), s.routeField("Section", "list", choices, list.Key)),
		xwidget.NewTitledCard(list.Label, xwidget.Ruled(rows...), actions...),
	}
	if history := s.progress.HistoryTable(s.org, list); history != nil {
		parts = append(parts, xwidget.NewTitledCard("Answers over time", s.tableOrList(history)))
	}
	return parts
}

func (s *screen) answerRow(list progress.List, a progress.Standing) fyne.CanvasObject {
	rating := xwidget.Row(look.Space8, xwidget.NewTag(ratingTones[a.Now.Rating], list.Word(a.Now.Rating)), xwidget.Grow(muted(a.Change)))
	answer := xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Strong, a.Question), rating)
	if a.Now.Evidence != "" {
		answer.Add(xwidget.NewText(xwidget.Body, a.Now.Evidence))
	}
	if a.Suggestion != "" && s.mayPledge() {
		rating.Add(ui.CompactButton(xwidget.Secondary, "Make a pledge", func() { s.addPledge(a.Item) }))
	}
	return xwidget.MainAside(320, 340, look.Space24, answer, muted(s.figuresBeside(a.Item, "\n")))
}

func (s *screen) figuresBeside(item progress.Item, separator string) string {
	return strings.Join(s.progress.FiguresBeside(s.org, item, s.cover.OnScreen()), separator)
}

func (s *screen) editAnswers(list progress.List) {
	var choices []progress.Choice
	for _, r := range []core.Rating{core.RatingGreen, core.RatingAmber, core.RatingRed, 0} {
		choices = append(choices, progress.Choice{Key: list.Code(r), Label: list.Word(r)})
	}
	rows := []fyne.CanvasObject{muted(strings.TrimSpace(list.Scale + " Your evidence will appear in the board paper. " +
		"Do not include names or any numbers that are small enough to identify someone."))}
	var readers []func() progress.Answer
	for _, a := range s.progress.Assessment(s.org, list) {
		rating, evidence := selectOf("", choices, list.Code(a.Now.Rating)), textField(a.Now.Evidence)
		rows = append(rows, xwidget.VBox(look.Space8,
			xwidget.NewField(a.Question, s.figuresBeside(a.Item, ". "), rating), xwidget.NewField("Evidence", "", evidence).WithKey(a.Key)))
		readers = append(readers, func() progress.Answer {
			chosen, _ := list.ParseRating(rating.Value()) // one of the list's own codes
			if chosen == a.Now.Rating && evidence.Text() == a.Now.Evidence {
				return s.progress.StandingOn(s.org, list, a.Item).Now // a colleague may have changed it meanwhile
			}
			return progress.Answer{Item: a.Key, Rating: chosen, Evidence: evidence.Text()}
		})
	}
	ui.ActForm{
		Title: list.Label, Verb: "Save answers", Cancel: "Cancel", Content: []fyne.CanvasObject{xwidget.Ruled(rows...)},
		Toast: "Your answers have been saved.",
		Command: func() command.Command {
			save := progress.SaveAnswers{Org: s.org}
			for _, read := range readers {
				save.Answers = append(save.Answers, read())
			}
			return save
		},
	}.Show(s.desk)
}
