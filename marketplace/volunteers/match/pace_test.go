package match_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers/match"
)

// crowd has one buddy, with a place to spare, for every 2 arrivals.
func crowd(t *testing.T, arrivals int) *world {
	w := newWorld(t)
	for i := range arrivals {
		if w.landing(i, "LHR", 0); i%2 == 0 {
			w.offers(core.OfferBuddy, 3, fmt.Sprint("Buddy ", i))
		}
	}
	return w
}

func TestMoreVolunteersDoNotMeanMoreChecksForEachPerson(t *testing.T) {
	const people = 120
	expect.AtMost(t, read(crowd(t, people), match.CountChecks, match.Choice{Kind: core.OfferBuddy})/people, 20)
}

func TestMatchingShowsProgressAndStopsAtEveryStage(t *testing.T) {
	w, choice := crowd(t, 6), match.Choice{Kind: core.OfferBuddy}
	var all []float64
	read(w, match.ProposeUntil(t.Context(), func(done float64) { all = append(all, done) }), choice)
	expect.Equal(t, slices.IsSorted(all), true)
	expect.Equal(t, all[len(all)-1], 1.0)
	for _, stopAt := range all {
		ctx, stop := context.WithCancel(t.Context())
		var reached float64
		_, err := match.Read(t.Context(), w.lead, match.ProposeUntil(ctx, func(done float64) {
			if reached = done; done == stopAt {
				stop()
			}
		}), choice)
		stop()
		expect.Equal(t, errors.Is(err, context.Canceled), true)
		expect.Equal(t, reached, stopAt)
	}
}
