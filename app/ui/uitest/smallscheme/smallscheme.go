// Package smallscheme sets up a small scheme on real stores, for the tests of screens.
package smallscheme

import (
	"testing"
	"time"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// Scheme is a new system at RA2. Its founder is a lead and coordinator, and adds its members, rooms and guests.
type Scheme struct {
	*storetest.World
	Founder *storetest.Computer

	lead     *storetest.Computer             // records and books guests
	listedOn map[core.ID]*storetest.Computer // by room
}

// New starts at 04:00 on Tuesday 5 January 2027.
func New(t *testing.T) *Scheme {
	t.Helper()
	w := &storetest.World{T: t, Now: time.Date(2027, 1, 5, 4, 0, 0, 0, time.UTC), Tick: time.Second}
	f := markettest.Founding(core.DateOf(w.Now))
	founding := sqlite.Founding{System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap}
	founder := w.Add(sqlite.Found(t.Context(), t.TempDir(), founding, w.Options()))
	return &Scheme{World: w, Founder: founder, lead: founder, listedOn: map[core.ID]*storetest.Computer{}}
}

// As returns the same scheme, with another lead to record and book guests.
func (s *Scheme) As(lead *storetest.Computer) *Scheme {
	other := *s
	other.lead = lead
	return &other
}

// Today is the scheme's date.
func (s *Scheme) Today() core.Date { return core.DateOf(s.Now) }

// Desk returns an empty window for someone, at the scheme's time. Its commands are saved and shared.
func (s *Scheme) Desk(on *storetest.Computer) *uitest.Desk {
	s.T.Helper()
	desk := uitest.New(s.T)
	me, err := on.Me(s.T.Context())
	expect.NoError(s.T, err)
	desk.Person, desk.Time = me, s.Now
	offers, err := on.Offers(s.T.Context(), volunteers.OfferFilter{Volunteer: me.Person, Limit: 1})
	desk.Offers = err == nil && len(offers) > 0
	desk.Do = func(c command.Command) (command.Receipt, error) {
		defer s.Share()
		s.Now = s.Now.Add(s.Tick)
		return on.Do(s.T.Context(), c)
	}
	return desk
}

// Join adds a member who has a computer.
func (s *Scheme) Join(name, org string, roles core.Roles) *storetest.Computer {
	s.T.Helper()
	return s.Invite(s.Founder, members.InvitePerson{Name: name, Org: org, Roles: roles})
}

// Member adds a host and volunteer who does not use Settle.
func (s *Scheme) Member(name string) core.ID {
	return core.PersonOf(s.Do(s.Founder, imports.ImportPerson{Name: name, Org: s.Founder.Org, Roles: members.ImportedRoles, Phone: "07700 900111"}).Refs[0])
}

// Room publishes a member's room in a home of 2 adults. A host who has a computer lists it there.
func (s *Scheme) Room(host core.ID, edit ...func(*rooms.ListRoom)) core.ID {
	on, listedFor := s.Founder, host
	for _, computer := range s.Online {
		if computer.Person == host {
			on, listedFor = computer, core.ID{}
		}
	}
	checked := s.Today() - 30
	c := rooms.ListRoom{
		Facts: core.RoomFacts{
			Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Bed: core.BedDouble, Bathroom: core.BathroomShared,
			Shared: core.SharedYes, Guests: 1, Household: core.Household{Adults: 2}, Guards: core.Furnished,
		},
		Words: rooms.RoomWords{Title: "Spare room in Guildford"}, Contact: rooms.RoomContact{Phone: "07700 900111"}, Week: 11000, Live: true, For: listedFor,
		Safety: rooms.RoomSafety{VouchedBy: "Ward manager", Gas: checked, SmokeAlarm: checked, COAlarm: checked, Electrical: checked},
	}
	c.Facts.Home = s.Do(on, rooms.AddHome{For: listedFor, LodgerLimit: 2, Address: "1 Mill " + host.String()[:6] + " Lane, Guildford GU2 7XX"}).Began[0]
	for _, f := range edit {
		f(&c)
	}
	room := s.Do(on, c).Began[0]
	s.listedOn[room] = on
	return room
}

// AnswersFor returns the computer that answers for a room: its host's, or the founder's if the host has none.
func (s *Scheme) AnswersFor(room core.ID) *storetest.Computer { return s.listedOn[room] }

// Guest records a nurse who lands in so many days, and needs 28 nights.
func (s *Scheme) Guest(name string, inDays int) core.ID { return s.GuestWithNote(name, inDays, "") }

// GuestWithNote is [Scheme.Guest] with a note from the lead.
func (s *Scheme) GuestWithNote(name string, inDays int, note string) core.ID {
	return s.Do(s.lead, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: s.lead.Org, Group: "nurse", At: core.InstantOf(s.Now.AddDate(0, 0, inDays).Add(6 * time.Hour)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: name, Family: "Example", Note: note},
	}).Subjects[0]
}

// Request asks for a room for 28 nights, starting in so many days.
func (s *Scheme) Request(room, guest core.ID, inDays core.Date) core.ID {
	from := s.Today() + inDays
	return s.Do(s.lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: core.Range{From: from, To: from + 28}}).Began[0]
}

// Book is [Scheme.Request], accepted and confirmed. A host without a computer accepts by phone.
func (s *Scheme) Book(room, guest core.ID, inDays core.Date) core.ID {
	booking := s.Request(room, guest, inDays)
	accept := bookings.AcceptBooking{Booking: booking}
	if s.AnswersFor(room) == s.Founder {
		accept.Via = core.ViaPhone
	}
	s.Do(s.AnswersFor(room), accept)
	s.Do(s.lead, bookings.ConfirmBooking{Booking: booking})
	return booking
}

// MoveIn books a guest who lands tomorrow, and lets a week pass after they arrive.
func (s *Scheme) MoveIn(room, guest core.ID) core.ID {
	booking := s.Book(room, guest, 1)
	s.Now = s.Now.AddDate(0, 0, 8)
	s.Do(s.lead, bookings.MarkArrived{Booking: booking, On: s.Today() - 7})
	return booking
}

// Arrival reads a guest on the founder's computer.
func (s *Scheme) Arrival(id core.ID) arrivals.ArrivalDetail {
	s.T.Helper()
	detail, err := s.Founder.ArrivalDetail(s.T.Context(), id)
	expect.NoError(s.T, err)
	return detail
}

// Booking reads a booking on the founder's computer.
func (s *Scheme) Booking(id core.ID) bookings.BookingDetail {
	s.T.Helper()
	detail, err := s.Founder.BookingDetail(s.T.Context(), id)
	expect.NoError(s.T, err)
	return detail
}

// Listing reads a room on the founder's computer.
func (s *Scheme) Listing(id core.ID) rooms.RoomDetail {
	s.T.Helper()
	detail, err := s.Founder.RoomDetail(s.T.Context(), id)
	expect.NoError(s.T, err)
	return detail
}
