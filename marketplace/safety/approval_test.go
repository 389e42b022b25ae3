package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

var hostChecks = safety.UsualPolicy().Host

func checks(c safety.Checks, people ...*markettest.Device) safety.Approve {
	approve := safety.Approve{Checks: c}
	for _, d := range people {
		approve.People = append(approve.People, d.Person)
	}
	return approve
}

func (s *scheme) approval(of *markettest.Device) safety.Approval {
	s.t.Helper()
	return read(s, s.lea, safety.ApprovalOf, of.Person)
}

func (s *scheme) require() {
	policy := safety.UsualPolicy()
	policy.Required = true
	s.do(s.cora, policy)
}

func TestAHostIsApprovedOnceEveryCheckIsThere(t *testing.T) {
	s := newScheme(t)
	expect.Equal(t, s.clearance(s.otto, s.room).Unapproved, "This host has not been approved yet.")
	first := checks(hostChecks&^safety.CheckHome, s.hana)
	first.On = s.Today() - 100
	s.do(s.lea, first)
	expect.Equal(t, read(s, s.hana, safety.ApprovalOf, core.ID{}).OwnProgress(), "Waiting for your home visit")
	s.do(s.lea, checks(safety.CheckHome, s.hana))

	a := s.approval(s.hana)
	expect.Equal(t, a.State, safety.Approved)
	expect.Equal(t, a.Until, core.DateOf(first.On.Time().AddDate(2, 0, 0)), "two years from the oldest check")
	expect.Len(t, a.Made, 4)
	expect.Equal(t, s.clearance(s.otto, s.room), command.Clearance{})
	other := read(s, s.otto, safety.ApprovalOf, s.hana.Person)
	expect.Equal(t, other.State, safety.Approved)
	expect.Len(t, other.Made, 0, "another trust sees no checks")
	expect.Len(t, all(s, s.vic, safety.Approvals), 1, "a volunteer sees only himself")

	s.AdvanceTo(a.Until - 61)
	expect.Len(t, s.attention(s.lea).Renewals, 0)
	s.AdvanceTo(a.Until - 60)
	expect.Len(t, s.attention(s.lea).Renewals, 1)
	expect.Len(t, s.attention(s.otto).Renewals, 0)
	s.AdvanceTo(a.Until + 1)
	expect.Equal(t, s.approval(s.hana).State, safety.Expired)
	expect.Contains(t, s.clearance(s.otto, s.room).Unapproved, "expired on "+a.Until.Long())
}

func TestWhoMayRecordChecks(t *testing.T) {
	s := newScheme(t, core.RoleLead)
	expect.Contains(t, s.refused(s.hana, checks(hostChecks, s.vic, s.hana), core.NotAllowed), "your own checks")
	s.refused(s.otto, checks(hostChecks, s.hana), core.NotAllowed)
	s.refused(s.vic, checks(hostChecks, s.hana), core.NotAllowed)
	s.refused(s.lea, safety.Approve{People: []core.ID{s.hana.Person}, Checks: hostChecks, On: s.Today() + 1}, core.Invalid)
	s.refused(s.lea, safety.UsualPolicy(), core.NotAllowed)

	s.hana.Write(core.Draft{Fact: &core.MemberChecked{Person: s.hana.Person, Org: "RA2", AnyHome: s.Today() + 9}})
	s.otto.Write(core.Draft{Fact: &core.MemberChecked{Person: s.hana.Person, Org: "RXX", AnyHome: s.Today() + 9}})
	expect.Equal(t, s.approval(s.hana).State, safety.Waiting, "entries that no command would write")
}

func TestANewHomeNeedsItsOwnVisit(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, checks(hostChecks, s.hana))
	sameHome, newHome := s.hana.Room(inHome(s.Room(s.room).Facts.Home)), s.hana.Room()
	expect.Equal(t, s.clearance(s.lea, sameHome).Unapproved, "")
	expect.Equal(t, s.clearance(s.lea, newHome).Unapproved, "This host has not been approved for this home yet.")
	expect.Equal(t, s.approval(s.hana).Progress(), "Waiting for home visit")
	s.do(s.lea, safety.Approve{People: []core.ID{s.hana.Person}, Checks: safety.CheckHome, Room: newHome})
	expect.Equal(t, s.approval(s.hana).State, safety.Approved)
}

func TestAVisitBeforeListingCoversOnlyTheFirstHome(t *testing.T) {
	s := newScheme(t)
	host := s.Join("New Host", "RA2", core.RoleHost)
	s.do(s.lea, checks(hostChecks, host))
	expect.Equal(t, s.approval(host).State, safety.Approved)
	first := host.Room()
	s.Later()
	second := host.Room()
	expect.Equal(t, s.clearance(s.lea, first).Unapproved, "")
	expect.NotEqual(t, s.clearance(s.lea, second).Unapproved, "")
}

