package marketplace_test

import m "settle.example/settle/marketplace"

// share books a twin room for the second newcomer and a third.
func (s *refusal) share() (stay m.ID, dates m.Range) {
	home := s.host.Home()
	room := s.host.Room(func(c *m.ListRoom) { c.Facts.Home, c.Facts.Guests = home, 2 })
	dates = s.Stay(100, 7)
	stay = s.lead.Do(m.RequestBooking{Room: room, Arrivals: []m.ID{s.other, s.lead.Arrival()}, Dates: dates}).Began[0]
	s.do(s.host, m.AcceptBooking{Booking: stay}).do(s.lead, m.ConfirmBooking{Booking: stay})
	return stay, dates
}

var sharedRefusals = refusals{
	"does not belong to the guest’s trust": func(s *refusal) {
		request := m.RequestBooking{Room: s.room, Arrivals: []m.ID{s.other}, Dates: s.Stay(100, 7)}
		s.no(s.lead, m.BookOwnRoom{Room: s.room, Request: request}).way()
	},
	"is not the trust’s own room": func(s *refusal) {
		stay, dates := s.share()
		dates.To++
		s.no(s.lead, m.ProposeChange{Booking: stay, Dates: dates, OwnRoom: true}).way()
	},
	"part of a request to add a guest": func(s *refusal) {
		stay, dates := s.share()
		s.do(s.lead, m.RemoveGuest{Booking: stay, Arrival: s.other})
		request := s.lead.Do(m.AddGuest{Booking: stay, Arrival: s.lead.Arrival(), From: dates.From + 2}).Began[0]
		s.no(s.host, m.AnswerChange{Booking: stay, Agree: true}).may(s.host, m.AcceptBooking{Booking: request})
	},
	"only guest on the booking": func(s *refusal) {
		stay, _ := s.share()
		s.do(s.lead, m.RemoveGuest{Booking: stay, Arrival: s.other})
		s.no(s.lead, m.RemoveGuest{Booking: stay, Arrival: s.Booking(stay).Guests()[0]}).way()
	},
	"still on a shared booking": func(s *refusal) {
		stay, dates := s.share()
		next := s.lead.Do(m.RequestBooking{Room: s.room, Arrivals: []m.ID{s.other}, Dates: dates, Instead: stay}).Began[0]
		s.do(s.host, m.AcceptBooking{Booking: next})
		s.no(s.lead, m.ConfirmBooking{Booking: next}).do(s.lead, m.MoveBooking{Booking: stay, To: next}).again()
	},
	"leave out the date": func(s *refusal) {
		stay, _ := s.share()
		s.no(s.lead, m.RemoveGuest{Booking: stay, Arrival: s.other, On: s.Today()}).may(s.lead, m.RemoveGuest{Booking: stay, Arrival: s.other})
	},
	"This guest has another room on some of these nights": func(s *refusal) {
		stay, dates := s.share()
		s.do(s.lead, m.RemoveGuest{Booking: stay, Arrival: s.other})
		next := s.lead.Booked(s.host, s.room, s.other, dates)
		s.no(s.lead, m.RestoreGuest{Booking: stay, Arrival: s.other}).do(s.lead, m.CancelBooking{Booking: next}).again()
	},
}
