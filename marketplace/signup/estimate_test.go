package signup_test

import (
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/signup"
)

func TestAnEstimateIsNeverAGuess(t *testing.T) {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	e, err := signup.EstimateFor(ref, " gu2 7xx", today)
	expect.NoError(t, err)
	expect.Equal(t, e.Headline(), "You could earn up to £138.66 a week")
	expect.Contains(t, e.Caution(), "estimate for the Guildford rental area")
	expect.Equal(t, e.Warning(e.Week), "")
	expect.Contains(t, e.Warning(e.Week+1), "above the estimated rent cap")
	for postcode, said := range map[string]string{"CF10 1AA": "outside England", "GU99": "no rents for GU99", "Guildford": "Enter a postcode"} {
		_, err := signup.EstimateFor(ref, postcode, today)
		expect.Contains(t, core.Sentence(err), said)
	}
}
