package myrooms_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func TestAHostSeesTheirOwnProgress(t *testing.T) {
	h := newHosted(t)
	after := func(checks safety.Checks, want string) {
		t.Helper()
		h.Do(h.Founder, safety.Approve{People: []core.ID{h.host.Person}, Checks: checks})
		uitest.Wants(t, h.open(all).Page(), want)
	}
	after(safety.CheckIdentity|safety.CheckHousehold|safety.CheckReference, "Waiting for your home visit")
	after(safety.CheckHome, "Approved until")
}
