package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func TestOnlyAHostsOwnLeadsSeeTheirChecksAndHomes(t *testing.T) {
	s := newScheme(t, core.RoleLead)
	s.hana.Room(inHome(s.Room(s.room).Facts.Home))
	expect.Len(t, read(s, s.lea, safety.HomesOf, s.hana.Person), 1)
	expect.Len(t, read(s, s.otto, safety.HomesOf, s.hana.Person), 0)
	expect.Equal(t, read(s, s.otto, safety.ApprovalOf, s.hana.Person).Progress(), "Waiting for checks")
}

func TestAnApprovalLastsTwoYears(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, checks(hostChecks, s.hana))
	expect.Len(t, s.lea.Do(checks(hostChecks, s.hana)).Refs, 0, "the same checks again")
	last := core.DateOf(s.Now().AddDate(2, 0, 0))
	s.AdvanceTo(last)
	expect.Equal(t, s.approval(s.hana).Progress(), "Approved until "+last.Long())
	s.AdvanceTo(last + 1)
	expect.Equal(t, s.approval(s.hana).Progress(), "Approval expired on "+last.Long())
	expect.Equal(t, s.approval(s.hana).Missing, hostChecks)
}

func TestACoordinatorSeesWhoANewPolicyWouldLeaveUnapproved(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, checks(hostChecks|safety.CheckDriving, s.hana, s.vic, s.Join("Bo Buddy", "RA2", core.RoleVolunteer)))
	coordinator := s.leadingCoordinator()
	const made, missing = safety.CheckIdentity, safety.CheckDBS
	for policy, want := range map[safety.Policy]int{
		{Host: made, Volunteer: made, Driver: made}:          0,
		{Host: missing, Volunteer: made, Driver: made}:       1,
		{Host: missing, Volunteer: missing, Driver: made}:    2,
		{Host: missing, Volunteer: missing, Driver: missing}: 3,
	} {
		expect.Equal(t, read(s, coordinator, safety.UnapprovedUnder, policy), want, policy)
	}
	s.do(coordinator, safety.Policy{Host: made, Volunteer: made, Driver: made})
	expect.Equal(t, s.clearance(s.lea, s.hana.Room()).Unapproved, "", "a new home needs no visit")
}

func TestAVisitBeforeListingCanBeWithdrawnAfterwards(t *testing.T) {
	s := newScheme(t)
	host := s.Join("New Host", "RA2", core.RoleHost)
	s.do(s.lea, checks(hostChecks, host))
	s.do(s.lea, safety.Approve{People: []core.ID{host.Person}, Checks: safety.CheckHome, Room: host.Room(), Withdraw: true})
	expect.Equal(t, s.approval(host).Progress(), "Waiting for home visit")
}
