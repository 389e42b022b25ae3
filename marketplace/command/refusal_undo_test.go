package command_test

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

var undoRefusals = fixture.Refusals{
	"already been reinstated": func(s *fixture.Refusal) {
		reinstate := bookings.CorrectBooking{Booking: s.BookingID, Reinstate: true}
		s.Do(s.Lead, bookings.CancelBooking{Booking: s.BookingID}).Do(s.Lead, reinstate).No(s.Lead, reinstate).Final()
	},
	"without --agreed": func(s *fixture.Refusal) {
		s.StayFor(10)
		s.No(s.Lead, bookings.CorrectBooking{Booking: s.BookingID, Mistake: true, Agreed: true}).
			May(s.Lead, bookings.CorrectBooking{Booking: s.BookingID, Mistake: true})
	},
	"now blocked or booked for someone else": func(s *fixture.Refusal) {
		s.StayFor(10).Then(s.Lead, bookings.MarkLeft{Booking: s.BookingID})
		next := s.Lead.Booked(s.Host, s.RoomID, s.OtherArrival, s.Stay(5, 7))
		s.No(s.Lead, bookings.UndoDeparture{Booking: s.BookingID}).Do(s.Lead, bookings.CancelBooking{Booking: next}).Again()
	},
	"Another guest may still need this room": func(s *fixture.Refusal) {
		s.StayFor(10).Then(s.Lead, bookings.MarkLeft{Booking: s.BookingID})
		s.Host.Offline()
		s.Then(s.Lead, bookings.UndoDeparture{Booking: s.BookingID})
		request := bookings.RequestBooking{Room: s.RoomID, Arrivals: []core.ID{s.OtherArrival}, Dates: s.Stay(5, 7)}
		s.No(s.Lead, request).Do(s.Lead, bookings.MarkLeft{Booking: s.BookingID}).Again()
	},
	"Only the guest’s lead can undo this": func(s *fixture.Refusal) {
		s.StayFor(10).Then(s.Lead, bookings.MarkLeft{Booking: s.BookingID})
		s.No(s.Host, bookings.UndoDeparture{Booking: s.BookingID}).By(s.Lead)
	},
	"Cancel or shorten that booking first": func(s *fixture.Refusal) {
		s.StayFor(10).Then(s.Lead, bookings.MarkLeft{Booking: s.BookingID})
		home := s.Host.Home()
		next := s.Lead.Booked(s.Host, s.Host.Room(func(c *rooms.ListRoom) { c.Facts.Home = home }), s.ArrivalID, s.Stay(5, 7))
		s.No(s.Lead, bookings.UndoDeparture{Booking: s.BookingID}).Do(s.Lead, bookings.CancelBooking{Booking: next}).Again()
	},
	"the room was not booked for it": func(s *fixture.Refusal) {
		stay := s.Lead.Do(bookings.NoteStay{Room: s.RoomID, Arrivals: []core.ID{s.OtherArrival}, Nights: s.Stay(-5, 3)}).Began[0]
		s.No(s.Lead, bookings.UndoDeparture{Booking: stay}).May(s.Lead, bookings.MarkLeft{Booking: stay, On: s.Today()})
	},
	"put them back on the booking": func(s *fixture.Refusal) {
		stay, _ := share(s)
		way(s.Do(s.Lead, bookings.RemoveGuest{Booking: stay, Arrival: s.OtherArrival}).No(s.Lead, bookings.UndoDeparture{Booking: stay}))
	},
	"nothing to undo because the guest’s arrival": func(s *fixture.Refusal) { s.No(s.Lead, bookings.UndoArrival{Booking: s.BookingID}).Final() },
	"Undo the departure first": func(s *fixture.Refusal) {
		s.StayFor(10).Then(s.Lead, bookings.MarkLeft{Booking: s.BookingID})
		way(s.No(s.Lead, bookings.UndoArrival{Booking: s.BookingID})).Again()
	},
}
