package marketplace_test

import (
	"time"

	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

// request asks for the room for the second newcomer. The first has it from 40 days on, for 28 nights.
func (s *refusal) request(inDays, nights int) m.RequestBooking {
	return m.RequestBooking{Room: s.room, Arrivals: []m.ID{s.other}, Dates: s.Stay(inDays, nights)}
}

func (s *refusal) requested() m.ID { return s.lead.Do(s.request(5, 7)).Began[0] }

func (s *refusal) accepted() m.ID {
	id := s.requested()
	s.do(s.host, m.AcceptBooking{Booking: id})
	return id
}

func (s *refusal) arrived() *refusal {
	s.AdvanceTo(s.dates.From + 5)
	return s.do(s.lead, m.MarkArrived{Booking: s.booking, On: s.dates.From})
}

func (s *refusal) anotherRoom() *refusal {
	c := s.command.(m.RequestBooking)
	c.Room = s.Founder.Room(func(l *m.ListRoom) { l.Facts.Guests = 2 })
	return s.may(s.who, c)
}

func (s *refusal) changing(edit func(*m.RoomFacts)) m.ChangeRoom {
	facts := s.Room(s.room).Facts
	edit(&facts)
	return m.ChangeRoom{Room: s.room, Facts: facts}
}

func (s *refusal) terms(edit func(*m.RoomFacts)) *refusal { return s.do(s.host, s.changing(edit)) }

func (s *refusal) draftRoom() *refusal {
	s.room = s.host.Room(func(l *m.ListRoom) { l.Live, l.Week = false, 0 })
	return s
}

func (s *refusal) newChecks() m.ChangeRoom {
	on := s.Today()
	return m.ChangeRoom{Room: s.room, Facts: s.Room(s.room).Facts, Safety: &m.RoomSafety{VouchedBy: "Ann", Gas: on, SmokeAlarm: on, COAlarm: on, Electrical: on}}
}

func (s *refusal) hostsLead() *markettest.Device { return s.Join("Ola Berg", "RTP", m.RoleLead) }

func (s *refusal) couple() m.RequestBooking {
	c := s.request(5, 7)
	c.Arrivals = append(c.Arrivals, s.lead.Arrival())
	return c
}

func (s *refusal) capOf(percent int, areas ...m.CapArea) m.SetCap {
	return m.SetCap{Percent: percent, From: s.Today(), Areas: append(markettest.Areas(), areas...), Source: "A survey"}
}

var arrivalRefusals = refusals{
	"record is already closed": func(s *refusal) { c := m.CloseArrival{Arrival: s.other}; s.do(s.lead, c).no(s.lead, c).final() },
	"is already open":          func(s *refusal) { s.no(s.lead, m.ReopenArrival{Arrival: s.other}).final() },
	"Reopen it first": func(s *refusal) {
		s.do(s.lead, m.CloseArrival{Arrival: s.other}).no(s.lead, s.request(5, 7)).way().again()
	},
	"can change this arrival’s record": func(s *refusal) { s.no(s.host, m.CloseArrival{Arrival: s.other}).by(s.lead, s.Founder) },
	"can add arrivals":                 func(s *refusal) { s.no(s.host, m.RecordArrival{Facts: s.Arrival(s.other).Facts}).by(s.lead, s.Founder) },
	"Ask one of those leads to make": func(s *refusal) {
		s.no(s.Founder, m.ChangeArrival{Arrival: s.other, Facts: s.Arrival(s.other).Facts}).by(s.lead)
	},
	"Ask a lead at Surrey and Borders Partnership NHS Foundation Trust to merge": func(s *refusal) { s.no(s.Founder, m.SamePerson{Arrival: s.arrival, Other: s.other}).by(s.lead) },
	"Both records have a booking": func(s *refusal) {
		b := s.accepted()
		s.no(s.lead, m.SamePerson{Arrival: s.arrival, Other: s.other}).do(s.lead, m.CancelBooking{Booking: b}).again()
	},
	"private answers or steps that you cannot see": func(s *refusal) {
		facts := s.Arrival(s.other).Facts
		join := m.SamePerson{Arrival: s.Founder.Do(m.RecordArrival{Facts: facts}).Began[0], Other: s.Founder.Do(m.RecordArrival{Facts: facts}).Began[0]}
		s.Later()
		for _, id := range []m.ID{join.Arrival, join.Other} {
			s.do(s.lead, m.RecordAnswers{Arrival: id, Texts: map[m.Field]string{m.FieldWorries: "the exam"}})
		}
		s.no(s.Founder, join).by(s.lead)
	},
	"merged into another record": func(s *refusal) {
		third := s.lead.Arrival()
		s.do(s.lead, m.SamePerson{Arrival: s.arrival, Other: s.other})
		s.no(s.lead, m.SamePerson{Arrival: third, Other: s.other}).may(s.lead, m.SamePerson{Arrival: third, Other: s.arrival})
	},
}

var requestRefusals = refusals{
	"Ask the host to renew it": func(s *refusal) {
		s.AdvanceTo(s.Today() + 320)
		s.no(s.lead, s.request(5, 7)).anotherRoom().do(s.host, s.newChecks()).again()
	},
	"in the last 6 months": func(s *refusal) {
		s.AdvanceTo(s.Today() + 200)
		s.no(s.lead, s.request(5, 7)).anotherRoom().do(s.host, m.ReconfirmRoom{Room: s.room}).again()
	},
	"not been published yet": func(s *refusal) { s.draftRoom().no(s.lead, s.request(5, 7)).anotherRoom() },
	"has paused": func(s *refusal) {
		s.do(s.host, m.MoveRoom{Room: s.room, To: m.RoomPaused}).no(s.lead, s.request(5, 7)).anotherRoom()
	},
	"really lives there now": func(s *refusal) {
		s.do(s.host, m.MoveRoom{Room: s.room, To: m.RoomPaused}).no(s.lead, s.request(-3, 7)).way()
	},
	"has suspended": func(s *refusal) {
		s.other = s.arrival // who is booked there
		s.do(s.Founder, m.MoveRoom{Room: s.room, To: m.RoomSuspended}).no(s.lead, s.request(40, 28)).anotherRoom()
	},
	"room is no longer available": func(s *refusal) {
		s.room = s.host.Room()
		s.do(s.host, m.MoveRoom{Room: s.room, To: m.RoomRetired}).no(s.lead, s.request(5, 7)).anotherRoom()
	},
	"host no longer uses Settle": func(s *refusal) {
		s.other = s.arrival
		s.do(s.Founder, m.RevokeDevice{Device: s.host.ID, Reason: m.ReasonLeft}).no(s.lead, s.request(40, 28)).anotherRoom()
	},
	"needs to lower it": func(s *refusal) {
		s.do(s.Founder, s.capOf(50)).no(s.lead, s.request(5, 7)).do(s.host, m.PriceRoom{Room: s.room, Week: 5000}).again()
	},
	"sleeps 1 guest": func(s *refusal) { s.no(s.lead, s.couple()).anotherRoom() },
	"Add more nights": func(s *refusal) {
		s.terms(func(f *m.RoomFacts) { f.MinNights = 14 }).no(s.lead, s.request(5, 7)).anotherRoom().may(s.lead, s.request(5, 14))
	},
	"Request fewer nights": func(s *refusal) {
		s.terms(func(f *m.RoomFacts) { f.MaxNights = 3 }).no(s.lead, s.request(5, 7)).anotherRoom().may(s.lead, s.request(5, 3))
	},
	"must be 11 November": func(s *refusal) {
		s.terms(func(f *m.RoomFacts) { f.NoticeDays = 9 }).no(s.lead, s.request(5, 7)).may(s.lead, s.request(9, 7))
	},
	"same length of stay from 11 January": func(s *refusal) {
		s.terms(func(f *m.RoomFacts) { f.GapDays = 2 }).no(s.lead, s.request(45, 7)).may(s.lead, s.request(70, 7))
	},
	"December 2026. Choose other dates or another room": func(s *refusal) {
		s.do(s.host, m.BlockDates{Room: s.room, Ranges: []m.Range{s.Stay(68, 1000)}}).no(s.lead, s.request(45, 7)).anotherRoom().may(s.lead, s.request(5, 7))
	},
	"2 days between guests": func(s *refusal) {
		s.terms(func(f *m.RoomFacts) { f.GapDays = 2 }).no(s.lead, s.request(68, 7)).may(s.lead, s.request(70, 7))
	},
	"1 is already booked": func(s *refusal) {
		home := s.Room(s.room).Facts.Home
		s.room = s.host.Room(func(l *m.ListRoom) { l.Facts.Home = home })
		s.do(s.host, m.ChangeHome{Home: home, LodgerLimit: 1}).no(s.lead, s.request(45, 7)).anotherRoom().may(s.lead, s.request(5, 7))
	},
	"raise the limit": func(s *refusal) {
		home := s.Room(s.room).Facts.Home
		s.terms(func(f *m.RoomFacts) { f.Guests = 2 }).do(s.host, m.ChangeHome{Home: home, LodgerLimit: 1})
		s.no(s.lead, s.couple()).anotherRoom().do(s.host, m.ChangeHome{Home: home, LodgerLimit: 2}).again()
	},
	"Wait for the answer or withdraw the request.": func(s *refusal) { s.requested(); s.no(s.lead, s.request(6, 7)).way().again() },
	"Cancel or shorten": func(s *refusal) {
		s.other, s.room = s.arrival, s.Founder.Room()
		s.no(s.lead, s.request(60, 14)).may(s.lead, m.CancelBooking{Booking: s.booking})
		s.do(s.lead, m.ProposeChange{Booking: s.booking, Dates: s.Stay(40, 20)}).do(s.host, m.AnswerChange{Booking: s.booking, Agree: true}).again()
	},
	"cannot request this room": func(s *refusal) {
		s.draftRoom()
		s.no(s.lead, m.DraftBooking{Room: s.room, Arrivals: []m.ID{s.other}, Dates: s.dates}).do(s.host, m.PriceRoom{Room: s.room, Week: 9000}).again()
	},
	"has already been sent": func(s *refusal) { s.no(s.lead, m.RequestBooking{Booking: s.booking}).final() },
	"a separate room for each": func(s *refusal) {
		c := s.request(5, 7)
		c.Arrivals = append(c.Arrivals, s.Founder.Arrival())
		s.no(s.Founder, c).may(s.Founder, s.request(5, 7))
	},
	"cannot record nights": func(s *refusal) {
		s.draftRoom()
		s.no(s.lead, s.request(-1, 1)).do(s.host, m.PriceRoom{Room: s.room, Week: 9000}).again()
	},
	"already been recorded for this guest": func(s *refusal) { s.do(s.host, s.request(-1, 1)).no(s.lead, s.request(-1, 1)).final() },
	"the other guest’s dates": func(s *refusal) {
		s.arrived().host.Offline() // the keeper
		s.no(s.lead, s.request(-1, 1)).may(s.lead, s.request(-6, 1)).do(s.lead, m.MarkLeft{Booking: s.booking, On: s.Today() - 1}).again()
	},
}

var bookingRefusals = refusals{
	"suspended or its host has left": func(s *refusal) {
		b := s.accepted()
		s.do(s.Founder, m.MoveRoom{Room: s.room, To: m.RoomSuspended})
		s.command = m.WayIn(s.no(s.lead, m.ConfirmBooking{Booking: b}).err).Do
		s.anotherRoom()
	},
	"undo the arrival, then try again": func(s *refusal) {
		s.arrived().no(s.lead, m.CloseArrival{Arrival: s.arrival, Reason: m.ReasonArrivalCancelled}).way().again()
	},
	"Only the host, or a lead":        func(s *refusal) { s.no(s.lead, m.AcceptBooking{Booking: s.requested()}).by(s.host, s.hostsLead()) },
	"a coordinator can do this":       func(s *refusal) { s.no(s.host, m.ConfirmBooking{Booking: s.accepted()}).by(s.lead, s.Founder) },
	"Only the host, the guest’s lead": func(s *refusal) { s.no(s.driver, m.CancelBooking{Booking: s.booking}).by(s.lead, s.host) },
	"request has expired. The guest’s lead can": func(s *refusal) {
		b := s.requested()
		s.Advance(96 * time.Hour)
		s.no(s.host, m.AcceptBooking{Booking: b}).may(s.lead, s.request(1, 7))
	},
	"it has expired. Request the room again": func(s *refusal) {
		b := s.accepted()
		s.Advance(96 * time.Hour)
		again := s.lead.Do(m.WayIn(s.no(s.lead, m.ConfirmBooking{Booking: b}).err).Do).Began[0]
		s.may(s.host, m.AcceptBooking{Booking: again})
	},
	"Send the request first": func(s *refusal) {
		b := s.lead.Do(m.DraftBooking{Room: s.room, Arrivals: []m.ID{s.other}, Dates: s.Stay(5, 7)}).Began[0]
		s.no(s.lead, m.ConfirmBooking{Booking: b}).way()
	},
	"Cancel the booking instead":   func(s *refusal) { s.no(s.lead, m.WithdrawBooking{Booking: s.booking}).way() },
	"Withdraw the request instead": func(s *refusal) { s.no(s.lead, m.CancelBooking{Booking: s.requested()}).way() },
	"Decline the request instead":  func(s *refusal) { s.no(s.host, m.CancelBooking{Booking: s.requested()}).way() },
	"The host needs to answer first": func(s *refusal) {
		b := s.requested()
		s.no(s.lead, m.ConfirmBooking{Booking: b}).do(s.host, m.AcceptBooking{Booking: b}).again()
	},
	"Withdraw the request and send a new one": func(s *refusal) {
		b := s.requested()
		s.no(s.lead, m.ProposeChange{Booking: b, Dates: s.Stay(6, 7)}).do(s.lead, m.WithdrawBooking{Booking: b}).may(s.lead, s.request(6, 7))
	},
	"send the lead a message with the dates that suit you": func(s *refusal) {
		b := s.requested()
		s.no(s.host, m.ProposeChange{Booking: b, Dates: s.Stay(6, 7)}).may(s.host, m.DeclineBooking{Booking: b})
	},
	"The host has agreed. Wait for the computer": func(s *refusal) {
		laptop, b := s.host.Second(), s.requested()
		s.host.Offline()
		s.do(laptop, m.AcceptBooking{Booking: b}).no(s.lead, m.ConfirmBooking{Booking: b})
		s.host.Online()
		s.again()
	},
	"“Cancelled”. If that was a mistake, reinstate it": func(s *refusal) {
		s.do(s.lead, m.CancelBooking{Booking: s.booking}).no(s.lead, m.ConfirmBooking{Booking: s.booking}).way()
	},
	"The nights will be held when": func(s *refusal) {
		laptop, yes := s.host.Second(), m.AcceptBooking{Booking: s.requested()}
		s.host.Offline()
		s.do(laptop, yes).no(laptop, yes).way().holds(s.Booking(yes.Booking).State == m.StateAccepted)
	},
	"accepted, but this computer is not up to date": func(s *refusal) {
		laptop, b := s.host.Second(), s.requested()
		laptop.Offline()
		consent := laptop.Do(m.AcceptBooking{Booking: b}).Refs[0]
		s.Later()
		s.host.Write(m.Draft{Subject: s.room, Fact: &m.KeeperAccepted{Booking: b, By: s.host.Person, Consent: consent, Deadline: s.Instant() + 3600, Dates: s.Stay(5, 7)}})
		s.no(s.host, m.AcceptBooking{Booking: b})
		laptop.Online()
		s.holds(s.Booking(b).State == m.StateAccepted)
	},
	"does not have the details yet": func(s *refusal) {
		s.lead.Offline()
		b := s.requested()
		s.Later()
		s.host.Write(m.Draft{Subject: s.room, Fact: &m.KeeperAccepted{Booking: b, By: s.host.Person, Deadline: s.Instant() + 3600, Dates: s.Stay(5, 7)}})
		s.no(s.host, m.OpenDates{Room: s.room, Ranges: []m.Range{s.Stay(5, 7)}}).lead.Online()
		s.holds(s.Booking(b).State == m.StateAccepted)
	},
	"Install the latest version": func(s *refusal) {
		b := s.requested()
		s.Room(s.room).NeedsNewer = true // until the room is folded by a version that reads all of it
		s.no(s.host, m.AcceptBooking{Booking: b}).do(s.host, m.ReconfirmRoom{Room: s.room}).again()
	},
	"their arrival there has not been recorded": func(s *refusal) {
		s.AdvanceTo(s.dates.From + 2)
		nights := m.Range{From: s.dates.From + 3, To: s.dates.To}
		next := s.lead.Do(m.RequestBooking{Room: s.Founder.Room(), Arrivals: s.Booking(s.booking).Guests(), Dates: nights, Instead: s.booking}).Began[0]
		s.do(s.Founder, m.AcceptBooking{Booking: next})
		s.no(s.lead, m.ConfirmBooking{Booking: next}).way().again()
	},
	"Cancel one of the bookings": func(s *refusal) {
		second := s.lead.Request(s.Founder.Room(), s.other, s.Stay(5, 7))
		first := s.accepted()
		s.do(s.Founder, m.AcceptBooking{Booking: second}).do(s.lead, m.ConfirmBooking{Booking: first})
		s.no(s.lead, m.ConfirmBooking{Booking: second}).may(s.lead, m.CancelBooking{Booking: second}).do(s.lead, m.CancelBooking{Booking: first}).again()
	},
	"cancel the booking before then": func(s *refusal) {
		b := s.accepted()
		s.no(s.host, m.ReleaseBooking{Booking: b}).may(s.host, m.CancelBooking{Booking: b})
	},
	"the date they leave": func(s *refusal) { s.arrived().no(s.lead, m.CancelBooking{Booking: s.booking}).way() },
	"Record their arrival first": func(s *refusal) {
		s.AdvanceTo(s.dates.From + 2)
		s.no(s.lead, m.MarkLeft{Booking: s.booking}).way().again()
	},
	"recorded. Cancel the booking": func(s *refusal) { s.no(s.lead, m.MarkLeft{Booking: s.booking}).way() },
	"Confirm the booking first":    func(s *refusal) { s.no(s.lead, m.MarkArrived{Booking: s.accepted()}).way().again() },
	"Wait until the first night": func(s *refusal) {
		s.no(s.lead, m.MarkNoShow{Booking: s.booking}).may(s.lead, m.CancelBooking{Booking: s.booking}).AdvanceTo(s.dates.From)
		s.again()
	},
	"Wait for them to accept": func(s *refusal) {
		to := s.lead.Do(m.RequestBooking{Room: s.Founder.Room(), Arrivals: []m.ID{s.arrival}, Dates: s.dates, Instead: s.booking}).Began[0]
		s.no(s.lead, m.MoveBooking{Booking: s.booking, To: to}).do(s.Founder, m.AcceptBooking{Booking: to}).again()
	},
	"Answer or withdraw": func(s *refusal) {
		c := m.ProposeChange{Booking: s.booking, Week: 9000}
		s.do(s.lead, c).no(s.lead, c).do(s.lead, m.AnswerChange{Booking: s.booking}).again()
	},
	"a change that you proposed": func(s *refusal) {
		s.do(s.lead, m.ProposeChange{Booking: s.booking, Week: 9000})
		s.no(s.lead, m.AnswerChange{Booking: s.booking, Agree: true}).may(s.lead, m.AnswerChange{Booking: s.booking}).by(s.host)
	},
	"would leave them with no nights": func(s *refusal) {
		s.arrived().do(s.lead, m.ProposeChange{Booking: s.booking, Dates: s.Stay(-5, 5)})
		s.do(s.lead, m.CorrectBooking{Booking: s.booking, Dates: m.Range{From: s.Today()}})
		s.no(s.host, m.AnswerChange{Booking: s.booking, Agree: true}).may(s.host, m.AnswerChange{Booking: s.booking})
	},
	"can change the leaving date": func(s *refusal) {
		s.arrived().no(s.lead, m.ProposeChange{Booking: s.booking, Dates: s.Stay(0, 30)}).may(s.lead, m.ProposeChange{Booking: s.booking, Dates: s.Stay(-5, 35)})
	},
	"record their departure instead": func(s *refusal) {
		s.arrived().no(s.lead, m.ProposeChange{Booking: s.booking, Dates: s.Stay(-5, 2)}).way()
	},
	"the listing to £115.00": func(s *refusal) {
		s.no(s.lead, m.ProposeChange{Booking: s.booking, Week: 11500}).do(s.host, m.PriceRoom{Room: s.room, Week: 11500}).again()
	},
	"how long details are kept": func(s *refusal) {
		c := m.SetRetention{Org: "RA2", Days: 90}
		s.no(s.host, c).may(s.Founder, c)
	},
	"nothing to mark as a mistake": func(s *refusal) { s.no(s.host, m.MisfileRightToRent{Booking: s.booking}).final() },
	"already has 20 recorded checks": func(s *refusal) {
		c := m.RecordRightToRent{Booking: s.booking}
		s.AdvanceTo(s.dates.From)
		for range 20 {
			s.do(s.host, c)
		}
		s.no(s.host, c).final()
	},
}
