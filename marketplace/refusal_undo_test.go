package marketplace_test

import m "settle.example/settle/marketplace"

var undoRefusals = refusals{
	"already been reinstated": func(s *refusal) {
		reinstate := m.CorrectBooking{Booking: s.booking, Reinstate: true}
		s.do(s.lead, m.CancelBooking{Booking: s.booking}).do(s.lead, reinstate).no(s.lead, reinstate).final()
	},
	"without --agreed": func(s *refusal) {
		s.stayFor(10)
		s.no(s.lead, m.CorrectBooking{Booking: s.booking, Mistake: true, Agreed: true}).
			may(s.lead, m.CorrectBooking{Booking: s.booking, Mistake: true})
	},
	"now blocked or booked for someone else": func(s *refusal) {
		s.stayFor(10).then(s.lead, m.MarkLeft{Booking: s.booking})
		next := s.lead.Booked(s.host, s.room, s.other, s.Stay(5, 7))
		s.no(s.lead, m.UndoDeparture{Booking: s.booking}).do(s.lead, m.CancelBooking{Booking: next}).again()
	},
	"Another guest may still need this room": func(s *refusal) {
		s.stayFor(10).then(s.lead, m.MarkLeft{Booking: s.booking})
		s.host.Offline()
		s.then(s.lead, m.UndoDeparture{Booking: s.booking})
		request := m.RequestBooking{Room: s.room, Arrivals: []m.ID{s.other}, Dates: s.Stay(5, 7)}
		s.no(s.lead, request).do(s.lead, m.MarkLeft{Booking: s.booking}).again()
	},
	"Only the guest’s lead can undo this": func(s *refusal) {
		s.stayFor(10).then(s.lead, m.MarkLeft{Booking: s.booking})
		s.no(s.host, m.UndoDeparture{Booking: s.booking}).by(s.lead)
	},
	"Cancel or shorten that booking first": func(s *refusal) {
		s.stayFor(10).then(s.lead, m.MarkLeft{Booking: s.booking})
		home := s.host.Home()
		next := s.lead.Booked(s.host, s.host.Room(func(c *m.ListRoom) { c.Facts.Home = home }), s.arrival, s.Stay(5, 7))
		s.no(s.lead, m.UndoDeparture{Booking: s.booking}).do(s.lead, m.CancelBooking{Booking: next}).again()
	},
	"the room was not booked for it": func(s *refusal) {
		stay := s.lead.Do(m.NoteStay{Room: s.room, Arrivals: []m.ID{s.other}, Nights: s.Stay(-5, 3)}).Began[0]
		s.no(s.lead, m.UndoDeparture{Booking: stay}).may(s.lead, m.MarkLeft{Booking: stay, On: s.Today()})
	},
	"put them back on the booking": func(s *refusal) {
		stay, _ := s.share()
		s.do(s.lead, m.RemoveGuest{Booking: stay, Arrival: s.other}).no(s.lead, m.UndoDeparture{Booking: stay}).way()
	},
	"nothing to undo because the guest’s arrival": func(s *refusal) { s.no(s.lead, m.UndoArrival{Booking: s.booking}).final() },
	"Undo the departure first": func(s *refusal) {
		s.stayFor(10).then(s.lead, m.MarkLeft{Booking: s.booking})
		s.no(s.lead, m.UndoArrival{Booking: s.booking}).way().again()
	},
}
