package guarantees_test

import (
	"testing"

	"settle.example/settle/app/internal/guarantees"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/smallscheme"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
)

func TestOnlyTheTrustsInvolvedListAGuarantee(t *testing.T) {
	s := smallscheme.New(t)
	lead := s.Join("Ruth", "RXX", m.RoleLead)
	for _, home := range []m.NextHome{
		{Guarantor: m.GuarantorAgreed, Org: "RTP"},
		{Guarantor: m.GuarantorAsked, Org: "RXX"},
		{Guarantor: m.GuarantorRefused, Org: "RXX"},
		{Guarantor: m.GuarantorAgreed}, // a relative
	} {
		s.Do(lead, m.PlanNextHome{Arrival: s.As(lead).Guest("Ada", 35), Home: home})
	}
	for reader, want := range map[*storetest.Computer]int{
		lead: 2, s.Founder: 2,
		s.Join("Tom", "RTP", m.RoleLead): 1,
		s.Join("Una", "RA2", m.RoleLead): 0,
		s.Join("Sam", "RXX", m.RoleHost): 0,
	} {
		all, err := guarantees.Read(t.Context(), reader.Store)
		expect.NoError(t, err)
		expect.Len(t, all, want)
	}
}
