package sqlite_test

import (
	"testing"

	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

func TestAnyComputerWorksOutAPersonsTasks(t *testing.T) {
	p := newPlan(t)
	p.do(p.host, m.ProposeChange{Booking: p.booking, Side: m.SideHost, Dates: m.Range{From: p.dates.From, To: p.dates.To + 1}})
	p.do(p.lead, m.RequestBooking{Room: p.room, Arrivals: []m.ID{p.guest}, Dates: m.Range{From: p.dates.To + 30, To: p.dates.To + 60}})
	for s, kind := range map[*sqlite.Store]m.TaskKind{p.lead: m.TaskAnswerChange, p.host: m.TaskAnswerRequest} {
		own := sure(s.Today(t.Context())).Tasks
		seen := sure(p.founder.Agenda(t.Context(), today.Query{Person: p.person(s), Limit: 50})).Tasks
		p.equal(len(seen), len(own))
		p.equal(seen[0].Kind, kind)
		p.equal(seen[0].About, own[0].About)
	}
	_, err := p.founder.Agenda(t.Context(), today.Query{Person: m.ID{9}})
	p.equal(m.CodeOf(err), m.NotFound)
}
