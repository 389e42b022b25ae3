package progress_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/progress"
)

// figures makes a command from counts such as "all.headcount=100".
func figures(t *testing.T, year int, counts ...string) progress.SaveFigures {
	y := progress.NewYear(year)
	for _, count := range counts {
		key, text, _ := strings.Cut(count, "=")
		group, measure, _ := strings.Cut(key, ".")
		expect.NoError(t, y.SetCount(group, measure, text))
	}
	return progress.SaveFigures{Org: org, Years: []progress.Year{y}}
}

func TestFiguresThatAreRefused(t *testing.T) {
	w := newTrusts(t)
	survey, reason := figures(t, 2025), figures(t, 2025, "all.headcount=100")
	expect.NoError(t, survey.Years[0].SetSurvey("all", "harassment", "20"))
	expect.NoError(t, reason.Years[0].SetReason("all", "pay"))
	for words, c := range map[string]progress.SaveFigures{
		"period that has ended":       figures(t, w.Now().Year()+1, "all.headcount=100"),
		"Enter the source":            survey,
		"Enter the number of leavers": reason,
		"is too low":                  figures(t, 2025, "all.headcount=20", "all.promoted=30"),
		"add up to more":              figures(t, 2025, "all.headcount=100", "uk.headcount=60", "overseas.headcount=60"),
	} {
		w.refuses(w.lead, c, core.Invalid, words)
	}
	expect.Len(t, w.progress().Years(org), 0)
}

func TestTypedFiguresThatAreRefused(t *testing.T) {
	y := progress.NewYear(2025)
	for _, text := range []string{"many", "-3", "1.5", "12,34", "<9"} {
		expect.Equal(t, core.CodeOf(y.SetCount("all", progress.Leavers, text)), core.Invalid, text)
	}
	for text, want := range map[string]string{"0.25": "could mean 0.25% or 25%", "101": "from 0 to 100", "most": "from 0 to 100"} {
		expect.Contains(t, core.Sentence(y.SetSurvey("all", "harassment", text)), want)
	}
	expect.Equal(t, y.Empty(), true)
	expect.Contains(t, core.Sentence(y.SetReason("all", "parking")), "does not recognise the reason")
}

func TestOnlyRoundedFiguresAreSavedAndLaterOnesAddToTheYear(t *testing.T) {
	w := newTrusts(t)
	stored := func() string { return fmt.Sprint(w.progress().Years(org)[0].Groups["overseas"].Counts) }
	w.lead.Do(figures(t, 2025, "overseas.headcount=412", "overseas.promoted=3"))
	expect.Equal(t, stored(), "map[headcount:410 promoted:-1]")
	expect.Len(t, w.lead.Do(figures(t, 2025, "overseas.headcount=411")).Refs, 0, "the same once rounded")
	later := figures(t, 2025, "overseas.leavers=48")
	w.lead.Do(later)
	expect.Equal(t, stored(), "map[headcount:410 leavers:50 promoted:-1]")
	later.Replace = true
	w.lead.Do(later)
	expect.Equal(t, stored(), "map[leavers:50]")
	w.lead.Do(progress.SaveFigures{Org: org, Years: []progress.Year{progress.NewYear(2025)}, Replace: true})
	expect.Len(t, w.progress().Years(org), 0)
}
