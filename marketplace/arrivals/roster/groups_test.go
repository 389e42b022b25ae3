package roster_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestWhenABedIsNeeded(t *testing.T) {
	now := core.InstantOf(time.Date(2027, 1, 14, 9, 0, 0, 0, time.UTC))
	day, present := now.Date(), core.Span{From: now, Until: now + 1}
	for name, c := range map[string]struct {
		cause     command.GapCause
		shows     core.Span
		requested []core.Range
		want      core.Date
	}{
		"landed long ago":           {shows: present, want: day},
		"the nights are over":       {shows: core.Span{Until: now}},
		"a host is being asked":     {shows: present, requested: []core.Range{{From: day, To: day + 20}}},
		"for the first nights only": {shows: present, requested: []core.Range{{From: day, To: day + 5}}, want: day + 5},
		"did not arrive":            {shows: present, cause: command.CauseNotCome, want: day},
		"the dates need checking":   {shows: present, cause: command.CauseMoved, want: day},
	} {
		gap := command.Gap{Kind: core.GapBed, Cause: c.cause, Nights: core.Range{From: day - 100, To: day + 20}, Holds: present, Shows: c.shows}
		expect.Equal(t, roster.BedNeeded([]command.Gap{gap}, c.requested, now).Nights.From, c.want, name)
		expect.Equal(t, roster.WithoutBed([]command.Gap{gap}, now), c.shows == present, name)
	}
}
