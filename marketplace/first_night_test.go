package marketplace_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestWhenALandingMovesTheFirstNight(t *testing.T) {
	from := m.NewDate(2027, 1, 21)
	lands := func(days m.Date, keptFor ...m.Date) *m.Arrival {
		a := &m.Arrival{Facts: m.ArrivalFacts{At: m.LandingOn(from + days)}}
		for _, day := range keptFor {
			a.Arranged = append(a.Arranged, m.Arrangement{Gap: m.GapAstray, Days: m.Range{From: from + day, To: from + day + 1}})
		}
		return a
	}
	asBooked := m.FirstNight{On: from, AtDoor: from}
	for name, c := range map[string]struct {
		guests []*m.Arrival
		want   m.FirstNight
	}{
		"the night before":             {[]*m.Arrival{lands(1)}, m.FirstNight{On: from, AtDoor: from + 1}},
		"late":                         {[]*m.Arrival{lands(2)}, m.FirstNight{On: from + 2, AtDoor: from + 2, Undecided: true}},
		"kept":                         {[]*m.Arrival{lands(7, 7)}, m.FirstNight{On: from, AtDoor: from + 7, Kept: true}},
		"kept, and then later still":   {[]*m.Arrival{lands(9, 7)}, m.FirstNight{On: from + 9, AtDoor: from + 9, Undecided: true}},
		"after the last night":         {[]*m.Arrival{lands(28, 28)}, m.FirstNight{On: from, AtDoor: from, Undecided: true}},
		"a sharer is on time":          {[]*m.Arrival{lands(7), lands(0)}, asBooked},
		"only kept for a later sharer": {[]*m.Arrival{lands(7, 7), lands(3)}, m.FirstNight{On: from + 3, AtDoor: from + 3, Undecided: true}},
	} {
		expect.Equal(t, m.FirstNightOf(m.Range{From: from, To: from + 28}, c.guests...), c.want, name)
	}
}
