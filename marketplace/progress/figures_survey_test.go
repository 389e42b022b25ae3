package progress_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/progress"
)

func survey(t *testing.T, group, speakUp, source string) progress.SaveFigures {
	save := figures(t, 2025)
	save.Years[0].Source = source
	expect.NoError(t, save.Years[0].SetSurvey(group, "speak_up", speakUp))
	return save
}

func TestEachGroupKeepsItsSurveyResults(t *testing.T) {
	s := newScheme(t, 0)
	shown := func() []string { return s.progress().Years(org)[0].Section().Paragraphs }
	earlier := figures(t, 2025)
	earlier.Years[0].Survey["speak_up"], earlier.Years[0].Source = 550, "Staff survey" // as it was stored without a group
	s.Do(s.lead, earlier)
	expect.Equal(t, shown(), []string{"Feel safe to speak up: 55%", "Survey source: Staff survey"})

	s.Do(s.lead, survey(t, "overseas", "47", "Our survey"))
	s.Do(s.lead, survey(t, "all", "60", "Staff survey"))
	s.Do(s.lead, survey(t, "overseas", "48", ""))
	expect.Equal(t, shown(), []string{
		"Feel safe to speak up: 60% (all staff), 48% (trained overseas) and 55%", "Survey source: Staff survey; Our survey",
	})
	expect.Contains(t, strings.Join(s.pages(aYear), " "),
		"speak up (all staff) 60% Feel safe to speak up (trained overseas) 48% Feel safe to speak up 55%")
}

func TestMoreSurveyResultsThanCanBeStoredAreRefused(t *testing.T) {
	w, save := newTrusts(t), survey(t, "all", "60", "Staff survey")
	for _, g := range progress.Groups {
		for _, q := range progress.SurveyQuestions {
			expect.NoError(t, save.Years[0].SetSurvey(g.Key, q.Key, "20"))
		}
	}
	w.refuses(w.lead, save, core.Invalid, "Leave out the results for one group")
}
