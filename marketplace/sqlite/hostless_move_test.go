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
