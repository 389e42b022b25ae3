package replication_test

import (
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
)

func TestARemovedDeviceStillKnowsAfterARestartOffline(t *testing.T) {
	first := found(t)
	a := start(t, first)
	second := join(t, invited(t, first, lead, at(first, a)))
	once(t, second)
	do(t, first, revoke{second.Device()})
	eventually(t, "the first has no link any more", func() bool { return a.Status().Linked() == 0 })
	b := start(t, second)
	eventually(t, "the second knows why", func() bool { return b.Status().Trouble == replication.TroubleRevoked })
	stop(t, b)
	stop(t, a)

	b = start(t, second)
	b.Look(t.Context())
	stop(t, b)
	status, err := replication.CurrentStatus(t.Context(), second)
	expect.NoError(t, err)
	expect.Equal(t, status.Trouble, replication.TroubleRevoked)
	expect.NoError(t, replication.JoinAgain(t.Context(), second, invited(t, first, lead)))
}
