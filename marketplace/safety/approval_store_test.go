package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestOneVisitDoesNotApproveTwoHomes(t *testing.T) {
	p := storetest.NewPlan(t)
	storetest.AddRoomAt(t, p.Host, p.Clock, 1, "9 Other Road")
	p.Share()
	visit := safety.Approve{People: []core.ID{p.Person(p.Host)}, Checks: safety.AllChecks}
	p.WantRefused(p.Founder, visit, "has 2 homes")

	visit.Room = p.Room
	p.Do(p.Founder, visit)
	for _, a := range storetest.Must(safety.ReadAll(t.Context(), p.Founder, safety.Approvals)) {
		if a.Person == visit.People[0] {
			expect.Equal(t, a.Missing, safety.CheckHome)
		}
	}
	p.Do(p.Founder, safety.Approve{People: visit.People, Checks: safety.CheckIdentity, On: core.DateOf(p.Clock.Now()) - 1})
	p.Do(p.Founder, safety.Approve{People: visit.People, Checks: safety.CheckHome, Withdraw: true})
}
