package core_test

import (
	"testing"

	"settle.example/settle/marketplace/core"
)

func TestAnInstantHasTheDateOfTheClocksInLondon(t *testing.T) {
	const halfHour, year = 1800, 366 * 86400
	for _, first := range []int{1970, 2027, 2199} {
		start := core.Instant(core.NewDate(first, 1, 1)) * 86400
		for at := start; at < start+year; at += halfHour {
			for _, i := range []core.Instant{at - 1, at} {
				if got, want := i.Date(), core.DateOf(i.Time()); got != want {
					t.Fatalf("%v: got %v, want %v", i.Time(), got, want)
				}
			}
		}
	}
}
