package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/rooms"
)

func TestARoomWithNoNamedHostLeavesItsChecksAtTheOldHouse(t *testing.T) {
	for supply, keeps := range map[core.Supply]bool{core.SupplyHome: false, core.SupplyTrust: true} {
		p := newPlan(t)
		facts := room().Facts
		facts.HostOrg, facts.Supply, facts.Import = "RA2", supply, core.ImportKey(core.AggregateRoom, "RA2", "N1")
		p.do(p.founder, imports.ImportRoom{Facts: facts, Words: rooms.RoomWords{Title: "Back bedroom"}, Week: 98_00, Address: "2 Elm Row"})
		id := sure(p.founder.Rooms(t.Context(), rooms.RoomFilter{Text: "Back bedroom"}))[0].Room
		listed, checked := sure(p.founder.RoomDetail(t.Context(), id)), core.DateOf(p.c.now)
		do(t, p.founder, rooms.ChangeRoom{Room: id, Facts: listed.Facts, Safety: &rooms.RoomSafety{VouchedBy: "Ann", Gas: checked, SmokeAlarm: checked, COAlarm: checked}})

		do(t, p.founder, rooms.ChangeHome{Home: listed.Facts.Home, Address: "90 Station Approach", Was: &rooms.HomeRow{}})
		moved := sure(p.founder.RoomDetail(t.Context(), id))
		expect.Equal(t, moved.SafetyAnswers().Gas == checked, keeps, supply)
	}
}

func TestARoomThatLeadsManageLeavesItsChecksWhenItsHostMoves(t *testing.T) {
	for address, hostCanRead := range map[string]bool{"14 Elm Row, GU2 7XX": true, "77 New Street, Farnham GU9 7XX": false} {
		p := newPlan(t)
		checked, host := core.DateOf(p.c.now)+1, p.person(p.host)
		p.c.set(checked)
		list := func(title string) rooms.RoomDetail {
			facts := room().Facts
			facts.HostOrg, facts.Import = "RA2", core.ImportKey(core.AggregateRoom, "RA2", title)
			p.do(p.founder, imports.ImportRoom{Facts: facts, Words: rooms.RoomWords{Title: title}, Week: 98_00, Owner: host, Address: "2 Elm Row, GU2 7XX"})
			return sure(p.founder.RoomDetail(t.Context(), sure(p.founder.Rooms(t.Context(), rooms.RoomFilter{Text: title}))[0].Room))
		}
		managed, other := list("Back bedroom"), list("Attic")
		safety := rooms.RoomSafety{VouchedBy: "Ann", Gas: checked, SmokeAlarm: checked, COAlarm: checked, Electrical: checked}
		p.do(p.founder, rooms.ChangeRoom{Room: managed.ID, Facts: managed.Facts, Safety: &safety})
		if hostCanRead {
			p.do(p.host, rooms.ClaimRoom{Room: other.ID, Home: other.Facts.Home})
			p.meet() // a lead's computer passes the address on
		}
		lacksChecks := func() bool { return new(sure(p.founder.RoomDetail(t.Context(), managed.ID))).Facts.Lacks().SafetyDates }
		expect.Equal(t, lacksChecks(), false)

		p.do(p.host, rooms.SayIfMoved{Command: rooms.ChangeHome{Home: managed.Facts.Home, LodgerLimit: 2, Address: address}, Moved: true, IfUnsure: true})
		expect.Equal(t, lacksChecks(), true, address)
		expect.Equal(t, sure(p.founder.RoomDetail(t.Context(), managed.ID)).Facts.Host, host, "so that they can enter the new checks")
	}
}
