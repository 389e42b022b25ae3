package reimport_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

func TestAnOldListDoesNotMoveALandingOrReplaceAManager(t *testing.T) {
	s := newSheet(t)
	row := func() imports.ImportArrival {
		c := s.arrivalRow("")
		c.Journey = &arrivals.ImportedJourney{Start: c.Facts.At.Date() + 7}
		c.Journey.Team[core.TeamManager] = core.TeamMember{Named: true, Name: "Olive Hart"}
		return c
	}
	s.save(s.open("arrival", "jan", 0), row())
	s.id = only(s.ArrivalIDs())
	delayed := s.Arrival(s.id).Facts
	delayed.At += 48 * 3600
	s.Founder.Do(arrivals.ChangeArrival{Arrival: s.id, Facts: delayed})
	s.Founder.Do(arrivals.NameTeam{Arrival: s.id, Role: core.TeamManager, Name: "Nia Marsh"})
	s.Founder.Do(arrivals.TickStep{Arrival: s.id, Step: core.DayStart, State: core.StepPlanned, On: delayed.At.Date() + 7})

	again := row()
	again.Facts.At, again.DayOnly = core.LandingOn(again.Facts.At.Date()), true
	s.open("arrival", "jan", 0)
	_, err := s.row.Arrival(s.id, &again)
	expect.NoError(t, err)
	expect.Equal(t, again.Facts.At, delayed.At)
	expect.Equal(t, []any{again.Journey.Team[core.TeamManager].Named, again.Journey.Start}, []any{false, core.Date(0)})
	expect.Len(t, s.row.Kept, 3)
}
