package intake_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

func TestAJourneyNeedsANamedHospital(t *testing.T) {
	w := newTrust(t)
	bus := []core.Commute{{Site: "RA201", By: "bus", Minutes: 25}}
	for _, c := range []struct {
		headings, cells string
		want            []core.Commute
	}{
		{"Minutes to Royal Surrey County Hospital", "22 mins by bus", bus},
		{"Minutes to hospital,Nearest hospital,Transport", "25,Royal Surrey County Hospital,Bus", bus},
		{"Minutes to RA201,Minutes to St Peter’s Hospital", "Bus 25 mins,Car only", append(bus, core.Commute{Site: "RTK01", By: "none"})},
		{"Minutes to RA201,Transport", "10,Car", nil},
		{"Minutes to RA201 (by car)", "10", nil},
		{"Minutes to hospital", "25", nil},
	} {
		room := w.preview("rooms", noraWith(c.headings, c.cells)).Commands[0].(imports.ImportRoom)
		expect.Equal(t, room.Commutes, c.want, c.headings)
	}
	expect.Contains(t, strings.Join(w.preview("rooms", noraWith("Minutes to hospital", "25")).Cautions, " "), "which hospital")
}
