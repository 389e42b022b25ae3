package core_test

import (
	"testing"

	"settle.example/settle/marketplace/core"
)

func TestAUniversitysFlatNeedsTheCheck(t *testing.T) {
	b := &core.Booking{Facts: core.BookingFacts{GuestOrg: "RTP"}}
	for p, want := range map[core.Premises]bool{core.StudentHall: false, core.LetOnTenancy: true} {
		r := core.Room{Facts: core.RoomFacts{Supply: core.SupplyUniversity, HostOrg: "UNIS"}, Declarations: []core.Declaration{{Premises: p}}}
		if r.NeedsRightToRent(b) != want {
			t.Errorf("%s: want %v", p, want)
		}
	}
}
