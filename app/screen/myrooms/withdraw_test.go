package myrooms_test

import (
	"testing"

	"settle.example/settle/app/screen/myrooms"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/storetest"
)

const stopOffering = "Stop offering room"

func ruthsRoom(t *testing.T, hasComputer bool) (*smallscheme.Scheme, core.ID) {
	s := smallscheme.New(t)
	if hasComputer {
		return s, s.Room(s.Join("Ruth Adams", "RA2", core.RoleHost).Person)
	}
	return s, s.Room(s.Member("Ruth Adams"))
}

func askToStop(s *smallscheme.Scheme, at *storetest.Computer, room core.ID) *uitest.Desk {
	d := s.Desk(at)
	d.Put(myrooms.New(d, at.Store, ui.ToID(ui.PageMyRooms, room).Set("do", "stop")))
	return d
}

func TestWithdrawingAsksAboutEachGuest(t *testing.T) {
	s, room := ruthsRoom(t, false)
	maria := s.Guest("Maria", 10)
	booked := s.Book(room, maria, 10)
	requested := s.Request(room, s.Guest("Blessing", 60), 60)
	d := askToStop(s, s.Founder, room)
	uitest.Wants(t, d.LastDialog().Content, "Can Ruth Adams still have Maria Example?", "Can Ruth Adams still have Blessing Example?")
	uitest.Choose(t, d, "No, cancel the booking")
	uitest.Answer(t, d, stopOffering)
	expect.Len(t, d.Done, 0)

	uitest.Choose(t, d, "No, decline the request")
	uitest.Answer(t, d, stopOffering)
	expect.Equal(t, s.Booking(booked).State, core.StateCancelled)
	expect.Equal(t, s.Booking(requested).State, core.StateDeclined)
	expect.Equal(t, s.Listing(room).State, core.RoomRetired)
	expect.Len(t, d.Routes, 1)
	expect.Equal(t, d.Routes[0].Page, ui.PageFind)
	expect.Equal(t, d.Routes[0].GetID("arrival"), maria)
}

func TestAHostWhoKeepsAGuestStillStops(t *testing.T) {
	s, room := ruthsRoom(t, true)
	booking := s.Book(room, s.Guest("Maria", 10), 10)
	d := askToStop(s, s.AnswersFor(room), room)
	uitest.Choose(t, d, "Yes")
	uitest.Answer(t, d, stopOffering)
	expect.Equal(t, s.Booking(booking).State, core.StateConfirmed)
	expect.Equal(t, s.Listing(room).State, core.RoomRetired)
}

func TestPausingKeepsGuestsUnlessToldOtherwise(t *testing.T) {
	s, room := ruthsRoom(t, false)
	booking := s.Book(room, s.Guest("Maria", 10), 10)
	d := s.Desk(s.Founder)
	d.Put(myrooms.New(d, s.Founder.Store, ui.ToID(ui.PageMyRooms, room)))
	uitest.Press(t, d, "Pause listing")
	uitest.Wants(t, d.LastDialog().Content, "still have Maria Example?")
	uitest.Answer(t, d, "Pause listing")
	expect.Equal(t, s.Booking(booking).State, core.StateConfirmed)
	expect.Equal(t, s.Listing(room).State, core.RoomPaused)
}

func TestOnlyTheGuestsLeadIsOfferedAnotherRoom(t *testing.T) {
	for name, hostHasComputer := range map[string]bool{"the host": true, "a lead at the host's trust": false} {
		t.Run(name, func(t *testing.T) {
			s, room := ruthsRoom(t, hostHasComputer)
			other := s.As(s.Join("Tom Price", "RTP", core.RoleLead))
			user := s.AnswersFor(room)
			if !hostHasComputer { // the founder is a coordinator, who acts for every trust
				user = s.Join("Sam Hart", "RA2", core.RoleLead)
			}
			booking := other.Book(room, other.Guest("Maria", 10), 10)
			d := askToStop(s, user, room)
			uitest.Choose(t, d, "No, cancel the booking")
			uitest.Answer(t, d, stopOffering)
			expect.Equal(t, s.Booking(booking).State, core.StateCancelled)
			expect.Equal(t, s.Listing(room).State, core.RoomRetired)
			expect.Len(t, d.Routes, 0)
		})
	}
}

func TestAGuestWhoLivesThereGetsANewLeavingDate(t *testing.T) {
	for name, hostHasComputer := range map[string]bool{"the host proposes it": true, "the lead records it": false} {
		t.Run(name, func(t *testing.T) {
			s, room := ruthsRoom(t, hostHasComputer)
			booking := s.MoveIn(room, s.Guest("Anju", 1))
			d := askToStop(s, s.AnswersFor(room), room)
			uitest.Choose(t, d, "No, they need to leave earlier")
			uitest.All[*xwidget.DateField](d.LastDialog().Content)[0].SetValue((s.Today() + 3).Time())
			uitest.Answer(t, d, stopOffering)
			b := s.Booking(booking)
			expect.Equal(t, b.State, core.StateArrived)
			expect.Equal(t, b.HasChange, hostHasComputer)
			expect.Equal(t, b.Dates.To == s.Today()+3, !hostHasComputer)
			expect.Equal(t, s.Listing(room).State, core.RoomRetired)
		})
	}
}
