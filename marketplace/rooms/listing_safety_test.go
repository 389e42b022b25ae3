package rooms_test

import (
	"testing"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

func TestSafetyChecksAreAskedOnlyWhereTheyAreNeeded(t *testing.T) {
	m := fixture.NewMarket(t, func(c *rooms.ListRoom) { c.Safety.Electrical = 0 })
	on, facts := m.Today(), m.Room(m.RoomID).Facts
	facts.Shared = core.SharedNo
	_, err := m.Host.Try(rooms.ChangeRoom{Room: m.RoomID, Facts: facts})
	fixture.ExpectError(t, err, core.Refused, "must meet all the listing conditions")
	for _, c := range []struct {
		name   string
		shared core.Shared
		safety rooms.RoomSafety
		live   bool
	}{
		{"all electric", core.SharedYes, rooms.RoomSafety{NoGas: true}, true},
		{"a wood stove", core.SharedYes, rooms.RoomSafety{NoGas: true, Burner: true}, false},
		{"a gas boiler", core.SharedYes, rooms.RoomSafety{Gas: on}, false},
		{"a gas cooker alone", core.SharedYes, rooms.RoomSafety{Gas: on, NoBurner: true}, true},
		{"nothing shared", core.SharedNo, rooms.RoomSafety{NoGas: true}, false},
		{"a report of six years", core.SharedNo, rooms.RoomSafety{NoGas: true, Electrical: on - 6*365}, false},
		{"a report of four years", core.SharedNo, rooms.RoomSafety{NoGas: true, Electrical: on - 4*365}, true},
	} {
		facts.Shared, c.safety.VouchedBy, c.safety.SmokeAlarm = c.shared, "Ward manager", on
		listing := rooms.ListRoom{Facts: facts, Words: rooms.RoomWords{Title: "Garden room"}, Safety: c.safety, Week: 9000, Live: true}
		if _, err := m.Host.Try(listing); (err == nil) != c.live {
			t.Errorf("%s: %v", c.name, err)
		}
	}
}
