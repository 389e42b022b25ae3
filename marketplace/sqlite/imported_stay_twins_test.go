package sqlite_test

import (
	"testing"

	m "settle.example/settle/marketplace"
)

func TestErasingAFormerGuestReachesBothImportedRecords(t *testing.T) {
	p := newPlan(t)
	var records []m.ID
	for range 2 {
		facts := m.ArrivalFacts{Group: "nurse", At: m.InstantOf(p.dates.From.Time()), Nights: 7}
		id := p.do(p.lead, m.RecordArrival{Facts: facts, Personal: m.Personal{Given: "Eve", Family: "Recent"}})
		p.do(p.lead, m.CloseArrival{Arrival: id})
		records = append(records, id)
	}
	p.do(p.lead, twinDuties{m.Twins{Kind: m.AggregateArrival, First: records[0], Other: records[1]}})
	p.do(p.lead, m.EraseSubject{Subject: records[0]})
	p.equal(sure(p.lead.ArrivalDetail(t.Context(), records[1])).Given, "")
}

type twinDuties struct{ m.Twins }

func (d twinDuties) Decide(v m.View) ([]m.Draft, error) { return d.Duties(v) }
