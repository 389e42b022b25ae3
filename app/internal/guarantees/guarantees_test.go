package guarantees_test

import (
	"context"
	"testing"

	"settle.example/settle/app/internal/guarantees"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

type source struct {
	*markettest.Device
	rows []m.ArrivalRow
}

func (s source) Arrivals(context.Context, m.ArrivalFilter) ([]m.ArrivalRow, error) {
	return s.rows, nil
}

func (s source) WithView(_ context.Context, read func(m.View) error) error { return read(s.View()) }

func TestOnlyTheTrustsInvolvedListAGuarantee(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Ruth", "RXX", m.RoleLead)
	var rows []m.ArrivalRow
	for _, home := range []m.NextHome{
		{Guarantor: m.GuarantorAgreed, Org: "RTP"},
		{Guarantor: m.GuarantorAsked, Org: "RXX"},
		{Guarantor: m.GuarantorRefused, Org: "RXX"},
		{Guarantor: m.GuarantorAgreed}, // a relative
	} {
		id := lead.Arrival()
		lead.Do(m.PlanNextHome{Arrival: id, Home: home})
		rows = append(rows, m.ArrivalRow{Arrival: id})
	}
	for reader, want := range map[*markettest.Device]int{
		lead: 2, w.Founder: 2,
		w.Join("Tom", "RTP", m.RoleLead): 1,
		w.Join("Una", "RA2", m.RoleLead): 0,
		w.Join("Sam", "RXX", m.RoleHost): 0,
	} {
		all, err := guarantees.Read(t.Context(), source{reader, rows})
		expect.NoError(t, err)
		expect.Len(t, all, want)
	}
}
