package sqlite_test

import (
	"testing"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

func TestErasingAFormerGuestReachesBothImportedRecords(t *testing.T) {
	p := newPlan(t)
	var records []core.ID
	for range 2 {
		facts := core.ArrivalFacts{Group: "nurse", At: core.InstantOf(p.dates.From.Time()), Nights: 7}
		id := p.do(p.lead, arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Eve", Family: "Recent"}})
		p.do(p.lead, arrivals.CloseArrival{Arrival: id})
		records = append(records, id)
	}
	p.do(p.lead, twinDuties{imports.Twins{Kind: core.AggregateArrival, First: records[0], Other: records[1]}})
	p.do(p.lead, amend.EraseSubject{Subject: records[0]})
	p.equal(sure(p.lead.ArrivalDetail(t.Context(), records[1])).Given, "")
}

type twinDuties struct{ imports.Twins }

func (d twinDuties) Decide(v command.View) ([]core.Draft, error) { return d.Duties(v) }
