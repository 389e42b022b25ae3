package command_test

import (
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/members/merge"
	"settle.example/settle/marketplace/safety"
)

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

var moveRefusals = fixture.Refusals{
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
