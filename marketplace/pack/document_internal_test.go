package pack

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestAPackExplainsAtMostOneKindOfTenure(t *testing.T) {
	for premises, want := range map[core.Premises]string{core.PremisesUnknown: "Ask your recruitment lead", core.MainHome: "Excluded occupier"} {
		var s stay
		s.room.Facts.Supply, s.room.Facts.Shared = core.SupplyHome, core.SharedYes
		s.room.Declarations = []core.Declaration{{Premises: premises}}
		rights := s.housingRights(core.NewDate(2027, 1, 14))
		expect.Contains(t, rights, want)
		expect.Equal(t, len((&Pack{stays: []stay{s}}).missingRights()) > 0, premises == core.PremisesUnknown)
		for _, other := range []string{"assured tenant", "basic protection", "gov.uk"} {
			expect.Lacks(t, rights, other)
		}
	}
}

func TestGasRulesAreLeftOutOnlyIfNoHomeHasGas(t *testing.T) {
	var electric, unknown stay
	electric.room.Facts.Guards, electric.room.Safety = core.SafetyDated, map[core.Field]string{core.FieldSmokeAlarm: "2027-01-04"}
	on := core.NewDate(2027, 1, 14)
	expect.Equal(t, gasRules([]stay{electric}, on), "")
	expect.Contains(t, gasRules([]stay{electric, unknown}, on), "Gas Safe")
}