func TestADriverNeedsMoreThanAVolunteer(t *testing.T) {
	s := newScheme(t)
	buddy := s.Join("Bo Buddy", "RA2", core.RoleVolunteer)
	s.do(s.lea, checks(safety.CheckIdentity|safety.CheckHome, s.vic, buddy))
	expect.Len(t, s.approval(buddy).Made, 1, "he has no home to visit")
	expect.Equal(t, s.approval(buddy).State, safety.Approved)
	expect.Equal(t, s.approval(s.vic).Missing, safety.CheckDriving)
}

func TestARoomDoesNotHideAVolunteersApproval(t *testing.T) {
	s := newScheme(t, core.RoleVolunteer)
	s.hana.Offer()
	s.do(s.lea, checks(safety.CheckIdentity|safety.CheckDriving, s.hana))
	expect.Equal(t, s.approval(s.hana).State, safety.Waiting)
	own := read(s, s.hana, func(v command.View, _ struct{}) (safety.Approval, error) { return safety.OwnHelpApproval(v) }, struct{}{})
	expect.Equal(t, own.State, safety.Approved)
}

func TestAnUnapprovedHostsRoomCanBeRequestedButNotConfirmed(t *testing.T) {
	s := newScheme(t)
	s.require()
	expect.Contains(t, s.clearance(s.otto, s.room).Warning(), "can be requested, but the booking cannot be confirmed")
}

func TestChecksRecordedOfflineAddUp(t *testing.T) {
	s := newScheme(t)
	second := s.Join("Second Lead", "RA2", core.RoleLead)
	second.Offline()
	s.do(second, checks(safety.CheckHome|safety.CheckHousehold, s.hana))
	s.do(s.lea, checks(safety.CheckIdentity|safety.CheckReference, s.hana))
	second.Online()
	s.duties()
	expect.Equal(t, s.clearance(s.otto, s.room).Unapproved, "")
}

func TestAMistakenCheckCanBeWithdrawn(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, checks(hostChecks, s.hana))
	withdraw := checks(safety.CheckHome, s.hana)
	withdraw.Withdraw = true
	s.do(s.lea, withdraw)
	expect.Equal(t, s.approval(s.hana).Missing, safety.CheckHome)
	expect.NotEqual(t, s.clearance(s.otto, s.room).Unapproved, "")
}

func TestApprovalsFollowThePolicy(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, checks(hostChecks, s.hana))
	policy := safety.UsualPolicy()
	policy.Host |= safety.CheckDBS
	s.do(s.cora, policy)
	s.duties()
	expect.Equal(t, s.approval(s.hana).Progress(), "Waiting for DBS check")
	s.do(s.cora, safety.UsualPolicy())
	s.duties()
	expect.Equal(t, s.approval(s.hana).State, safety.Approved)
}

func TestCompulsoryApproval(t *testing.T) {
	s := newScheme(t)
	next := s.lea.Request(s.room, s.lea.Arrival(), s.Stay(40, 14))
	s.do(s.hana, bookings.AcceptBooking{Booking: next})
	s.require()
	expect.Contains(t, s.refused(s.lea, bookings.ConfirmBooking{Booking: next}, core.Refused), "not been approved")
	s.refused(s.lea, volunteers.AskVolunteer{Offer: s.offer, Arrival: s.ada}, core.Refused)
	s.refused(s.lea, bookings.CallHosts{
		Arrivals: []core.ID{s.lea.Arrival()}, Rooms: []core.ID{s.room}, Nights: s.Stay(70, 14),
	}, core.Refused)
	expect.Equal(t, s.attention(s.lea).Unchecked, 2)
	expect.Len(t, s.attention(s.lea).Displaced, 0, "an agreed stay is left alone")

	hall := s.lea.Room(func(c *rooms.ListRoom) {
		c.Facts.Supply, c.Facts.HostOrg, c.Facts.Import = core.SupplyTrust, "RA2", [16]byte{1}
	})
	expect.Equal(t, s.clearance(s.lea, hall).Barred(), false, "a trust's own room")

	s.do(s.lea, checks(hostChecks, s.hana))
	s.do(s.lea, bookings.ConfirmBooking{Booking: next})
}

func TestParseChecks(t *testing.T) {
	got, err := safety.ParseChecks("identity", " DBS")
	expect.NoError(t, err)
	expect.Equal(t, got.Codes(), []string{"identity", "dbs"})
	_, err = safety.ParseChecks("passport")
	expect.Equal(t, core.CodeOf(err), core.Invalid)
}
