package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

func TestAnIncidentIsHiddenFromALeadWhoTurnsOutToLiveThere(t *testing.T) {
	s := newScheme(t)
	partner := s.Join("Pat Partner", "RA2", core.RoleHost|core.RoleLead)
	s.report(safety.KindSafety)
	expect.Len(t, all(s, partner, safety.Incidents), 1)
	s.lea.Booked(partner, partner.Room(), s.lea.Arrival(), s.Stay(40, 14))
	s.duties()
	expect.Len(t, all(s, partner, safety.Incidents), 0)
}

func TestAStopInAHallNamesTheRoom(t *testing.T) {
	s := newScheme(t)
	hall := s.lea.Home(func(c *rooms.AddHome) { c.OfOrganisation, c.Org = true, "RA2" })
	room := s.lea.Room(inHome(hall), func(c *rooms.ListRoom) { c.Facts.Supply, c.Facts.HostOrg = core.SupplyTrust, "RA2" })
	expect.Contains(t, read(s, s.lea, safety.BriefingFor, safety.Report{Person: room}).Stops, "placements in “Quiet double room")
	s.do(s.lea, safety.StopPlacements{Subject: room})
	expect.Equal(t, all(s, s.otto, safety.Stops)[0].Room, room)
}

func TestAStopReachesMoreLeadsThanOneSealHolds(t *testing.T) {
	s := newScheme(t)
	var leads []*markettest.Device
	for range 120 {
		leads = append(leads, s.Join("Another Lead", "RXX", core.RoleLead))
	}
	before := len(s.Written())
	s.do(s.lea, safety.StopPlacements{Subject: s.hana.Person})
	expect.AtLeast(t, len(s.Written())-before, 2, "one note would be too large")
	for _, lead := range leads {
		expect.Len(t, all(s, lead, safety.Stops), 1)
	}
}

func TestAStopFollowsAGuestWhoseRecordIsMerged(t *testing.T) {
	s := newScheme(t)
	s.report(safety.KindSafety)
	s.keepAway(s.lea)
	kept := s.lea.Arrival()
	s.Arrival(s.ada).JoinedTo = kept
	s.keepAway(s.lea)
	expect.Len(t, all(s, s.lea, safety.Guards{}.KeptAway).Orders[kept], 1)
}

func TestASharerWhoFeelsUnsafeIsNamed(t *testing.T) {
	s := newScheme(t)
	bea := s.lea.Arrival(func(c *arrivals.RecordArrival) { c.Personal = core.Personal{Given: "Bea", Family: "Lodger"} })
	room := s.hana.Room(func(c *rooms.ListRoom) { c.Facts.Guests = 2 })
	booking := s.do(s.lea, bookings.RequestBooking{Room: room, Arrivals: []core.ID{s.lea.Arrival(), bea}, Dates: s.Stay(35, 14)})
	s.do(s.lea, safety.Answers{Booking: booking, From: core.SideGuest, Guest: bea, Safe: core.WishNo})
	expect.Contains(t, all(s, s.lea, safety.Incidents)[0].Text, "Bea Lodger said")
}
