package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestStartersAreFoundOnlyByThoseWhoLookAfterThem(t *testing.T) {
	p := storetest.NewPlan(t)
	outsider := storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Lena Moss", "RA2", core.RoleLead)
	storetest.AddArrival(t, p.Founder, p.Clock, "RXX")
	firstDay, lead := p.Dates.From+7, p.Person(p.Lead)
	storetest.Do(t, p.Lead, arrivals.TickStep{Arrival: p.Guest, Step: core.DayStart, State: core.StepPlanned, On: firstDay})
	count := func(s *sqlite.Store, f guests.ArrivalFilter) int {
		return storetest.Must(s.CountArrivals(t.Context(), f))
	}
	starter := func(s *sqlite.Store) arrivals.Starter {
		return storetest.Must(s.Starters(t.Context(), []core.ID{p.Guest}))[p.Guest]
	}

	for search, manager := range map[string]arrivals.NameTeam{"marsh cleo": {Name: "Cleo Marsh"}, "sian": {Person: p.Person(p.Host)}} {
		manager.Arrival, manager.Role = p.Guest, core.TeamManager
		storetest.Do(t, p.Lead, manager)
		storetest.ExchangeAll(t, p.Founder, p.Lead, p.Host, outsider)
		expect.Equal(t, count(p.Lead, guests.ArrivalFilter{Manager: search}), 1)
		expect.Equal(t, count(p.Lead, guests.ArrivalFilter{Text: search, OrManager: true}), 1)
		expect.Equal(t, count(p.Lead, guests.ArrivalFilter{Text: search}), 0)
		expect.Equal(t, count(outsider, guests.ArrivalFilter{Manager: search}), 0)
	}
	expect.Equal(t, count(p.Lead, guests.ArrivalFilter{Lead: lead}), 1)
	expect.Equal(t, storetest.Must(p.Lead.ArrivalLeads(t.Context(), "RXX"))[lead], "Tom Price")
	expect.Equal(t, len(storetest.Must(p.Host.ArrivalLeads(t.Context(), ""))), 0)
	expect.Equal(t, starter(p.Lead).FirstDay, firstDay)
	expect.Equal(t, starter(outsider), arrivals.Starter{Lead: starter(p.Lead).Lead})
	expect.Equal(t, starter(p.Host), arrivals.Starter{})

	p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.At += 14 * 24 * 60 * 60 })
	expect.Equal(t, starter(p.Lead).FirstDay, 0, "she now lands after that day")
}
