package pack

import (
	"testing"

	"settle.example/settle/internal/expect"
	m "settle.example/settle/marketplace"
)

func TestAPackExplainsAtMostOneKindOfTenure(t *testing.T) {
	for premises, want := range map[m.Premises]string{m.PremisesUnknown: "Ask your recruitment lead", m.MainHome: "Excluded occupier"} {
		var s stay
		s.room.Facts.Supply, s.room.Facts.Shared = m.SupplyHome, m.SharedYes
		s.room.Declarations = []m.Declaration{{Premises: premises}}
		rights := s.housingRights(m.NewDate(2027, 1, 14))
		expect.Contains(t, rights, want)
		for _, other := range []string{"assured tenant", "basic protection", "gov.uk"} {
			expect.Lacks(t, rights, other)
		}
	}
}
