package replication_test

import (
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
)

// TestAnInvitationIsTriedAgain by a second computer: it is told what to do, whoever looks at the invitations where it
// called sees it, and the first goes on.
func TestAnInvitationIsTriedAgain(t *testing.T) {
	first := found(t)
	a := start(t, first)
	defer stop(t, a)
	i := invited(t, first, lead, at(first, a))
	second := join(t, i)
	b := start(t, second)
	defer stop(t, b)
	member(t, second)
	equal(t, first, second)
	before := digest(t, first)

	third := join(t, i)
	c := start(t, third)
	defer stop(t, c)
	eventually(t, "the second user is told", func() bool {
		s := c.Status()
		return s.Trouble == replication.TroubleUsed && s.TroubleAt == a.Address()
	})
	rows, err := first.Invitations(t.Context())
	expect.NoError(t, err) // the registrar is told
	expect.Len(t, rows, 1)
	expect.Len(t, rows[0].Again, 1)
	try := rows[0].Again[0]
	expect.Equal(t, try.Device, third.Device())
	expect.Equal(t, try.From, "127.0.0.1")
	expect.Equal(t, try.At.IsZero(), false)
	if digest(t, first) != before {
		t.Error("something of it is in the log")
	}
	do(t, second, anArrival())
	equal(t, first, second)
	rows, err = second.Invitations(t.Context()) // it was not sent on
	expect.NoError(t, err)
	expect.Len(t, rows, 1)
	expect.Len(t, rows[0].Again, 0)
}
