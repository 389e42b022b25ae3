package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/sqlite"
)

func TestStartersAreFoundOnlyByThoseWhoLookAfterThem(t *testing.T) {
	p := newPlan(t)
	outsider := invite(t, p.founder, p.c, t.TempDir(), "Lena Moss", "RA2", core.RoleLead)
	theArrival(t, p.founder, p.c, "RXX")
	firstDay, lead := p.dates.From+7, p.person(p.lead)
	do(t, p.lead, arrivals.TickStep{Arrival: p.guest, Step: core.DayStart, State: core.StepPlanned, On: firstDay})
	count := func(s *sqlite.Store, f guests.ArrivalFilter) int { return sure(s.CountArrivals(t.Context(), f)) }
	starter := func(s *sqlite.Store) arrivals.Starter {
		return sure(s.Starters(t.Context(), []core.ID{p.guest}))[p.guest]
	}

	for search, manager := range map[string]arrivals.NameTeam{"marsh cleo": {Name: "Cleo Marsh"}, "sian": {Person: p.person(p.host)}} {
		manager.Arrival, manager.Role = p.guest, core.TeamManager
		do(t, p.lead, manager)
		evenAll(t, p.founder, p.lead, p.host, outsider)
		expect.Equal(t, count(p.lead, guests.ArrivalFilter{Manager: search}), 1)
		expect.Equal(t, count(p.lead, guests.ArrivalFilter{Text: search, OrManager: true}), 1)
		expect.Equal(t, count(p.lead, guests.ArrivalFilter{Text: search}), 0)
		expect.Equal(t, count(outsider, guests.ArrivalFilter{Manager: search}), 0)
	}
	expect.Equal(t, count(p.lead, guests.ArrivalFilter{Lead: lead}), 1)
	expect.Equal(t, sure(p.lead.ArrivalLeads(t.Context(), "RXX"))[lead], "Tom Price")
	expect.Equal(t, len(sure(p.host.ArrivalLeads(t.Context(), ""))), 0)
	expect.Equal(t, starter(p.lead).FirstDay, firstDay)
	expect.Equal(t, starter(outsider), arrivals.Starter{Lead: starter(p.lead).Lead})
	expect.Equal(t, starter(p.host), arrivals.Starter{})

	p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.At += 14 * 24 * 60 * 60 })
	expect.Equal(t, starter(p.lead).FirstDay, 0, "she now lands after that day")
}
