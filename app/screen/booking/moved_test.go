package booking_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// movedAway is a booking by RA2 whose guest is now at RTP, with a lead at each trust.
func movedAway(t *testing.T) (s *stay, former, current *storetest.Computer) {
	t.Helper()
	s = byPhone(t).confirmed()
	former, current = s.Join("Siân Rees", "RA2", core.RoleLead), s.Join("Otto Other", "RTP", core.RoleLead)
	s.Do(s.Founder, arrivals.MoveArrival{Arrival: s.guest, Org: "RTP"})
	return s, former, current
}

func TestAGuestsFormerTrustOnlyManagesTheBooking(t *testing.T) {
	s, former, _ := movedAway(t)
	d := s.open(former)
	uitest.Wants(t, d.Page(), guest+" has moved to Surrey and Sussex", "Nurse, Surrey and Sussex", "still manages this booking", "Cancel booking")
	uitest.Lacks(t, d.Page(), "Create pack", "Move to another room", "Record move", "Royal Surrey County")
	expect.Equal(t, link(d, guest) == nil, true)
	s.nextRoom()
	uitest.Wants(t, s.open(former).Page(), "Record move")
}

func TestAGuestsNewTrustSendsThePack(t *testing.T) {
	s, _, current := movedAway(t)
	d := s.open(current)
	uitest.Wants(t, d.Page(), "Your trust sends the arrival pack", "Find another room")
	expect.Equal(t, link(d, guest) != nil, true)
	expect.Equal(t, link(d, host) == nil, true)
	uitest.Press(t, d, "Create pack")
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PagePack, s.guest)})
	uitest.Press(t, d, "Find another room")
	uitest.Wants(t, d.Sheets[0].Content, "ask a lead at Royal Surrey")
}
