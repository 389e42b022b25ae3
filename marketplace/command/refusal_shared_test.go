package command_test

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

// share books a twin room for the second newcomer and a third.
func share(s *fixture.Refusal) (stay core.ID, dates core.Range) {
	home := s.Host.Home()
	room := s.Host.Room(func(c *rooms.ListRoom) { c.Facts.Home, c.Facts.Guests = home, 2 })
	dates = s.Stay(100, 7)
	stay = s.Lead.Do(bookings.RequestBooking{Room: room, Arrivals: []core.ID{s.OtherArrival, s.Lead.Arrival()}, Dates: dates}).Began[0]
	s.Do(s.Host, bookings.AcceptBooking{Booking: stay}).Do(s.Lead, bookings.ConfirmBooking{Booking: stay})
	return stay, dates
}

var sharedRefusals = fixture.Refusals{
	"does not belong to the guest’s trust": func(s *fixture.Refusal) {
		request := bookings.RequestBooking{Room: s.RoomID, Arrivals: []core.ID{s.OtherArrival}, Dates: s.Stay(100, 7)}
		way(s.No(s.Lead, bookings.BookOwnRoom{Room: s.RoomID, Request: request}))
	},
	"is not the trust’s own room": func(s *fixture.Refusal) {
		stay, dates := share(s)
		dates.To++
		way(s.No(s.Lead, bookings.ProposeChange{Booking: stay, Dates: dates, OwnRoom: true}))
	},
	"part of a request to add a guest": func(s *fixture.Refusal) {
		stay, dates := share(s)
		s.Do(s.Lead, bookings.RemoveGuest{Booking: stay, Arrival: s.OtherArrival})
		request := s.Lead.Do(bookings.AddGuest{Booking: stay, Arrival: s.Lead.Arrival(), From: dates.From + 2}).Began[0]
		s.No(s.Host, bookings.AnswerChange{Booking: stay, Agree: true}).May(s.Host, bookings.AcceptBooking{Booking: request})
	},
	"only guest on the booking": func(s *fixture.Refusal) {
		stay, _ := share(s)
		s.Do(s.Lead, bookings.RemoveGuest{Booking: stay, Arrival: s.OtherArrival})
		way(s.No(s.Lead, bookings.RemoveGuest{Booking: stay, Arrival: s.Booking(stay).Guests()[0]}))
	},
	"still on a shared booking": func(s *fixture.Refusal) {
		stay, dates := share(s)
		next := s.Lead.Do(bookings.RequestBooking{Room: s.RoomID, Arrivals: []core.ID{s.OtherArrival}, Dates: dates, Instead: stay}).Began[0]
		s.Do(s.Host, bookings.AcceptBooking{Booking: next})
		s.No(s.Lead, bookings.ConfirmBooking{Booking: next}).Do(s.Lead, bookings.MoveBooking{Booking: stay, To: next}).Again()
	},
	"leave out the date": func(s *fixture.Refusal) {
		stay, _ := share(s)
		s.No(s.Lead, bookings.RemoveGuest{Booking: stay, Arrival: s.OtherArrival, On: s.Today()}).May(s.Lead, bookings.RemoveGuest{Booking: stay, Arrival: s.OtherArrival})
	},
	"This guest has another room on some of these nights": func(s *fixture.Refusal) {
		stay, dates := share(s)
		s.Do(s.Lead, bookings.RemoveGuest{Booking: stay, Arrival: s.OtherArrival})
		next := s.Lead.Booked(s.Host, s.RoomID, s.OtherArrival, dates)
		s.No(s.Lead, bookings.RestoreGuest{Booking: stay, Arrival: s.OtherArrival}).Do(s.Lead, bookings.CancelBooking{Booking: next}).Again()
	},
}
