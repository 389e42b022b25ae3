package progressreport

import (
	"fmt"
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/progress"
)

func (s *screen) figuresParts() []fyne.CanvasObject {
	parts, years, leads := []fyne.CanvasObject{choiceRow(s.orgField())}, s.progress.Years(s.org), s.progress.Leads(s.org)
	if leads {
		parts = append(parts, xwidget.Flow(look.Space8,
			ui.CompactButton(xwidget.Secondary, "Add a year", func() { s.editFigures(progress.Year{}) }),
			ui.CompactButton(xwidget.Secondary, "Import figures", func() {
				s.desk.Open("Import workforce figures", []string{"csv", "xlsx"}, func(path string) { s.importFigures(path, 0) })
			}),
			ui.CompactButton(xwidget.Quiet, "Save a template", s.saveTemplate)))
	}
	if len(years) == 0 {
		return append(parts, xwidget.NewCard(xwidget.NewEmptyState(look.IconReports, "No workforce figures yet",
			"Once a year, a lead or coordinator can add the headcount, number of leavers and staff survey results.", nil)))
	}
	if charts := chartsOf(years); len(charts) > 0 {
		parts = append(parts, xwidget.Columns(2, 420, look.Space16, charts...))
	}
	for _, g := range progress.SurveyGroups { // each chart's key needs the whole width
		parts = append(parts, trendChart(progress.ForGroup("Staff survey", g), years, surveyLines, resultOf(g.Key))...)
	}
	for _, y := range slices.Backward(years) {
		var actions []fyne.CanvasObject
		if leads {
			actions = append(actions, ui.CompactButton(xwidget.Secondary, "Edit figures", func() { s.editFigures(y) }),
				ui.CompactButton(xwidget.Quiet, "Remove", func() { s.removeFigures(y.Year) }))
		}
		parts = append(parts, s.sectionCard(y.Section(), actions...))
	}
	return append(parts, xwidget.NewText(xwidget.Caption, progress.FiguresNote))
}

func (s *screen) removeFigures(year int) {
	s.desk.Ask(ui.Question{
		Title: fmt.Sprintf("Remove the figures for %d?", year), Body: "The figures will no longer appear on this page or " +
			"in the board paper.",
		Verb: "Remove figures", Keep: "Keep figures", Destructive: true,
	}, func() {
		s.desk.Act(progress.SaveFigures{Org: s.org, Years: []progress.Year{progress.NewYear(year)}, Replace: true}, "The figures have been removed.", nil)
	})
}

// Charts have room only for short labels.
var (
	trainedLines = []progress.Choice{
		{Key: progress.TrainedOverseas, Label: "Trained overseas"}, {Key: progress.TrainedUK, Label: "Trained in the UK"}, {Key: progress.AllStaff, Label: "All staff"},
	}
	surveyLines = []progress.Choice{
		{Key: "harassment", Label: "Harassment"},
		{Key: "discrimination", Label: "Discrimination"},
		{Key: "progression", Label: "Fair career progression"},
		{Key: "speak_up", Label: "Safe to speak up"},
	}
	groupBars = []progress.Choice{
		{Key: "nursing", Label: "Nursing"},
		{Key: "medical", Label: "Medical"},
		{Key: "ahp", Label: "Allied health"},
		{Key: "support", Label: "Support"},
		{Key: "other", Label: "Other"},
	}
)

// percentOf returns a percentage for a key, if the year shows one.
type percentOf func(y progress.Year, key string) (float64, bool)

func rateOf(measure string) percentOf {
	return func(y progress.Year, group string) (float64, bool) {
		percent, ok := y.Rate(group, measure)
		return float64(percent), ok
	}
}

func resultOf(group string) percentOf {
	return func(y progress.Year, question string) (float64, bool) {
		tenths, ok := y.Result(group, question)
		return float64(tenths) / 10, ok
	}
}

func formatPercent(v float64) string { return fmt.Sprintf("%.4g%%", v) }

func chartsOf(years []progress.Year) []fyne.CanvasObject {
	return slices.Concat(
		trendChart("Turnover", years, trainedLines, rateOf(progress.Leavers)),
		yearChart("Turnover by staff group", years[len(years)-1], groupBars, rateOf(progress.Leavers)),
		trendChart("Progression", years, trainedLines, rateOf(progress.Promoted)))
}

func yearChart(title string, y progress.Year, bars []progress.Choice, value percentOf) []fyne.CanvasObject {
	var labels []string
	series := xwidget.Series{Name: title}
	for _, bar := range bars {
		if v, ok := value(y, bar.Key); ok {
			labels, series.Values = append(labels, bar.Label), append(series.Values, v)
		}
	}
	if labels == nil {
		return nil
	}
	chart := xwidget.NewBarChart(labels, "", series)
	chart.Format = formatPercent
	return []fyne.CanvasObject{xwidget.NewTitledCard(fmt.Sprintf("%s, %d", title, y.Year), chart)}
}

// trendChart draws the years of the first line that has a trend. A chart would draw a missing figure as zero, so it
// leaves out lines with gaps in those years.
func trendChart(title string, years []progress.Year, lines []progress.Choice, value percentOf) []fyne.CanvasObject {
	var all []xwidget.Series
	for _, line := range lines {
		if line.Key == progress.AllStaff && len(all) > 1 {
			continue // it would hide the line of the larger group
		}
		var shown []progress.Year
		series := xwidget.Series{Name: line.Label}
		for _, y := range years {
			if v, ok := value(y, line.Key); ok {
				shown, series.Values = append(shown, y), append(series.Values, v)
			}
		}
		if len(shown) > 1 && (all == nil || len(shown) == len(years)) {
			years, all = shown, append(all, series)
		}
	}
	switch len(all) {
	case 0:
		return yearChart(title, years[len(years)-1], lines, value)
	case 1: // has no legend
		title += ": " + all[0].Name
	}
	var labels []string
	for _, y := range years {
		labels = append(labels, strconv.Itoa(y.Year))
	}
	chart := xwidget.NewLineChart(labels, "", all...)
	chart.Format = formatPercent
	return []fyne.CanvasObject{xwidget.NewTitledCard(title, chart)}
}
