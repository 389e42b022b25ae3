package probable

import (
	"testing"
	"time"

	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

const day = 24 * 3600

var (
	landing = m.InstantOf(time.Date(2037, 3, 10, 9, 0, 0, 0, time.UTC))
	nights  = m.Range{From: landing.Date(), To: landing.Date() + 28}

	guest, booking, room, host, other = m.ID{1}, m.ID{2}, m.ID{3}, m.ID{4}, m.ID{9}
)

func asBooked() *Stay {
	row := m.BookingRow{Booking: booking, Room: room, State: m.StateConfirmed, Side: m.SideGuest, Dates: nights}
	fold := m.Booking{State: m.StateConfirmed, Dates: nights, Facts: m.BookingFacts{People: []m.ID{guest}}}
	s := &Stay{Booking: &m.BookingDetail{BookingRow: row, Fold: fold}, Journeys: make([]m.Journey, 2), host: host}
	s.Arrival.At, s.Arrival.Bookings = landing, []m.BookingRow{row}
	return s
}

func TestAStayHasNotBegunUntilItsFirstNightHasPassed(t *testing.T) {
	for now, want := range map[m.Instant]bool{landing + 3600: false, landing + day: true} {
		begun, doubt := Begun(asBooked(), now)
		expect.Equal(t, begun, want)
		expect.Equal(t, doubt, "")
	}
}

func TestDoubts(t *testing.T) {
	incident := func(x safety.Incident) func(*Stay) {
		return func(s *Stay) { s.incidents = []safety.Incident{x} }
	}
	email := func(x m.ArrivalMessage) func(*Stay) {
		return func(s *Stay) { s.Journeys[0].Messages = []m.ArrivalMessage{x} }
	}
	hostsEmail := func(about m.ID) func(*Stay) {
		return func(s *Stay) {
			s.reminders = make([]diary.Note, 1)
			s.reminders[0].Email.Booking = about
		}
	}
	home := func(state m.HomeState, from m.Date) func(*Stay) {
		return func(s *Stay) { s.Journeys[0].Home = m.NextHome{State: state, From: from} }
	}
	otherRoom := func(state m.BookingState, came, left m.Date) func(*Stay) {
		return func(s *Stay) {
			s.Arrival.Bookings = []m.BookingRow{{Room: other, State: state, Dates: nights, ArrivedOn: came, LeftOn: left}}
		}
	}
	hotel := []m.Arrangement{{Gap: m.GapBed, Days: m.Range{From: nights.From + 9, To: nights.To}}}
	for name, c := range map[string]struct {
		edit func(*Stay)
		want string
	}{
		"a stopped host":               {func(s *Stay) { s.Booking.Clearance.Stopped = true }, "."},
		"a later flight":               {func(s *Stay) { s.Arrival.At += 2 * day }, "until 12 March 2037"},
		"booked from the night before": {func(s *Stay) { s.Arrival.At += day }, ""},
		"a closed record":              {func(s *Stay) { s.Arrival.Closed = true }, "closed"},
		"a hotel for the last nights":  {func(s *Stay) { s.Arrival.Arranged = hotel }, "outside Settle"},
		"a second room":                {otherRoom(m.StateConfirmed, 0, 0), "another room"},
		"a cancelled room":             {otherRoom(m.StateCancelled, 0, 0), ""},
		"the room before a move":       {otherRoom(m.StateMoved, nights.From-5, nights.From), ""},
		"a sharer did not answer":      {func(s *Stay) { s.Journeys[1].Tries.Count = 1 }, "did not answer"},
		"an unread wish to move":       {email(m.ArrivalMessage{Topic: m.MessageMove}), "email"},
		"one that was followed up":     {email(m.ArrivalMessage{Topic: m.MessageMove, FollowedUp: true}), ""},
		"a wish for a buddy":           {email(m.ArrivalMessage{Topic: m.MessageBuddy}), ""},
		"good news with more words":    {email(m.ArrivalMessage{Topic: m.MessageWell, Words: "I have a flat"}), "email"},
		"the host's email":             {hostsEmail(booking), "email"},
		"another host's email":         {hostsEmail(other), ""},
		"an incident in the stay":      {incident(safety.Incident{Booking: booking}), "incident"},
		"one about the host":           {incident(safety.Incident{Person: host}), "incident"},
		"one about the room":           {incident(safety.Incident{Room: room}), "incident"},
		"one about the guest":          {incident(safety.Incident{Guests: []m.ID{guest}}), "incident"},
		"one in her last room":         {incident(safety.Incident{Booking: other, Guests: []m.ID{guest}}), ""},
		"an early next home":           {home(m.HomeFound, nights.To-1), "from 6 April 2037"},
		"a next home on time":          {home(m.HomeFound, nights.To), ""},
		"only looking":                 {home(m.HomeLooking, nights.To-1), ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := asBooked()
			c.edit(s)
			begun, doubt := Begun(s, landing+40*day)
			expect.Equal(t, begun, c.want == "", doubt)
			expect.Contains(t, doubt, c.want)
		})
	}
}
