package arrival_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/arrival"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestAWaitingMoveIsShownAndCanBeCancelled(t *testing.T) {
	desk, d := uitest.New(t), someone()
	d.d.MovingTo = "RTP"
	desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Wants(t, desk.Page(), "This person is moving to Surrey and Sussex")
	uitest.Press(t, desk, "Cancel the move")
	expect.Equal(t, desk.Done, []m.Command{m.MoveArrival{Arrival: empty.Arrival, Org: "RA2"}})
}

func TestAFormerTrustIsToldWhereThePersonWent(t *testing.T) {
	desk, d := uitest.New(t), someone()
	d.d.Org, d.d.Mine, d.d.MovedAway = "RTP", false, true
	desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Wants(t, desk.Page(), "This person has moved to Surrey and Sussex")
}
