package find_test

import (
	"testing"

	"pgregory.net/rapid"

	"settle.example/settle/app/screen/find"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestARouteKeepsWhatWasAskedFor(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		c := find.Criteria{
			Near: rapid.SampledFrom([]string{"", "RA201", "GU2", "Guildford (GU)"}).Draw(t, "near"), Within: rapid.IntRange(0, 1000).Draw(t, "within"),
			MaxWeek: core.Pence(rapid.IntRange(0, 100_000).Draw(t, "rent")), Features: core.Features(rapid.Uint32Range(0, 1<<22-1).Draw(t, "features")),
			Dates: core.Range{From: on(1, rapid.IntRange(1, 31).Draw(t, "from")), To: on(2, 20)},
		}
		own := rapid.Bool().Draw(t, "own bathroom")
		back, ownBack := find.Noted(c, own)
		expect.Equal(t, back, c)
		expect.Equal(t, ownBack, own)
	})
}
