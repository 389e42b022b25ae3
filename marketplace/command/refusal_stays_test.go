package command_test

import (
	"time"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

func accepted(s *fixture.Refusal) core.ID {
	id := s.Requested()
	s.Do(s.Host, bookings.AcceptBooking{Booking: id})
	return id
}

func arrived(s *fixture.Refusal) *fixture.Refusal {
	s.AdvanceTo(s.Dates.From + 5)
	return s.Do(s.Lead, bookings.MarkArrived{Booking: s.BookingID, On: s.Dates.From})
}

func anotherRoom(s *fixture.Refusal) *fixture.Refusal {
	c := s.Command.(bookings.RequestBooking)
	c.Room = s.Founder.Room(func(l *rooms.ListRoom) { l.Facts.Guests = 2 })
	return s.May(s.Who, c)
}

func changing(s *fixture.Refusal, edit func(*core.RoomFacts)) rooms.ChangeRoom {
	facts := s.Room(s.RoomID).Facts
	edit(&facts)
	return rooms.ChangeRoom{Room: s.RoomID, Facts: facts}
}

func terms(s *fixture.Refusal, edit func(*core.RoomFacts)) *fixture.Refusal {
	return s.Do(s.Host, changing(s, edit))
}

func draftRoom(s *fixture.Refusal) *fixture.Refusal {
	s.RoomID = s.Host.Room(func(l *rooms.ListRoom) { l.Live, l.Week = false, 0 })
	return s
}

func newChecks(s *fixture.Refusal) rooms.ChangeRoom {
	on := s.Today()
	return rooms.ChangeRoom{Room: s.RoomID, Facts: s.Room(s.RoomID).Facts, Safety: &rooms.RoomSafety{VouchedBy: "Ann", Gas: on, SmokeAlarm: on, COAlarm: on, Electrical: on}}
}

func couple(s *fixture.Refusal) bookings.RequestBooking {
	c := s.Request(5, 7)
	c.Arrivals = append(c.Arrivals, s.Lead.Arrival())
	return c
}

func capOf(s *fixture.Refusal, percent int, areas ...core.CapArea) rooms.SetCap {
	return rooms.SetCap{Percent: percent, From: s.Today(), Areas: append(markettest.Areas(), areas...), Source: "A survey"}
}

var arrivalRefusals = refusals{
	"record is already closed": func(s *fixture.Refusal) {
		c := arrivals.CloseArrival{Arrival: s.OtherArrival}
		s.Do(s.Lead, c).No(s.Lead, c).Final()
	},
	"is already open": func(s *fixture.Refusal) { s.No(s.Lead, guests.ReopenArrival{Arrival: s.OtherArrival}).Final() },
	"Reopen it first": func(s *fixture.Refusal) {
		way(s.Do(s.Lead, arrivals.CloseArrival{Arrival: s.OtherArrival}).No(s.Lead, s.Request(5, 7))).Again()
	},
	"can change this arrival’s record": func(s *fixture.Refusal) {
		s.No(s.Host, arrivals.CloseArrival{Arrival: s.OtherArrival}).By(s.Lead, s.Founder)
	},
	"can add arrivals": func(s *fixture.Refusal) {
		s.No(s.Host, arrivals.RecordArrival{Facts: s.Arrival(s.OtherArrival).Facts}).By(s.Lead, s.Founder)
	},
	"Ask one of those leads to make": func(s *fixture.Refusal) {
		s.No(s.Founder, arrivals.ChangeArrival{Arrival: s.OtherArrival, Facts: s.Arrival(s.OtherArrival).Facts}).By(s.Lead)
	},
	"Ask a lead at Surrey and Borders Partnership NHS Foundation Trust to merge": func(s *fixture.Refusal) {
		s.No(s.Founder, amend.SamePerson{Arrival: s.ArrivalID, Other: s.OtherArrival}).By(s.Lead)
	},
	"Both records have a booking": func(s *fixture.Refusal) {
		b := accepted(s)
		s.No(s.Lead, amend.SamePerson{Arrival: s.ArrivalID, Other: s.OtherArrival}).Do(s.Lead, bookings.CancelBooking{Booking: b}).Again()
	},
	"private answers or steps that you cannot see": func(s *fixture.Refusal) {
		facts := s.Arrival(s.OtherArrival).Facts
		join := amend.SamePerson{Arrival: s.Founder.Do(arrivals.RecordArrival{Facts: facts}).Began[0], Other: s.Founder.Do(arrivals.RecordArrival{Facts: facts}).Began[0]}
		s.Later()
		for _, id := range []core.ID{join.Arrival, join.Other} {
			s.Do(s.Lead, arrivals.RecordAnswers{Arrival: id, Texts: map[core.Field]string{core.FieldWorries: "the exam"}})
		}
		s.No(s.Founder, join).By(s.Lead)
	},
	"merged into another record": func(s *fixture.Refusal) {
		third := s.Lead.Arrival()
		s.Do(s.Lead, amend.SamePerson{Arrival: s.ArrivalID, Other: s.OtherArrival})
		s.No(s.Lead, amend.SamePerson{Arrival: third, Other: s.OtherArrival}).May(s.Lead, amend.SamePerson{Arrival: third, Other: s.ArrivalID})
	},
}

var requestRefusals = refusals{
	"Ask the host to renew it": func(s *fixture.Refusal) {
		s.AdvanceTo(s.Today() + 320)
		anotherRoom(s.No(s.Lead, s.Request(5, 7))).Do(s.Host, newChecks(s)).Again()
	},
	"in the last 6 months": func(s *fixture.Refusal) {
		s.AdvanceTo(s.Today() + 200)
		anotherRoom(s.No(s.Lead, s.Request(5, 7))).Do(s.Host, rooms.ReconfirmRoom{Room: s.RoomID}).Again()
	},
	"not been published yet": func(s *fixture.Refusal) { anotherRoom(draftRoom(s).No(s.Lead, s.Request(5, 7))) },
	"has paused": func(s *fixture.Refusal) {
		anotherRoom(s.Do(s.Host, rooms.SetListingState{Room: s.RoomID, To: core.RoomPaused}).No(s.Lead, s.Request(5, 7)))
	},
	"really lives there now": func(s *fixture.Refusal) {
		way(s.Do(s.Host, rooms.SetListingState{Room: s.RoomID, To: core.RoomPaused}).No(s.Lead, s.Request(-3, 7)))
	},
	"has suspended": func(s *fixture.Refusal) {
		s.OtherArrival = s.ArrivalID // who is booked there
		anotherRoom(s.Do(s.Founder, rooms.SetListingState{Room: s.RoomID, To: core.RoomSuspended}).No(s.Lead, s.Request(40, 28)))
	},
	"room is no longer available": func(s *fixture.Refusal) {
		s.RoomID = s.Host.Room()
		anotherRoom(s.Do(s.Host, rooms.SetListingState{Room: s.RoomID, To: core.RoomRetired}).No(s.Lead, s.Request(5, 7)))
	},
	"host no longer uses Settle": func(s *fixture.Refusal) {
		s.OtherArrival = s.ArrivalID
		anotherRoom(s.Do(s.Founder, members.RevokeDevice{Device: s.Host.ID, Reason: core.ReasonLeft}).No(s.Lead, s.Request(40, 28)))
	},
	"needs to lower it": func(s *fixture.Refusal) {
		s.Do(s.Founder, capOf(s, 50)).No(s.Lead, s.Request(5, 7)).Do(s.Host, rooms.PriceRoom{Room: s.RoomID, Week: 5000}).Again()
	},
	"sleeps 1 guest": func(s *fixture.Refusal) { anotherRoom(s.No(s.Lead, couple(s))) },
	"Add more nights": func(s *fixture.Refusal) {
		anotherRoom(terms(s, func(f *core.RoomFacts) { f.MinNights = 14 }).No(s.Lead, s.Request(5, 7))).May(s.Lead, s.Request(5, 14))
	},
	"Request fewer nights": func(s *fixture.Refusal) {
		anotherRoom(terms(s, func(f *core.RoomFacts) { f.MaxNights = 3 }).No(s.Lead, s.Request(5, 7))).May(s.Lead, s.Request(5, 3))
	},
	"must be 11 November": func(s *fixture.Refusal) {
		terms(s, func(f *core.RoomFacts) { f.NoticeDays = 9 }).No(s.Lead, s.Request(5, 7)).May(s.Lead, s.Request(9, 7))
	},
	"same length of stay from 11 January": func(s *fixture.Refusal) {
		terms(s, func(f *core.RoomFacts) { f.GapDays = 2 }).No(s.Lead, s.Request(45, 7)).May(s.Lead, s.Request(70, 7))
	},
	"December 2026. Choose other dates or another room": func(s *fixture.Refusal) {
		anotherRoom(s.Do(s.Host, rooms.BlockDates{Room: s.RoomID, Ranges: []core.Range{s.Stay(68, 1000)}}).No(s.Lead, s.Request(45, 7))).May(s.Lead, s.Request(5, 7))
	},
	"2 days between guests": func(s *fixture.Refusal) {
		terms(s, func(f *core.RoomFacts) { f.GapDays = 2 }).No(s.Lead, s.Request(68, 7)).May(s.Lead, s.Request(70, 7))
	},
	"1 is already booked": func(s *fixture.Refusal) {
		home := s.Room(s.RoomID).Facts.Home
		s.RoomID = s.Host.Room(func(l *rooms.ListRoom) { l.Facts.Home = home })
		anotherRoom(s.Do(s.Host, rooms.ChangeHome{Home: home, LodgerLimit: 1}).No(s.Lead, s.Request(45, 7))).May(s.Lead, s.Request(5, 7))
	},
	"raise the limit": func(s *fixture.Refusal) {
		home := s.Room(s.RoomID).Facts.Home
		terms(s, func(f *core.RoomFacts) { f.Guests = 2 }).Do(s.Host, rooms.ChangeHome{Home: home, LodgerLimit: 1})
		anotherRoom(s.No(s.Lead, couple(s))).Do(s.Host, rooms.ChangeHome{Home: home, LodgerLimit: 2}).Again()
	},
	"Wait for the answer or withdraw the request.": func(s *fixture.Refusal) { s.Requested(); way(s.No(s.Lead, s.Request(6, 7))).Again() },
	"Cancel or shorten": func(s *fixture.Refusal) {
		s.OtherArrival, s.RoomID = s.ArrivalID, s.Founder.Room()
		s.No(s.Lead, s.Request(60, 14)).May(s.Lead, bookings.CancelBooking{Booking: s.BookingID})
		s.Do(s.Lead, bookings.ProposeChange{Booking: s.BookingID, Dates: s.Stay(40, 20)}).Do(s.Host, bookings.AnswerChange{Booking: s.BookingID, Agree: true}).Again()
	},
	"cannot request this room": func(s *fixture.Refusal) {
		draftRoom(s)
		s.No(s.Lead, bookings.DraftBooking{Room: s.RoomID, Arrivals: []core.ID{s.OtherArrival}, Dates: s.Dates}).Do(s.Host, rooms.PriceRoom{Room: s.RoomID, Week: 9000}).Again()
	},
	"has already been sent": func(s *fixture.Refusal) { s.No(s.Lead, bookings.RequestBooking{Booking: s.BookingID}).Final() },
	"a separate room for each": func(s *fixture.Refusal) {
		c := s.Request(5, 7)
		c.Arrivals = append(c.Arrivals, s.Founder.Arrival())
		s.No(s.Founder, c).May(s.Founder, s.Request(5, 7))
	},
	"cannot record nights": func(s *fixture.Refusal) {
		draftRoom(s)
		s.No(s.Lead, s.Request(-1, 1)).Do(s.Host, rooms.PriceRoom{Room: s.RoomID, Week: 9000}).Again()
	},
	"already been recorded for this guest": func(s *fixture.Refusal) { s.Do(s.Host, s.Request(-1, 1)).No(s.Lead, s.Request(-1, 1)).Final() },
	"the other guest’s dates": func(s *fixture.Refusal) {
		arrived(s).Host.Offline() // the keeper
		s.No(s.Lead, s.Request(-1, 1)).May(s.Lead, s.Request(-6, 1)).Do(s.Lead, bookings.MarkLeft{Booking: s.BookingID, On: s.Today() - 1}).Again()
	},
}

var bookingRefusals = refusals{
	"suspended or its host has left": func(s *fixture.Refusal) {
		b := accepted(s)
		s.Do(s.Founder, rooms.SetListingState{Room: s.RoomID, To: core.RoomSuspended})
		s.Command = command.WayIn(s.No(s.Lead, bookings.ConfirmBooking{Booking: b}).Err).Do
		anotherRoom(s)
	},
	"undo the arrival, then try again": func(s *fixture.Refusal) {
		way(arrived(s).No(s.Lead, arrivals.CloseArrival{Arrival: s.ArrivalID, Reason: core.ReasonArrivalCancelled})).Again()
	},
	"Only the host, or a lead": func(s *fixture.Refusal) {
		s.No(s.Lead, bookings.AcceptBooking{Booking: s.Requested()}).By(s.Host, s.HostsLead())
	},
	"a coordinator can do this": func(s *fixture.Refusal) {
		s.No(s.Host, bookings.ConfirmBooking{Booking: accepted(s)}).By(s.Lead, s.Founder)
	},
	"Only the host, the guest’s lead": func(s *fixture.Refusal) {
		s.No(s.Driver, bookings.CancelBooking{Booking: s.BookingID}).By(s.Lead, s.Host)
	},
	"request has expired. The guest’s lead can": func(s *fixture.Refusal) {
		b := s.Requested()
		s.Advance(96 * time.Hour)
		s.No(s.Host, bookings.AcceptBooking{Booking: b}).May(s.Lead, s.Request(1, 7))
	},
	"it has expired. Request the room again": func(s *fixture.Refusal) {
		b := accepted(s)
		s.Advance(96 * time.Hour)
		again := s.Lead.Do(command.WayIn(s.No(s.Lead, bookings.ConfirmBooking{Booking: b}).Err).Do).Began[0]
		s.May(s.Host, bookings.AcceptBooking{Booking: again})
	},
	"Send the request first": func(s *fixture.Refusal) {
		b := s.Lead.Do(bookings.DraftBooking{Room: s.RoomID, Arrivals: []core.ID{s.OtherArrival}, Dates: s.Stay(5, 7)}).Began[0]
		way(s.No(s.Lead, bookings.ConfirmBooking{Booking: b}))
	},
	"Cancel the booking instead":   func(s *fixture.Refusal) { way(s.No(s.Lead, bookings.WithdrawBooking{Booking: s.BookingID})) },
	"Withdraw the request instead": func(s *fixture.Refusal) { way(s.No(s.Lead, bookings.CancelBooking{Booking: s.Requested()})) },
	"Decline the request instead":  func(s *fixture.Refusal) { way(s.No(s.Host, bookings.CancelBooking{Booking: s.Requested()})) },
	"The host needs to answer first": func(s *fixture.Refusal) {
		b := s.Requested()
		s.No(s.Lead, bookings.ConfirmBooking{Booking: b}).Do(s.Host, bookings.AcceptBooking{Booking: b}).Again()
	},
	"Withdraw the request and send a new one": func(s *fixture.Refusal) {
		b := s.Requested()
		s.No(s.Lead, bookings.ProposeChange{Booking: b, Dates: s.Stay(6, 7)}).Do(s.Lead, bookings.WithdrawBooking{Booking: b}).May(s.Lead, s.Request(6, 7))
	},
	"send the lead a message with the dates that suit you": func(s *fixture.Refusal) {
		b := s.Requested()
		s.No(s.Host, bookings.ProposeChange{Booking: b, Dates: s.Stay(6, 7)}).May(s.Host, bookings.DeclineBooking{Booking: b})
	},
	"The host has agreed. Wait for the computer": func(s *fixture.Refusal) {
		laptop, b := s.Host.Second(), s.Requested()
		s.Host.Offline()
		s.Do(laptop, bookings.AcceptBooking{Booking: b}).No(s.Lead, bookings.ConfirmBooking{Booking: b})
		s.Host.Online()
		s.Again()
	},
	"“Cancelled”. If that was a mistake, reinstate it": func(s *fixture.Refusal) {
		way(s.Do(s.Lead, bookings.CancelBooking{Booking: s.BookingID}).No(s.Lead, bookings.ConfirmBooking{Booking: s.BookingID}))
	},
	"The nights will be held when": func(s *fixture.Refusal) {
		laptop, yes := s.Host.Second(), bookings.AcceptBooking{Booking: s.Requested()}
		s.Host.Offline()
		holds(way(s.Do(laptop, yes).No(laptop, yes)), s.Booking(yes.Booking).State == core.StateAccepted)
	},
	"accepted, but this computer is not up to date": func(s *fixture.Refusal) {
		laptop, b := s.Host.Second(), s.Requested()
		laptop.Offline()
		consent := laptop.Do(bookings.AcceptBooking{Booking: b}).Refs[0]
		s.Later()
		s.Host.Write(core.Draft{Subject: s.RoomID, Fact: &core.KeeperAccepted{Booking: b, By: s.Host.Person, Consent: consent, Deadline: s.Instant() + 3600, Dates: s.Stay(5, 7)}})
		s.No(s.Host, bookings.AcceptBooking{Booking: b})
		laptop.Online()
		holds(s, s.Booking(b).State == core.StateAccepted)
	},
	"does not have the details yet": func(s *fixture.Refusal) {
		s.Lead.Offline()
		b := s.Requested()
		s.Later()
		s.Host.Write(core.Draft{Subject: s.RoomID, Fact: &core.KeeperAccepted{Booking: b, By: s.Host.Person, Deadline: s.Instant() + 3600, Dates: s.Stay(5, 7)}})
		s.No(s.Host, rooms.OpenDates{Room: s.RoomID, Ranges: []core.Range{s.Stay(5, 7)}}).Lead.Online()
		holds(s, s.Booking(b).State == core.StateAccepted)
	},
	"Install the latest version": func(s *fixture.Refusal) {
		b := s.Requested()
		s.Room(s.RoomID).NeedsNewer = true // until the room is folded by a version that reads all of it
		s.No(s.Host, bookings.AcceptBooking{Booking: b}).Do(s.Host, rooms.ReconfirmRoom{Room: s.RoomID}).Again()
	},
	"their arrival there has not been recorded": func(s *fixture.Refusal) {
		s.AdvanceTo(s.Dates.From + 2)
		nights := core.Range{From: s.Dates.From + 3, To: s.Dates.To}
		next := s.Lead.Do(bookings.RequestBooking{Room: s.Founder.Room(), Arrivals: s.Booking(s.BookingID).Guests(), Dates: nights, Instead: s.BookingID}).Began[0]
		s.Do(s.Founder, bookings.AcceptBooking{Booking: next})
		way(s.No(s.Lead, bookings.ConfirmBooking{Booking: next})).Again()
	},
	"Cancel one of the bookings": func(s *fixture.Refusal) {
		second := s.Lead.Request(s.Founder.Room(), s.OtherArrival, s.Stay(5, 7))
		first := accepted(s)
		s.Do(s.Founder, bookings.AcceptBooking{Booking: second}).Do(s.Lead, bookings.ConfirmBooking{Booking: first})
		s.No(s.Lead, bookings.ConfirmBooking{Booking: second}).May(s.Lead, bookings.CancelBooking{Booking: second}).Do(s.Lead, bookings.CancelBooking{Booking: first}).Again()
	},
	"cancel the booking before then": func(s *fixture.Refusal) {
		b := accepted(s)
		s.No(s.Host, bookings.ReleaseBooking{Booking: b}).May(s.Host, bookings.CancelBooking{Booking: b})
	},
	"the date they leave": func(s *fixture.Refusal) { way(arrived(s).No(s.Lead, bookings.CancelBooking{Booking: s.BookingID})) },
	"Record their arrival first": func(s *fixture.Refusal) {
		s.AdvanceTo(s.Dates.From + 2)
		way(s.No(s.Lead, bookings.MarkLeft{Booking: s.BookingID})).Again()
	},
	"recorded. Cancel the booking": func(s *fixture.Refusal) { way(s.No(s.Lead, bookings.MarkLeft{Booking: s.BookingID})) },
	"Confirm the booking first":    func(s *fixture.Refusal) { way(s.No(s.Lead, bookings.MarkArrived{Booking: accepted(s)})).Again() },
	"Wait until the first night": func(s *fixture.Refusal) {
		s.No(s.Lead, bookings.MarkNoShow{Booking: s.BookingID}).May(s.Lead, bookings.CancelBooking{Booking: s.BookingID}).AdvanceTo(s.Dates.From)
		s.Again()
	},
	"Wait for them to accept": func(s *fixture.Refusal) {
		to := s.Lead.Do(bookings.RequestBooking{Room: s.Founder.Room(), Arrivals: []core.ID{s.ArrivalID}, Dates: s.Dates, Instead: s.BookingID}).Began[0]
		s.No(s.Lead, bookings.MoveBooking{Booking: s.BookingID, To: to}).Do(s.Founder, bookings.AcceptBooking{Booking: to}).Again()
	},
	"Answer or withdraw": func(s *fixture.Refusal) {
		c := bookings.ProposeChange{Booking: s.BookingID, Week: 9000}
		s.Do(s.Lead, c).No(s.Lead, c).Do(s.Lead, bookings.AnswerChange{Booking: s.BookingID}).Again()
	},
	"a change that you proposed": func(s *fixture.Refusal) {
		s.Do(s.Lead, bookings.ProposeChange{Booking: s.BookingID, Week: 9000})
		s.No(s.Lead, bookings.AnswerChange{Booking: s.BookingID, Agree: true}).May(s.Lead, bookings.AnswerChange{Booking: s.BookingID}).By(s.Host)
	},
	"would leave them with no nights": func(s *fixture.Refusal) {
		arrived(s).Do(s.Lead, bookings.ProposeChange{Booking: s.BookingID, Dates: s.Stay(-5, 5)})
		s.Do(s.Lead, bookings.CorrectBooking{Booking: s.BookingID, Dates: core.Range{From: s.Today()}})
		s.No(s.Host, bookings.AnswerChange{Booking: s.BookingID, Agree: true}).May(s.Host, bookings.AnswerChange{Booking: s.BookingID})
	},
	"can change the leaving date": func(s *fixture.Refusal) {
		arrived(s).No(s.Lead, bookings.ProposeChange{Booking: s.BookingID, Dates: s.Stay(0, 30)}).May(s.Lead, bookings.ProposeChange{Booking: s.BookingID, Dates: s.Stay(-5, 35)})
	},
	"record their departure instead": func(s *fixture.Refusal) {
		way(arrived(s).No(s.Lead, bookings.ProposeChange{Booking: s.BookingID, Dates: s.Stay(-5, 2)}))
	},
	"the listing to £115.00": func(s *fixture.Refusal) {
		s.No(s.Lead, bookings.ProposeChange{Booking: s.BookingID, Week: 11500}).Do(s.Host, rooms.PriceRoom{Room: s.RoomID, Week: 11500}).Again()
	},
	"how long details are kept": func(s *fixture.Refusal) {
		c := amend.SetRetention{Org: "RA2", Days: 90}
		s.No(s.Host, c).May(s.Founder, c)
	},
	"nothing to mark as a mistake": func(s *fixture.Refusal) { s.No(s.Host, bookings.MisfileRightToRent{Booking: s.BookingID}).Final() },
	"already has 20 recorded checks": func(s *fixture.Refusal) {
		c := bookings.RecordRightToRent{Booking: s.BookingID}
		s.AdvanceTo(s.Dates.From)
		for range 20 {
			s.Do(s.Host, c)
		}
		s.No(s.Host, c).Final()
	},
}

// changesTrust moves the guest, and returns her new lead.
func changesTrust(s *fixture.Refusal) *markettest.Device {
	lead := s.Join("Ned Lead", "RA2", core.RoleLead)
	s.Do(s.Founder, members.ChangeRoles{Person: s.Lead.Person, Org: "RXX", Roles: core.RoleLead | core.RoleCoordinator})
	s.Do(s.Lead, arrivals.MoveArrival{Arrival: s.ArrivalID, Org: "RA2"})
	return lead
}

// whileUntold decides a command as if the host had not heard that a guest left some nights early.
type whileUntold struct {
	command.Command
	nights command.UntoldNights
}

func (c whileUntold) Decide(v command.View) ([]core.Draft, error) {
	return c.Command.Decide(untoldView{v, untoldIndex{v.Index(), c.nights}})
}

type untoldView struct {
	command.View
	index untoldIndex
}

func (v untoldView) Unwrap() command.View { return v.View }

func (v untoldView) Index() command.Index { return v.index }

type untoldIndex struct {
	command.Index
	nights command.UntoldNights
}

func (x untoldIndex) Untold(*core.Room) ([]command.UntoldNights, error) {
	return []command.UntoldNights{x.nights}, nil
}

var moveRefusals = refusals{
	"Tell the host first": func(s *fixture.Refusal) {
		freed := command.UntoldNights{Booking: s.BookingID, Nights: core.Range{From: s.Dates.To, To: s.Dates.To + 28}}
		request := bookings.RequestBooking{Room: s.RoomID, Arrivals: []core.ID{s.OtherArrival}, Dates: freed.Nights}
		s.No(s.Lead, whileUntold{request, freed})
		request.Told = bookings.RecordNotices{{Key: core.NoticeKey{Person: s.Host.Person, Kind: "left_early", About: s.BookingID}, Outcome: core.NoticePhoned}}
		s.May(s.Lead, whileUntold{request, freed})
	},
	"calendar has not been updated yet": func(s *fixture.Refusal) {
		s.Host.Offline()
		s.Do(s.Lead, bookings.CancelBooking{Booking: s.BookingID, Side: core.SideGuest})
		s.No(s.Lead, bookings.RequestBooking{Room: s.RoomID, Arrivals: []core.ID{s.OtherArrival}, Dates: s.Dates})
		s.Host.Online()
		s.Again()
	},
	"made this booking": func(s *fixture.Refusal) {
		s.No(changesTrust(s), bookings.ProposeChange{Booking: s.BookingID, Week: 9000}).By(s.Lead)
	},
	"changed since this request was sent": func(s *fixture.Refusal) {
		lead := changesTrust(s)
		ask := bookings.RequestBooking{Room: s.RoomID, Arrivals: []core.ID{s.ArrivalID}, Dates: s.Dates, Instead: s.BookingID}
		request := lead.Do(ask).Began[0]
		ask.Dates.To--
		s.Do(s.Lead, bookings.ProposeChange{Booking: s.BookingID, Dates: ask.Dates}).Do(s.Host, bookings.AnswerChange{Booking: s.BookingID, Agree: true}).
			No(s.Host, bookings.AcceptBooking{Booking: request}).Do(s.Host, bookings.DeclineBooking{Booking: request, Reason: core.ReasonOther}).May(lead, ask)
	},
	"The booking that this one replaces": func(s *fixture.Refusal) {
		next := s.Lead.Do(bookings.RequestBooking{Room: s.Host.Room(), Arrivals: []core.ID{s.ArrivalID}, Dates: s.Dates, Instead: s.BookingID}).Began[0]
		way(s.Do(s.Host, bookings.AcceptBooking{Booking: next}).No(s.Lead, bookings.ConfirmBooking{Booking: next}))
	},
	"This bed has 2 listings": func(s *fixture.Refusal) {
		kept, longer := s.Host.Room(), core.Range{From: s.Dates.From, To: s.Dates.To + 7}
		s.Do(s.Host, merge.KeepListing{Keep: kept, Other: s.RoomID})
		s.Lead.Booked(s.Host, kept, s.OtherArrival, core.Range{From: longer.To, To: longer.To + 28})
		s.No(s.Lead, bookings.ProposeChange{Booking: s.BookingID, Dates: core.Range{From: longer.From, To: longer.To + 1}}).
			May(s.Lead, bookings.ProposeChange{Booking: s.BookingID, Dates: longer})
	},
	"This person is not available": func(s *fixture.Refusal) {
		name := func(d *markettest.Device) command.Command {
			return arrivals.NameTeam{Arrival: s.OtherArrival, Role: core.TeamPastoral, Person: d.Person}
		}
		s.Do(s.Lead, safety.StopPlacements{Subject: s.Driver.Person}).No(s.Lead, name(s.Driver)).May(s.Lead, name(s.Lead))
	},
	"is already at": func(s *fixture.Refusal) {
		s.No(s.Lead, arrivals.MoveArrival{Arrival: s.OtherArrival, Org: "RXX"}).May(s.Lead, arrivals.MoveArrival{Arrival: s.OtherArrival, Org: "RTP"})
	},
	"cannot move a record that is closed": func(s *fixture.Refusal) {
		s.Do(s.Lead, arrivals.CloseArrival{Arrival: s.OtherArrival}).No(s.Lead, arrivals.MoveArrival{Arrival: s.OtherArrival, Org: "RTP"}).
			Do(s.Lead, guests.ReopenArrival{Arrival: s.OtherArrival}).Again()
	},
	"cannot move this record, because its personal details": func(s *fixture.Refusal) {
		s.Do(s.Lead, amend.EraseSubject{Subject: s.OtherArrival}).No(s.Lead, arrivals.MoveArrival{Arrival: s.OtherArrival, Org: "RTP"}).
			May(s.Lead, arrivals.CloseArrival{Arrival: s.OtherArrival})
	},
	"A move needs a coordinator": func(s *fixture.Refusal) {
		roles := func(r core.Roles) command.Command {
			return members.ChangeRoles{Person: s.Founder.Person, Org: "RA2", Roles: r}
		}
		s.Do(s.Founder, roles(core.RoleRegistrar)).No(s.Lead, arrivals.MoveArrival{Arrival: s.OtherArrival, Org: "RTP"}).
			Do(s.Founder, roles(core.RoleRegistrar|core.RoleCoordinator)).Again()
	},
}

// share books a twin room for the second newcomer and a third.
func share(s *fixture.Refusal) (stay core.ID, dates core.Range) {
	home := s.Host.Home()
	room := s.Host.Room(func(c *rooms.ListRoom) { c.Facts.Home, c.Facts.Guests = home, 2 })
	dates = s.Stay(100, 7)
	stay = s.Lead.Do(bookings.RequestBooking{Room: room, Arrivals: []core.ID{s.OtherArrival, s.Lead.Arrival()}, Dates: dates}).Began[0]
	s.Do(s.Host, bookings.AcceptBooking{Booking: stay}).Do(s.Lead, bookings.ConfirmBooking{Booking: stay})
	return stay, dates
}

var sharedRefusals = refusals{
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

var undoRefusals = refusals{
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
	"already been promised to another guest": func(s *fixture.Refusal) {
		first := s.Requested()
		second := s.Lead.Do(bookings.RequestBooking{Room: s.RoomID, Arrivals: []core.ID{s.Lead.Arrival()}, Dates: s.Stay(5, 7)}).Began[0]
		hostsLead := s.HostsLead()
		s.Host.Offline()
		s.Do(hostsLead, bookings.AcceptBooking{Booking: first})
		s.No(hostsLead, bookings.AcceptBooking{Booking: second}).May(hostsLead, bookings.DeclineBooking{Booking: second})
	},
	"since your backup was made": func(s *fixture.Refusal) {
		booking := s.Requested()
		s.Do(s.Host, bookings.AcceptBooking{Booking: booking})
		s.AdvanceTo(s.Booking(booking).ConfirmBy.Date() + 1)
		s.Host.IsCatchingUp = true
		s.No(s.Host, bookings.ReleaseBooking{Booking: booking})
		s.Host.IsCatchingUp = false
		s.Again()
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
	"Record their arrival on that booking instead": func(s *fixture.Refusal) {
		s.AdvanceTo(s.Dates.From + 2)
		slept := core.Range{From: s.Dates.From, To: s.Dates.From + 2}
		way(s.No(s.Lead, bookings.NoteStay{Room: s.RoomID, Arrivals: []core.ID{s.ArrivalID}, Nights: slept}))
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

var recheckRefusals = refusals{
	"keep this room, because it is not available": func(s *fixture.Refusal) {
		s.Do(s.Founder, rooms.SetListingState{Room: s.RoomID, To: core.RoomSuspended}).No(s.Lead, bookings.KeepRoom{Booking: s.BookingID})
		s.Do(s.Founder, rooms.SetListingState{Room: s.RoomID, To: core.RoomLive}).Again()
	},
	"keep this room, because its host has left": func(s *fixture.Refusal) {
		s.Do(s.Founder, members.RevokeDevice{Device: s.Host.ID, Reason: core.ReasonLeft}).No(s.Lead, bookings.KeepRoom{Booking: s.BookingID})
		s.May(s.Lead, arrivals.Arrange{Arrival: s.ArrivalID, Gap: core.GapBed})
	},
	"about your own approval": func(s *fixture.Refusal) {
		s.RequireApproval()
		s.Do(s.Founder, members.ChangeRoles{Person: s.Driver.Person, Org: "RXX", Roles: core.RoleLead | core.RoleVolunteer})
		s.No(s.Driver, volunteers.KeepVolunteer{Pairing: s.PairingID}).By(s.Lead, s.Founder)
	},
	"This help has already ended": func(s *fixture.Refusal) {
		s.Do(s.Driver, volunteers.StopHelping{Pairing: s.PairingID}).No(s.Lead, volunteers.KeepVolunteer{Pairing: s.PairingID}).Final()
	},
	"You cannot add nights or guests": func(s *fixture.Refusal) {
		until := func(day core.Date) command.Command {
			return bookings.ProposeChange{Booking: s.BookingID, Side: core.SideGuest, Dates: core.Range{From: s.Dates.From, To: day}}
		}
		s.RequireApproval()
		s.No(s.Lead, until(s.Dates.To+7)).May(s.Lead, until(s.Dates.To-7))
		s.SetApproved(true, s.Host)
		s.Again()
	},
}
