package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

// countingView counts the entries that are decrypted.
type countingView struct {
	command.View
	opened int
}

func (v *countingView) Opened(ref core.Ref) (map[core.Field]string, error) {
	v.opened++
	return v.View.Opened(ref)
}

func TestAnApprovalIsDecryptedOnArrivalOnlyToMergeIt(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, host := w.Join("Lea Lead", "RA2", core.RoleLead), w.Join("Hana Host", "RA2", core.RoleHost)
	changes := &safety.Changes{Lists: []command.SafetyKey{{List: safety.ListApprovals, About: host.Person}}}
	for i, check := range []safety.Checks{safety.CheckIdentity, safety.CheckReference} {
		w.Founder.Do(safety.Approve{People: []core.ID{host.Person}, Checks: check})
		v := &countingView{View: lead.View()}
		_, err := safety.Guards{}.Duties(v, changes)
		expect.NoError(t, err)
		expect.Equal(t, v.opened, 2*i)
	}
}
