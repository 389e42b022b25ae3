package safety_test

import (
	"slices"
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

// These are fields of a stop, as it is stored.
const (
	storedAct       core.Field = 140
	storedHidden    core.Field = 145
	storedAddresses core.Field = 148
)

// forgedCover drafts an entry that adds one field to a stop, for the stop's first readers. No command would write it.
func (s *scheme) forgedCover(stop core.ID, field core.Field, value string) core.Draft {
	first := s.Written()[slices.IndexFunc(s.Written(), func(w markettest.Written) bool { return core.SubjectOf(w.Entry.Ref) == stop })]
	fact, seal := *first.Entry.Fact.(*core.LeadsNoted), first.Private.Seal[0]
	fact.Thread, seal.Fields = stop, map[core.Field]string{storedAct: "cover", field: value}
	return core.Draft{Fact: &fact, Private: core.Private{Seal: []core.Seal{seal}}}
}

// roomAt lists a new host's room. Lea learns its address when the host accepts a booking.
func (s *scheme) roomAt(address, outcode string) core.ID {
	host := s.Join("Olive Host", "RA2", core.RoleHost)
	room := host.Room(inHome(host.Home(at(address))), func(c *rooms.ListRoom) { c.Facts.Outcode = outcode })
	s.lea.Booked(host, room, s.lea.Arrival(), s.Stay(40, 14))
	return room
}

func TestWhichAddressesAStopCovers(t *testing.T) {
	covers := func(stopped, other, otherOutcode string) bool {
		s := newScheme(t)
		first, second := s.roomAt(stopped, "GU2"), s.roomAt(other, otherOutcode)
		s.do(s.lea, safety.StopPlacements{Subject: first})
		return s.clearance(s.lea, second).Stopped
	}
	for _, c := range []struct {
		a, b string
		same bool
	}{
		{"12 High Street", "12, HIGH ST.", true},
		{"12 High Street, GU2 7XH", "12 High Street, Guildford GU27XH", true},
		{"3 St John's Rd", "3 St Johns Road", true},
		{"Rose Cottage, 12 High Street", "12 High St, Guildford", true},
		{"12 A High Street", "12a High Street", true},
		{"12 A High Street", "12 High Street", false},
		{"Rose Cottage, 112 High Street", "12 High Street", false},
		{"Flat A, 12 High Street", "Flat B, 12 High Street", false},
		{"12 High Street", "112 High Street", false},
		{"Flat 1, 12 High Street", "Flat 2, 12 High Street", false},
		{"Flat 1", "Flat 1, 12 High Street", false},
	} {
		expect.Equal(t, covers(c.a, c.b, "GU2"), c.same, c.a, c.b)
	}
	expect.Equal(t, covers("12 High Street", "12 High Street", "KT1"), false)
}

func TestAddressesThatCannotBeReadAreNotTheSame(t *testing.T) {
	s := newScheme(t)
	neighbour := s.Join("Nell Next-Door", "RA2", core.RoleHost)
	unread := neighbour.Room(inHome(neighbour.Home(at("9 Other Street"))))
	s.hana.Room(inHome(s.hana.Home(at("5 Far Road"))))
	s.do(s.lea, safety.StopPlacements{Subject: s.hana.Person})
	expect.Equal(t, s.clearance(s.lea, unread).Stopped, false)
}

func TestAnAddressThatAnEarlierVersionStoredIsReadLikeAnyOther(t *testing.T) {
	for address, want := range map[string]bool{
		"14 Acacia Avenue, Stoughton, Guildford, GU2 7XX": true, "14 Accacia Ave, Surrey, GU2 7XX": true, "16 Acacia Avenue, GU2 7XX": false,
	} {
		s := newScheme(t)
		room := s.roomAt(address, "GU2")
		stop := s.do(s.lea, safety.StopPlacements{Subject: s.room})
		s.Later()
		s.lea.Write(s.forgedCover(stop, storedAddresses, "gu2 14 acacia avenue guildford"))
		s.duties()
		expect.Equal(t, s.clearance(s.lea, room).Stopped, want, address)
	}
}
