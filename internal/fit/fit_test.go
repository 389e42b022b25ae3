package fit_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/fit"
	"settle.example/settle/internal/test/expect"
)

func TestEachCodeHasOneLevel(t *testing.T) {
	for code := range fit.All.Each() {
		levels := []fit.Findings{fit.Refuse, fit.NeverSuggest, fit.Warn}
		expect.Len(t, slices.DeleteFunc(levels, func(level fit.Findings) bool { return !level.Has(code) }), 1)
	}
	expect.Equal(t, fit.Refuse|fit.NeverSuggest|fit.Warn, fit.All)
}

func TestDoubt(t *testing.T) {
	order := []fit.Findings{0, fit.AskOther, fit.Unapproved, fit.Warn &^ fit.Health, fit.AskSteps, fit.Warn, fit.HostAway}
	for i, worse := range order[1:] {
		expect.AtLeast(t, worse.Doubt(), order[i].Doubt()+1)
	}
}
