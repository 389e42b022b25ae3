package pack

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestAPackExplainsAtMostOneKindOfTenure(t *testing.T) {
	for premises, want := range map[m.Premises]string{m.PremisesUnknown: "Ask your recruitment lead", m.MainHome: "Excluded occupier"} {
		var s stay
		s.room.Facts.Supply, s.room.Facts.Shared = m.SupplyHome, m.SharedYes
		s.room.Declarations = []m.Declaration{{Premises: premises}}
		rights := s.housingRights(m.NewDate(2027, 1, 14))
		expect.Contains(t, rights, want)
		expect.Equal(t, len((&Pack{stays: []stay{s}}).missingRights()) > 0, premises == m.PremisesUnknown)
		for _, other := range []string{"assured tenant", "basic protection", "gov.uk"} {
			expect.Lacks(t, rights, other)
		}
	}
}

func TestGasRulesAreLeftOutOnlyIfNoHomeHasGas(t *testing.T) {
	var electric, unknown stay
	electric.room.Facts.Guards, electric.room.Safety = m.SafetyDated, map[m.Field]string{m.FieldSmokeAlarm: "2027-01-04"}
	on := m.NewDate(2027, 1, 14)
	expect.Equal(t, gasRules([]stay{electric}, on), "")
	expect.Contains(t, gasRules([]stay{electric, unknown}, on), "Gas Safe")
}
