package intake

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/assess"
)

const oneSurvey = "Settle keeps one set of survey results for each year. Enter the whole trust’s results on the “All staff” row, and remove the others."

type surveyKey struct {
	year     int
	question string
}

// noteSurveyed records whose survey results a row gives. A result that is repeated for several groups is everyone's.
func (r *figureReader) noteSurveyed(row figureRowKey, read assess.Year) {
	for question := range read.Survey {
		key, group := surveyKey{row.year, question}, row.group
		if earlier := r.surveyed[key]; earlier != "" && earlier != group {
			group = assess.AllStaff
		}
		r.surveyed[key] = group
	}
}

// nameSurveyedGroup adds the group to the source, so that its results do not pass for the whole trust's.
func (r *figureReader) nameSurveyedGroup(y *assess.Year) error {
	var groups []string
	for question := range y.Survey {
		groups = appendOnce(groups, r.surveyed[surveyKey{y.Year, question}])
	}
	if len(groups) > 1 {
		return invalid("The survey figures for %d are about different groups. %s", y.Year, oneSurvey)
	}
	if len(groups) == 0 || groups[0] == assess.AllStaff {
		return nil
	}
	i := slices.IndexFunc(assess.Groups, func(g assess.Choice) bool { return g.Key == groups[0] })
	label := assess.Groups[i].Label
	if y.Source == "" {
		return invalid("The survey figures for %d are only for “%s”. Enter their source in a “Survey source” column.", y.Year, label)
	}
	if !strings.Contains(strings.ToLower(y.Source), strings.ToLower(label)) {
		y.Source += " (" + label + " only)"
	}
	return nil
}
