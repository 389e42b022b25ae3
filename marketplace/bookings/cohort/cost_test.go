package cohort_test

import (
	"context"
	"runtime"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings/cohort"
)

func TestStoppingEarlySaysWhoWasNotLookedAt(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	stop()
	p := county(320, 900).Propose(ctx, cohort.Choice{}, nil)
	whole, _, without := p.Counts()
	expect.Equal(t, []int{whole, without}, []int{300, 20})
	expect.Equal(t, p.Stopped, true)
	expect.Contains(t, p.Lines[319].Why, "You stopped the search")
}

// Memory stands in for time: listing and sorting a person's rooms takes 16 bytes for each, or more.
func TestRoomsAreListedOnceAndOnlyForThoseWhoCompete(t *testing.T) {
	const people, rooms = 400, 4000
	market := county(people, rooms)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	whole, _, _ := market.Propose(t.Context(), cohort.Choice{To: march + 6, WithinKM: cohort.UsualKM}, nil).Counts()
	runtime.ReadMemStats(&after)
	expect.Equal(t, whole, people/10)
	expect.AtMost(t, int(after.TotalAlloc-before.TotalAlloc)/(people*rooms), 7, "bytes for each person and room")
}
