package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

func TestStartersAreFoundOnlyByThoseWhoLookAfterThem(t *testing.T) {
	p := newPlan(t)
	outsider := invite(t, p.founder, p.c, t.TempDir(), "Lena Moss", "RA2", m.RoleLead)
	arrival(t, p.founder, p.c, "RXX")
	firstDay, lead := p.dates.From+7, p.person(p.lead)
	do(t, p.lead, m.TickStep{Arrival: p.guest, Step: m.DayStart, State: m.StepPlanned, On: firstDay})
	count := func(s *sqlite.Store, f m.ArrivalFilter) int { return sure(s.CountArrivals(t.Context(), f)) }
	starter := func(s *sqlite.Store) m.Starter { return sure(s.Starters(t.Context(), []m.ID{p.guest}))[p.guest] }

	for search, manager := range map[string]m.NameTeam{"marsh cleo": {Name: "Cleo Marsh"}, "sian": {Person: p.person(p.host)}} {
		manager.Arrival, manager.Role = p.guest, m.TeamManager
		do(t, p.lead, manager)
		evenAll(t, p.founder, p.lead, p.host, outsider)
		expect.Equal(t, count(p.lead, m.ArrivalFilter{Manager: search}), 1)
		expect.Equal(t, count(p.lead, m.ArrivalFilter{Text: search, OrManager: true}), 1)
		expect.Equal(t, count(p.lead, m.ArrivalFilter{Text: search}), 0)
		expect.Equal(t, count(outsider, m.ArrivalFilter{Manager: search}), 0)
	}
	expect.Equal(t, count(p.lead, m.ArrivalFilter{Lead: lead}), 1)
	expect.Equal(t, sure(p.lead.ArrivalLeads(t.Context(), "RXX"))[lead], "Tom Price")
	expect.Equal(t, len(sure(p.host.ArrivalLeads(t.Context(), ""))), 0)
	expect.Equal(t, starter(p.lead).FirstDay, firstDay)
	expect.Equal(t, starter(outsider), m.Starter{Lead: starter(p.lead).Lead})
	expect.Equal(t, starter(p.host), m.Starter{})

	p.change(p.lead, func(a *m.ArrivalSeen) { a.Facts.At += 14 * 24 * 60 * 60 })
	expect.Equal(t, starter(p.lead).FirstDay, 0, "she now lands after that day")
}
