package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

func TestWhichChecksFollowAMergeAndAreReturnedAfterwards(t *testing.T) {
	const waitingForAll = "Waiting for identity check, home visit, household’s agreement and reference"
	for name, c := range map[string]struct {
		address      string // of the duplicate's room, if it has one
		checkedFirst bool
		want         string
	}{
		"the same home":                      {"1 Mill Lane", false, "Approved until"},
		"the same home, seen before listing": {"1 Mill Lane", true, "Approved until"},
		"another home":                       {"9 Other Street", false, "Waiting for home visit"},
		"a visit to an unknown home":         {"", true, "Waiting for home visit"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScheme(t)
			duplicate := s.Join("H Host", "RA2", core.RoleHost)
			if c.checkedFirst {
				s.do(s.lea, checks(hostChecks, duplicate))
			}
			if c.address != "" {
				s.lea.Booked(duplicate, duplicate.Room(inHome(duplicate.Home(at(c.address)))), s.lea.Arrival(), s.Stay(40, 7))
			}
			if !c.checkedFirst {
				s.do(s.lea, checks(hostChecks, duplicate))
			}
			s.do(s.lea, safety.CarryChecks{From: duplicate.Person, To: s.hana.Person})
			expect.Contains(t, s.approval(s.hana).Progress(), c.want)
			undo := safety.ReturnChecks{From: duplicate.Person, To: s.hana.Person}
			s.do(s.lea, undo)
			expect.Equal(t, s.approval(s.hana).Progress(), waitingForAll)
		})
	}
}

func TestUndoingAMergeKeepsAPersonsOwnChecks(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, checks(safety.CheckIdentity, s.hana))
	first := s.Today()
	s.AdvanceTo(first + 1)
	s.do(s.lea, checks(safety.CheckIdentity, s.vic))
	merged := s.Written()[len(s.Written())-1].Entry.Clock
	s.do(s.lea, safety.CarryChecks{From: s.vic.Person, To: s.hana.Person})
	expect.Equal(t, s.approval(s.hana).Made[0].On, first+1)
	s.do(s.lea, checks(safety.CheckReference, s.hana))
	s.do(s.lea, safety.ReturnChecks{From: s.vic.Person, To: s.hana.Person, Merged: merged})
	expect.Equal(t, s.approval(s.hana).Made, []safety.MadeCheck{{Check: safety.CheckIdentity, On: first}, {Check: safety.CheckReference, On: first + 1}})
}

func TestAMergeIsNoWayRoundTheChecks(t *testing.T) {
	for name, prepare := range map[string]func(*scheme){
		"checks that she recorded herself": func(s *scheme) { s.do(s.hana, checks(safety.CheckIdentity, s.vic)) },
		"a check that was withdrawn": func(s *scheme) {
			s.do(s.lea, checks(safety.CheckIdentity, s.vic, s.hana))
			s.do(s.lea, safety.Approve{People: []core.ID{s.hana.Person}, Checks: safety.CheckIdentity, Withdraw: true})
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScheme(t, core.RoleLead)
			prepare(s)
			s.do(s.lea, safety.CarryChecks{From: s.vic.Person, To: s.hana.Person})
			expect.Len(t, s.approval(s.hana).Made, 0)
		})
	}
}

func TestAVisitFollowsABedOnlyWithinItsPostcode(t *testing.T) {
	for outcode, approved := range map[string]bool{"GU2": true, "GU1": false} {
		s := newScheme(t)
		s.do(s.lea, checks(hostChecks, s.hana))
		again := s.hana.Room(func(c *rooms.ListRoom) { c.Facts.Outcode = outcode })
		s.do(s.lea, safety.CarryVisit{From: s.room, To: again})
		expect.Equal(t, s.clearance(s.lea, again).Unapproved == "", approved, outcode)
	}
}
