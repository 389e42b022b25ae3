package progress

import (
	"maps"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
)

// unknownGroup has the survey results from before Settle recorded whom they were about.
const unknownGroup = ""

// maxSurveyResults is as many as a fact can hold.
const maxSurveyResults = 32

// SurveyGroups are the groups that can have survey results, in the order that they are shown.
var SurveyGroups = append(slices.Clip(Groups), Choice{unknownGroup, "Group not recorded"})

// SurveyKey is a result's key in a year's Survey. It is stored, so its form must not change.
func SurveyKey(group, question string) string { return strings.TrimPrefix(group+"_"+question, "_") }

// Result returns a group's answer to a survey question, in tenths of a per cent.
func (y Year) Result(group, question string) (tenths int, given bool) {
	tenths, given = y.Survey[SurveyKey(group, question)]
	return tenths, given
}

// Surveyed reports whether a group has any survey results.
func (y Year) Surveyed(group string) bool {
	return slices.ContainsFunc(SurveyQuestions, func(q Choice) bool {
		_, given := y.Result(group, q.Key)
		return given
	})
}

// ForGroup adds whom a result is about to some words: "48% (trained overseas)".
func ForGroup(words string, group Choice) string {
	if group.Key == unknownGroup {
		return words
	}
	return words + " (" + strings.ToLower(group.Label[:1]) + group.Label[1:] + ")"
}

// results returns every group's answer to a question, or nothing.
func (y Year) results(question string) string {
	var all []string
	for _, g := range SurveyGroups {
		if tenths, given := y.Result(g.Key, question); given {
			all = append(all, ForGroup(FormatPercent(tenths), g))
		}
	}
	return plural.And(all)
}

// AddSurvey copies another year's survey results. It keeps its own source too, if that is for other groups.
func (y *Year) AddSurvey(from Year) {
	keepsOthers := slices.ContainsFunc(SurveyGroups, func(g Choice) bool { return y.Surveyed(g.Key) && !from.Surveyed(g.Key) })
	switch {
	case from.Source == "":
	case y.Source == "" || !keepsOthers || len(from.Survey) == 0:
		y.Source = from.Source
	case !slices.Contains(strings.Split(y.Source, "; "), from.Source):
		y.Source += "; " + from.Source
	}
	maps.Copy(y.Survey, from.Survey)
}
