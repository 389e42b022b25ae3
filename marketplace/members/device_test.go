package members_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/members"
)

func TestRevokeDevice(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, other := w.Join("Tom Price", "RXX", core.RoleLead), w.Join("Eve", "RA2", core.RoleHost)
	laptop := lead.Second()
	lead.Arrival()
	head := lead.View().Head(lead.ID)
	tooMany, none := head+1, uint64(0)
	_, err := other.Try(members.RevokeDevice{Device: lead.ID})
	fixture.ExpectError(t, err, core.NotAllowed, "Only a Settle registrar (who manages access) or a coordinator")
	_, err = w.Founder.Try(members.RevokeDevice{Device: core.DeviceID{9}})
	fixture.ExpectError(t, err, core.NotFound, "has not joined this system")
	_, err = w.Founder.Try(members.RevokeDevice{Device: w.Founder.ID})
	fixture.ExpectError(t, err, core.Refused, "no other computer belongs to a Settle registrar")
	_, err = w.Founder.Try(members.RevokeDevice{Device: lead.ID, LastGood: &tooMany})
	fixture.ExpectError(t, err, core.Invalid, "Enter that number or a lower one")
	_, err = lead.Try(members.RevokeDevice{Device: lead.ID, LastGood: &none})
	fixture.ExpectError(t, err, core.Refused, "Use a different computer")
	laptop.Do(members.RevokeDevice{Device: lead.ID, Reason: core.ReasonOther}) // their own, lost
	d := w.System().Devices[lead.ID]
	expect.NotEqual(t, d, nil)
	expect.Equal(t, d.Revoked, true)
	expect.Equal(t, d.LastGood, head)
	if a := w.Arrival(w.ArrivalIDs()[0]); a == nil {
		t.Error("what it wrote before has gone")
	}
	if _, err := w.Founder.Try(members.RevokeDevice{Device: lead.ID}); core.CodeOf(err) != core.Refused {
		t.Errorf("revoked twice: %v", err)
	}
	w.Founder.Do(members.RevokeDevice{Device: lead.ID, LastGood: &none}) // earlier than first thought
	expect.Equal(t, w.System().Devices[lead.ID], nil)
	expect.Len(t, w.System().Gone, 1)
}
