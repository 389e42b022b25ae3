package payment_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestOnlyTheTrustsInvolvedListAGuarantee(t *testing.T) {
	s := smallscheme.New(t)
	lead := s.Join("Ruth", "RXX", core.RoleLead)
	for _, home := range []core.NextHome{
		{Guarantor: core.GuarantorAgreed, Org: "RTP"},
		{Guarantor: core.GuarantorAsked, Org: "RXX"},
		{Guarantor: core.GuarantorRefused, Org: "RXX"},
		{Guarantor: core.GuarantorAgreed}, // a relative
	} {
		s.Do(lead, arrivals.PlanNextHome{Arrival: s.As(lead).Guest("Ada", 35), Home: home})
	}
	for reader, want := range map[*storetest.Computer]int{
		lead: 2, s.Founder: 2,
		s.Join("Tom", "RTP", core.RoleLead): 1,
		s.Join("Una", "RA2", core.RoleLead): 0,
		s.Join("Sam", "RXX", core.RoleHost): 0,
	} {
		all, err := payment.ReadGuarantees(t.Context(), reader.Store)
		expect.NoError(t, err)
		expect.Len(t, all, want)
	}
}
