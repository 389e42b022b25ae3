//go:build trials

package demo_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

func approvals(t *testing.T, s *sqlite.Store) {
	all, err := safety.ReadAll(t.Context(), s, safety.Approvals)
	expect.NoError(t, err)
	exceptions := map[string]string{}
	for _, a := range all {
		if a.State != safety.Approved || a.Until < core.DateOf(demoNow)+60 {
			exceptions[a.Name] = a.Progress()
		}
	}
	expect.AtLeast(t, len(all), 20)
	expect.Equal(t, len(exceptions), 5, exceptions)
	expect.Equal(t, exceptions["Alison Reeve"], "Waiting for home visit")
	expect.Equal(t, exceptions["Daniel Osei"], "Approved until 29 December 2026")
	expect.Equal(t, exceptions["Carol Deakin"], "Approval expired on 12 November 2026")
	policy, err := safety.ReadAll(t.Context(), s, safety.PolicyOf)
	expect.NoError(t, err)
	expect.Equal(t, policy.Required, false)
}

func incidents(t *testing.T, s *sqlite.Store) {
	all, err := safety.ReadAll(t.Context(), s, safety.Incidents)
	expect.NoError(t, err)
	expect.Len(t, all, 3)
	unsafe, owned, closed := all[0], all[1], all[2]
	expect.Equal(t, unsafe.Title, "Safety incident about Lucy Amankwah")
	expect.Equal(t, unsafe.Stopped, unsafe.Person)
	expect.Equal(t, unsafe.OwnerName, "")
	expect.Equal(t, owned.Open, true)
	expect.Equal(t, owned.OwnerName, "Helen Marsh")
	expect.Contains(t, closed.Outcome, "working again")
	expect.Len(t, closed.History, 3)
	displaced, err := safety.ReadAll(t.Context(), s, safety.DisplacedGuests)
	expect.NoError(t, err)
	expect.Len(t, displaced, 1)
	expect.Equal(t, displaced[0].Booking.ID, unsafe.Booking)
}
