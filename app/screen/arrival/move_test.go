package arrival_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestAWaitingMoveIsShownAndCanBeCancelled(t *testing.T) {
	g := newGuest(t)
	lead := g.Join("Sam Hart", "RA2", core.RoleLead)
	g.Online = []*storetest.Computer{lead} // a coordinator's computer would carry it out
	g.Do(lead, arrivals.MoveArrival{Arrival: g.id, Org: "RTP"})
	desk, _ := show(g.Scheme, lead, g.route())
	uitest.Wants(t, desk.Page(), "This person is moving to Surrey and Sussex")
	uitest.Press(t, desk, "Cancel the move")
	g.Online = append(g.Online, g.Founder)
	g.Share()
	expect.Equal(t, g.saved().Org, "RA2")
	expect.Equal(t, g.saved().MovingTo, "")
}

func TestAFormerTrustIsToldWhereThePersonWent(t *testing.T) {
	g := newGuest(t)
	lead := g.Join("Sam Hart", "RA2", core.RoleLead)
	g.Do(lead, arrivals.MoveArrival{Arrival: g.id, Org: "RTP"})
	desk, _ := show(g.Scheme, lead, g.route())
	uitest.Wants(t, desk.Page(), "This person has moved to Surrey and Sussex")
	uitest.Lacks(t, desk.Page(), "Ikhidie")
}
