package safety_test

import (
	"errors"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
)

// locked is a computer that lacks its keys or, with an error, cannot read its disk.
type locked struct {
	command.View
	err error
}

func (v locked) Unwrap() command.View                           { return v.View }
func (v locked) Opened(core.Ref) (map[core.Field]string, error) { return nil, v.err }

func TestChecksThatCannotBeReadAreNotCalledMissing(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, checks(safety.CheckIdentity, s.hana))
	a, err := safety.ApprovalOf(locked{View: s.lea.View()}, s.hana.Person)
	expect.NoError(t, err)
	expect.Equal(t, a.Progress(), "Waiting for checks")
}

func TestAFailureToReadIsNeverAnEmptyList(t *testing.T) {
	s, broken := newScheme(t), errors.New("the disk has failed")
	s.report(safety.KindSafety)
	_, err := safety.Stops(locked{s.otto.View(), broken})
	expect.Equal(t, errors.Is(err, broken), true)
	expect.Len(t, all(s, s.otto, safety.Stops), 1, "once the disk works again")
}

func TestSomeoneIsWarnedIfNobodyCouldReadTheirReport(t *testing.T) {
	w := markettest.NewWorld(t)
	only := w.Founder // the only lead, and the host
	booking := only.Booked(only, only.Room(), only.Arrival(), w.Stay(1, 7))
	warning := func() string {
		b, err := safety.BriefingFor(only.View(), safety.Report{Booking: booking})
		expect.NoError(t, err)
		return b.Warning
	}
	expect.Contains(t, warning(), "Nobody in Settle could read")
	_, err := only.Try(safety.Answers{Booking: booking, From: core.SideHost, Safe: core.WishNo})
	expect.Equal(t, core.CodeOf(err), core.Refused)
	w.Join("New Lead", "RA2", core.RoleLead)
	expect.Contains(t, warning(), "No coordinator can read")
}

func TestALeadIsWarnedOfAComputerThatWouldPassOnNewDetails(t *testing.T) {
	s := newScheme(t)
	s.Join("Quiet Lead", "RA2", core.RoleLead)
	s.report(safety.KindSafety)
	warning := s.attention(s.lea).Displaced[0].Warning
	expect.Contains(t, warning, "cannot confirm that the stop has reached Quiet Lead.")
}

func TestAFormerLeadNoLongerReadsWhatTheyRecorded(t *testing.T) {
	s := newScheme(t)
	s.do(s.lea, s.answers(core.SideGuest, core.WishNo))
	s.do(s.cora, members.ChangeRoles{Person: s.lea.Person, Org: "RA2", Roles: core.RoleHost})
	expect.Len(t, read(s, s.lea, safety.FeedbackOn, s.booking).Given, 0)
	expect.Len(t, all(s, s.lea, safety.Incidents), 0)
	expect.Len(t, all(s, s.lea, safety.Stops), 0)
}
