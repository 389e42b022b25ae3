package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

func TestAnUnhappyHostNeedsALeadUntilFollowedUp(t *testing.T) {
	s := newScheme(t, m.RoleLead)
	ours, followUp := []string{"RA2"}, safety.FollowUpHost{Booking: s.booking}
	waiting := func() int { return len(read(s, s.lea, safety.AttentionOf, ours).UnhappyHosts) }
	says := func(going safety.Going, again m.Wish) {
		s.do(s.hana, safety.Answers{Booking: s.booking, From: m.SideHost, Safe: m.WishYes, Going: going, Again: again})
	}
	s.do(s.lea, s.answers(m.SideGuest, m.WishYes))
	says(safety.GoingOK, m.WishYes)
	expect.Equal(t, waiting(), 0)
	s.refused(s.lea, followUp, m.Refused)

	says(safety.GoingBadly, m.WishNo)
	says(safety.GoingWell, m.WishUnsaid)
	expect.Equal(t, waiting(), 1, "she has not changed her mind about hosting again")
	expect.Len(t, read(s, s.hana, safety.AttentionOf, ours).UnhappyHosts, 0)
	expect.Len(t, read(s, s.otto, safety.AttentionOf, ours).UnhappyHosts, 0)
	s.refused(s.hana, followUp, m.NotAllowed)
	s.do(s.cora, followUp)
	expect.Equal(t, waiting(), 0)

	says(safety.GoingBadly, m.WishYes)
	expect.Equal(t, waiting(), 1)
	says(safety.GoingWell, m.WishYes)
	expect.Equal(t, waiting(), 0)
	s.do(s.hana, s.answers(m.SideHost, m.WishNo))
	expect.Equal(t, waiting(), 0, "the incident is the task")
}
