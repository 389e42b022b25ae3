package roster_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/feature/roster"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestWhenABedIsNeeded(t *testing.T) {
	now := m.InstantOf(time.Date(2027, 1, 14, 9, 0, 0, 0, time.UTC))
	day, present := now.Date(), m.Span{From: now, Until: now + 1}
	for name, c := range map[string]struct {
		cause     m.GapCause
		shows     m.Span
		requested []m.Range
		want      m.Date
	}{
		"landed long ago":           {shows: present, want: day},
		"the nights are over":       {shows: m.Span{Until: now}},
		"a host is being asked":     {shows: present, requested: []m.Range{{From: day, To: day + 20}}},
		"for the first nights only": {shows: present, requested: []m.Range{{From: day, To: day + 5}}, want: day + 5},
		"did not arrive":            {shows: present, cause: m.CauseNotCome, want: day},
		"the dates need checking":   {shows: present, cause: m.CauseMoved, want: day},
	} {
		gap := m.Gap{Kind: m.GapBed, Cause: c.cause, Nights: m.Range{From: day - 100, To: day + 20}, Holds: present, Shows: c.shows}
		expect.Equal(t, roster.BedNeeded([]m.Gap{gap}, c.requested, now).Nights.From, c.want, name)
		expect.Equal(t, roster.WithoutBed([]m.Gap{gap}, now), c.shows == present, name)
	}
}

func TestABedThisWeekComesBeforeOlderLooseEnds(t *testing.T) {
	day := m.NewDate(2027, 1, 14)
	people := []*roster.Person{{}, {BedFrom: day + 8}, {BedFrom: day + 7}}
	roster.BedsFirst(people, day)
	expect.Equal(t, []m.Date{people[0].BedFrom, people[1].BedFrom, people[2].BedFrom}, []m.Date{day + 7, 0, day + 8})
}
