// Package smallscheme sets up one trust on a real store, for the tests of screens.
package smallscheme

import (
	"testing"
	"time"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
)

// Scheme is run by Ann, who is its lead and coordinator.
type Scheme struct {
	storetest.World
	Ann *storetest.Computer
}

// New starts at 04:00 on Tuesday 5 January 2027.
func New(t *testing.T) *Scheme {
	s := &Scheme{World: storetest.World{T: t, Now: time.Date(2027, 1, 5, 4, 0, 0, 0, time.UTC), Tick: time.Second}}
	f := markettest.Founding(s.Today())
	founding := sqlite.Founding{System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles | m.RoleLead, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap}
	s.Ann = s.Add(sqlite.Found(t.Context(), t.TempDir(), founding, s.Options()))
	return s
}

// Today is the scheme's date.
func (s *Scheme) Today() m.Date { return m.DateOf(s.Now) }

// Desk returns an empty window for someone, at the scheme's time.
func (s *Scheme) Desk(on *storetest.Computer) *uitest.Desk {
	desk := uitest.New(s.T)
	me, err := on.Me(s.T.Context())
	expect.NoError(s.T, err)
	desk.Person, desk.Time = me, s.Now
	return desk
}

// Member adds a host and volunteer who does not use Settle.
func (s *Scheme) Member(name string) m.ID {
	return m.PersonOf(s.Do(s.Ann, m.ImportPerson{Name: name, Org: s.Ann.Actor.Org, Roles: m.ImportedRoles, Phone: "07700 900111"}).Refs[0])
}

// Room publishes a member's room in a home of 2 adults.
func (s *Scheme) Room(host m.ID, edit ...func(*m.ListRoom)) m.ID {
	checked := s.Today() - 30
	c := m.ListRoom{
		Facts: m.RoomFacts{
			Outcode: "GU2", Cell: m.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Bed: m.BedDouble, Bathroom: m.BathroomShared,
			Shared: m.SharedYes, Guests: 1, Household: m.Household{Adults: 2}, Guards: m.Furnished,
		},
		Words: m.RoomWords{Title: "Spare room in Guildford"}, Contact: m.RoomContact{Phone: "07700 900111"}, Week: 11000, Live: true, For: host,
		Safety: m.RoomSafety{VouchedBy: "Ward manager", Gas: checked, SmokeAlarm: checked, COAlarm: checked, Electrical: checked},
	}
	c.Facts.Home = s.Do(s.Ann, m.AddHome{For: host, LodgerLimit: 2, Address: "1 Mill " + host.String()[:6] + " Lane, Guildford GU2 7XX"}).Began[0]
	for _, f := range edit {
		f(&c)
	}
	return s.Do(s.Ann, c).Began[0]
}

// Guest records a nurse who lands in so many days, and needs 28 nights.
func (s *Scheme) Guest(name string, inDays int, note string) m.ID {
	return s.Do(s.Ann, m.RecordArrival{
		Facts:    m.ArrivalFacts{Org: s.Ann.Actor.Org, Group: "nurse", At: m.InstantOf(s.Now.AddDate(0, 0, inDays).Add(6 * time.Hour)), Airport: "LHR", Nights: 28},
		Personal: m.Personal{Given: name, Family: "Example", Note: note},
	}).Subjects[0]
}

// Request asks for a room for 28 nights, starting in so many days.
func (s *Scheme) Request(room, guest m.ID, inDays m.Date) m.ID {
	from := s.Today() + inDays
	return s.Do(s.Ann, m.RequestBooking{Room: room, Arrivals: []m.ID{guest}, Dates: m.Range{From: from, To: from + 28}}).Began[0]
}

// Book is [Scheme.Request], accepted by phone and confirmed.
func (s *Scheme) Book(room, guest m.ID, inDays m.Date) m.ID {
	booking := s.Request(room, guest, inDays)
	s.Do(s.Ann, m.AcceptBooking{Booking: booking, Via: m.ViaPhone})
	s.Do(s.Ann, m.ConfirmBooking{Booking: booking})
	return booking
}
