package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestARoomWithNoNamedHostLeavesItsChecksAtTheOldHouse(t *testing.T) {
	for supply, keeps := range map[core.Supply]bool{core.SupplyHome: false, core.SupplyTrust: true} {
		p := storetest.NewPlan(t)
		facts := storetest.Listing().Facts
		facts.HostOrg, facts.Supply, facts.Import = "RA2", supply, core.ImportKey(core.AggregateRoom, "RA2", "N1")
		p.Do(p.Founder, imports.ImportRoom{Facts: facts, Words: rooms.RoomWords{Title: "Back bedroom"}, Week: 98_00, Address: "2 Elm Row"})
		id := storetest.Must(p.Founder.Rooms(t.Context(), rooms.RoomFilter{Text: "Back bedroom"}))[0].Room
		listed, checked := storetest.Must(p.Founder.RoomDetail(t.Context(), id)), core.DateOf(p.Clock.Time)
		storetest.Do(t, p.Founder, rooms.ChangeRoom{Room: id, Facts: listed.Facts, Safety: &rooms.RoomSafety{VouchedBy: "Ann", Gas: checked, SmokeAlarm: checked, COAlarm: checked}})

		storetest.Do(t, p.Founder, rooms.ChangeHome{Home: listed.Facts.Home, Address: "90 Station Approach", Was: &rooms.HomeRow{}})
		moved := storetest.Must(p.Founder.RoomDetail(t.Context(), id))
		expect.Equal(t, moved.SafetyAnswers().Gas == checked, keeps, supply)
	}
}

func TestARoomThatLeadsManageLeavesItsChecksWhenItsHostMoves(t *testing.T) {
	for address, hostCanRead := range map[string]bool{"14 Elm Row, GU2 7XX": true, "77 New Street, Farnham GU9 7XX": false} {
		p := storetest.NewPlan(t)
		checked, host := core.DateOf(p.Clock.Time)+1, p.Person(p.Host)
		p.Clock.SetDay(checked)
		list := func(title string) rooms.RoomDetail {
			facts := storetest.Listing().Facts
			facts.HostOrg, facts.Import = "RA2", core.ImportKey(core.AggregateRoom, "RA2", title)
			p.Do(p.Founder, imports.ImportRoom{Facts: facts, Words: rooms.RoomWords{Title: title}, Week: 98_00, Owner: host, Address: "2 Elm Row, GU2 7XX"})
			return storetest.Must(p.Founder.RoomDetail(t.Context(), storetest.Must(p.Founder.Rooms(t.Context(), rooms.RoomFilter{Text: title}))[0].Room))
		}
		managed, other := list("Back bedroom"), list("Attic")
		safety := rooms.RoomSafety{VouchedBy: "Ann", Gas: checked, SmokeAlarm: checked, COAlarm: checked, Electrical: checked}
		p.Do(p.Founder, rooms.ChangeRoom{Room: managed.ID, Facts: managed.Facts, Safety: &safety})
		if hostCanRead {
			p.Do(p.Host, rooms.ClaimRoom{Room: other.ID, Home: other.Facts.Home})
			p.Share() // a lead's computer passes the address on
		}
		lacksChecks := func() bool {
			return new(storetest.Must(p.Founder.RoomDetail(t.Context(), managed.ID))).Facts.Lacks().SafetyDates
		}
		expect.Equal(t, lacksChecks(), false)

		p.Do(p.Host, rooms.SayIfMoved{Command: rooms.ChangeHome{Home: managed.Facts.Home, LodgerLimit: 2, Address: address}, Moved: true, IfUnsure: true})
		expect.Equal(t, lacksChecks(), true, address)
		expect.Equal(t, storetest.Must(p.Founder.RoomDetail(t.Context(), managed.ID)).Facts.Host, host, "so that they can enter the new checks")
	}
}
