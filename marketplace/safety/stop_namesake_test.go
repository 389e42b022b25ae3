package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

func TestSomeoneWhoSignsUpWithAStoppedNameIsStopped(t *testing.T) {
	for name, stopped := range map[string]bool{"Hana Host": true, "HOST, Dr Hana": true, "Hana May Host": true, "Hana Holt": false} {
		t.Run(name, func(t *testing.T) {
			s := newScheme(t)
			earlier := s.Join(name, "RXX", core.RoleHost)
			s.report(safety.KindSafety)
			s.Later()
			later, lead := s.Join(name, "RXX", core.RoleHost), s.Join(name, "RXX", core.RoleLead)
			s.duties()
			isStopped := func(d *markettest.Device) bool { return read(s, s.lea, safety.Guards{}.IsStopped, d.Person) }
			expect.Equal(t, []bool{isStopped(earlier), isStopped(later), isStopped(lead)}, []bool{false, stopped, false})
			if stopped {
				expect.Contains(t, all(s, s.cora, safety.Stops)[1].ByName, "same name")
				s.do(s.cora, safety.ResumePlacements{Subject: later.Person, Note: "A different person."})
				s.duties()
				expect.Equal(t, isStopped(later), false)
			}
		})
	}
}
