package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestWhenALandingMovesTheFirstNight(t *testing.T) {
	from := core.NewDate(2027, 1, 21)
	lands := func(days core.Date, keptFor ...core.Date) *core.Arrival {
		a := &core.Arrival{Facts: core.ArrivalFacts{At: core.LandingOn(from + days)}}
		for _, day := range keptFor {
			a.Arranged = append(a.Arranged, core.Arrangement{Gap: core.GapAstray, Days: core.Range{From: from + day, To: from + day + 1}})
		}
		return a
	}
	asBooked := bookings.FirstNight{On: from, AtDoor: from}
	for name, c := range map[string]struct {
		guests []*core.Arrival
		want   bookings.FirstNight
	}{
		"the night before":             {[]*core.Arrival{lands(1)}, bookings.FirstNight{On: from, AtDoor: from + 1}},
		"late":                         {[]*core.Arrival{lands(2)}, bookings.FirstNight{On: from + 2, AtDoor: from + 2, Undecided: true}},
		"kept":                         {[]*core.Arrival{lands(7, 7)}, bookings.FirstNight{On: from, AtDoor: from + 7, Kept: true}},
		"kept, and then later still":   {[]*core.Arrival{lands(9, 7)}, bookings.FirstNight{On: from + 9, AtDoor: from + 9, Undecided: true}},
		"after the last night":         {[]*core.Arrival{lands(28, 28)}, bookings.FirstNight{On: from, AtDoor: from, Undecided: true}},
		"a sharer is on time":          {[]*core.Arrival{lands(7), lands(0)}, asBooked},
		"only kept for a later sharer": {[]*core.Arrival{lands(7, 7), lands(3)}, bookings.FirstNight{On: from + 3, AtDoor: from + 3, Undecided: true}},
	} {
		expect.Equal(t, bookings.FirstNightOfGuests(core.Range{From: from, To: from + 28}, c.guests...), c.want, name)
	}
}
