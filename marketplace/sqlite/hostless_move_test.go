package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestARoomWithNoNamedHostLeavesItsChecksAtTheOldHouse(t *testing.T) {
	for supply, keeps := range map[m.Supply]bool{m.SupplyHome: false, m.SupplyTrust: true} {
		p := newPlan(t)
		facts := room().Facts
		facts.HostOrg, facts.Supply, facts.Import = "RA2", supply, m.ImportKey(m.AggregateRoom, "RA2", "N1")
		p.do(p.founder, m.ImportRoom{Facts: facts, Words: m.RoomWords{Title: "Back bedroom"}, Week: 98_00, Address: "2 Elm Row"})
		id := sure(p.founder.Rooms(ctx, m.RoomFilter{Text: "Back bedroom"}))[0].Room
		listed, checked := sure(p.founder.RoomDetail(ctx, id)), m.DateOf(p.c.now)
		do(t, p.founder, m.ChangeRoom{Room: id, Facts: listed.Facts, Safety: &m.RoomSafety{VouchedBy: "Ann", Gas: checked, SmokeAlarm: checked, COAlarm: checked}})

		do(t, p.founder, m.ChangeHome{Home: listed.Facts.Home, Address: "90 Station Approach", Was: &m.HomeRow{}})
		moved := sure(p.founder.RoomDetail(ctx, id))
		expect.Equal(t, moved.SafetyAnswers().Gas == checked, keeps, supply)
	}
}

func TestARoomThatLeadsManageLeavesItsChecksWhenItsHostMoves(t *testing.T) {
	for address, hostCanRead := range map[string]bool{"14 Elm Row, GU2 7XX": true, "77 New Street, Farnham GU9 7XX": false} {
		p := newPlan(t)
		checked, host := m.DateOf(p.c.now)+1, p.person(p.host)
		p.c.set(checked)
		list := func(title string) m.RoomDetail {
			facts := room().Facts
			facts.HostOrg, facts.Import = "RA2", m.ImportKey(m.AggregateRoom, "RA2", title)
			p.do(p.founder, m.ImportRoom{Facts: facts, Words: m.RoomWords{Title: title}, Week: 98_00, Owner: host, Address: "2 Elm Row, GU2 7XX"})
			return sure(p.founder.RoomDetail(ctx, sure(p.founder.Rooms(ctx, m.RoomFilter{Text: title}))[0].Room))
		}
		managed, other := list("Back bedroom"), list("Attic")
		safety := m.RoomSafety{VouchedBy: "Ann", Gas: checked, SmokeAlarm: checked, COAlarm: checked, Electrical: checked}
		p.do(p.founder, m.ChangeRoom{Room: managed.ID, Facts: managed.Facts, Safety: &safety})
		if hostCanRead {
			p.do(p.host, m.ClaimRoom{Room: other.ID, Home: other.Facts.Home})
			p.meet() // a lead's computer passes the address on
		}
		lacksChecks := func() bool { return new(sure(p.founder.RoomDetail(ctx, managed.ID))).Facts.Lacks().SafetyDates }
		expect.Equal(t, lacksChecks(), false)

		p.do(p.host, m.SayIfMoved{Command: m.ChangeHome{Home: managed.Facts.Home, LodgerLimit: 2, Address: address}, Moved: true, IfUnsure: true})
		expect.Equal(t, lacksChecks(), true, address)
		expect.Equal(t, sure(p.founder.RoomDetail(ctx, managed.ID)).Facts.Host, host, "so that they can enter the new checks")
	}
}
