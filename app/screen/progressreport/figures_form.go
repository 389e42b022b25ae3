package progressreport

import (
	"fmt"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/progress"
)

const yearHint = "Enter the year in which the 12-month period ended, like 2026 or 2025/26."

// figuresForm edits one year. Each setter copies one input into a year.
type figuresForm struct {
	was     progress.Year
	setters []func(*progress.Year) error
}

// editFigures changes a year, or adds one if it is empty.
func (s *screen) editFigures(was progress.Year) {
	f, title := &figuresForm{was: was}, "Workforce figures"
	rows := []fyne.CanvasObject{muted("Enter the figures you have. Settle rounds the numbers before it saves them, and " +
		"replaces small numbers with a star (*).")}
	year := textField("")
	if was.Empty() {
		rows = append(rows, xwidget.NewField("Year", yearHint, year).WithKey("year"))
	} else {
		title += fmt.Sprint(" for ", was.Year)
		year.SetText(fmt.Sprint(was.Year))
	}
	for _, g := range progress.Groups {
		rows = append(rows, f.groupRow(g))
	}
	ui.ActForm{
		Title: title, Verb: "Save figures", Cancel: "Cancel", Content: []fyne.CanvasObject{xwidget.Ruled(append(rows, f.surveyRows()...)...)},
		Run: ui.BuildAndTry(s.desk, "The figures have been saved.", func() (command.Command, error) {
			number, err := progress.ParseYear(year.Text())
			y := progress.NewYear(number)
			for i := 0; i < len(f.setters) && err == nil; i++ {
				err = f.setters[i](&y)
			}
			switch {
			case err != nil:
				return nil, err
			case y.Empty():
				return nil, refusalOn(progress.AllStaff+"."+progress.Headcount, "Enter at least one figure.")
			case was.Empty() && slices.ContainsFunc(s.progress.Years(s.org), func(other progress.Year) bool { return other.Year == number }):
				return nil, refusalOn("year", "There are already figures for this year. Enter a different year, or cancel and "+
					"select “Edit figures”.")
			}
			return progress.SaveFigures{Org: s.org, Years: []progress.Year{y}, Replace: true}, nil
		}),
	}.Show(s.desk)
}

func (f *figuresForm) groupRow(g progress.Choice) fyne.CanvasObject {
	var counts []fyne.CanvasObject
	for _, m := range progress.Measures {
		input := textField(f.was.Count(g.Key, m.Key).String())
		counts = append(counts, xwidget.NewField(m.Label, "", input).WithKey(g.Key+"."+m.Key))
		f.setters = append(f.setters, func(y *progress.Year) error { return y.SetCount(g.Key, m.Key, input.Text()) })
	}
	reason := selectOf("Not known", progress.Reasons, f.was.Groups[g.Key].Reason)
	f.setters = append(f.setters, func(y *progress.Year) error { return y.SetReason(g.Key, reason.Value()) })
	fields := append(counts, xwidget.NewField("Main reason for leaving", "", reason))
	return xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Heading, g.Label), xwidget.Columns(2, 180, look.Space8, fields...))
}

func (f *figuresForm) resultsRow(g progress.Choice) fyne.CanvasObject {
	var fields []fyne.CanvasObject
	for _, q := range progress.SurveyQuestions {
		input := textField("")
		if tenths, given := f.was.Result(g.Key, q.Key); given {
			input.SetText(progress.FormatPercent(tenths))
		}
		fields = append(fields, xwidget.NewField(q.Label+" (%)", "", input).WithKey(progress.SurveyKey(g.Key, q.Key)))
		f.setters = append(f.setters, func(y *progress.Year) error { return y.SetSurvey(g.Key, q.Key, input.Text()) })
	}
	return xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Heading, "Staff survey: "+g.Label), xwidget.Columns(2, 180, look.Space8, fields...))
}

// surveyRows has the 2 groups that trusts usually compare, and any other that has results.
func (f *figuresForm) surveyRows() (rows []fyne.CanvasObject) {
	for _, g := range progress.SurveyGroups {
		if g.Key == progress.AllStaff || g.Key == progress.TrainedOverseas || f.was.Surveyed(g.Key) {
			rows = append(rows, f.resultsRow(g))
		}
	}
	source := textField(f.was.Source)
	f.setters = append(f.setters, func(y *progress.Year) error {
		y.Source = source.Text()
		return nil
	})
	hint := "Enter the name of the survey. Only use published results."
	return append(rows, xwidget.NewField("Survey source", hint, source).WithKey("source"))
}
