package myrooms_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/myrooms"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/office"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
)

const stopOffering = "Stop offering room"

func askToStop(o *office.Office, at *storetest.Computer) {
	o.Sit(at).Put(myrooms.New(o.Desk, at.Store, ui.ToID(ui.PageMyRooms, o.Room).Set("do", "stop")))
}

func TestWithdrawingAsksAboutEachGuest(t *testing.T) {
	o := office.New(t, false)
	maria, booked := o.Book(o.Lead, "Maria", 10)
	_, requested := o.Request(o.Lead, "Blessing", 60)
	askToStop(o, o.Lead)
	uitest.Wants(t, o.Dialog().Content, "Can Ruth Adams still have Maria Santos?", "Can Ruth Adams still have Blessing Santos?")
	o.Choose("No, cancel the booking")
	o.Press(stopOffering)
	expect.Len(t, o.Desk.Done, 0)

	o.Choose("No, decline the request")
	o.Press(stopOffering)
	expect.Equal(t, o.Booking(booked).State, m.StateCancelled)
	expect.Equal(t, o.Booking(requested).State, m.StateDeclined)
	expect.Equal(t, o.Listing().State, m.RoomRetired)
	expect.Len(t, o.Desk.Routes, 1)
	expect.Equal(t, o.Desk.Routes[0].Page, ui.PageFind)
	expect.Equal(t, o.Desk.Routes[0].GetID("arrival"), maria)
}

func TestAHostWhoKeepsAGuestOnlyPauses(t *testing.T) {
	o := office.New(t, true)
	_, booking := o.Book(o.Lead, "Maria", 10)
	askToStop(o, o.Host)
	o.Choose("Yes")
	o.Press(stopOffering)
	expect.Equal(t, o.Booking(booking).State, m.StateConfirmed)
	expect.Equal(t, o.Listing().State, m.RoomPaused)
}

func TestPausingKeepsGuestsUnlessToldOtherwise(t *testing.T) {
	o := office.New(t, false)
	_, booking := o.Book(o.Lead, "Maria", 10)
	o.Sit(o.Lead).Put(myrooms.New(o.Desk, o.Lead.Store, ui.ToID(ui.PageMyRooms, o.Room)))
	uitest.Press(t, o.Desk, "Pause listing")
	uitest.Wants(t, o.Dialog().Content, "still have Maria Santos?")
	o.Press("Pause listing")
	expect.Equal(t, o.Booking(booking).State, m.StateConfirmed)
	expect.Equal(t, o.Listing().State, m.RoomPaused)
}

func TestOnlyTheGuestsLeadIsOfferedAnotherRoom(t *testing.T) {
	for name, hostHasComputer := range map[string]bool{"the host": true, "a lead at the host's trust": false} {
		t.Run(name, func(t *testing.T) {
			o := office.New(t, hostHasComputer)
			other := o.Invite(o.Lead, m.InvitePerson{Name: "Tom Price", Org: "RTK", Roles: m.RoleLead})
			user := o.Host
			if !hostHasComputer { // the founder is a coordinator, who acts for every trust
				user = o.Invite(o.Lead, m.InvitePerson{Name: "Sam Hart", Org: "RA2", Roles: m.RoleLead})
			}
			_, booking := o.Book(other, "Maria", 10)
			askToStop(o, user)
			o.Choose("No, cancel the booking")
			o.Press(stopOffering)
			expect.Equal(t, o.Booking(booking).State, m.StateCancelled)
			expect.Equal(t, o.Listing().State, m.RoomRetired)
			expect.Len(t, o.Desk.Routes, 0)
		})
	}
}

func TestAGuestWhoLivesThereGetsANewLeavingDate(t *testing.T) {
	for name, hostHasComputer := range map[string]bool{"the host proposes it": true, "the lead records it": false} {
		t.Run(name, func(t *testing.T) {
			o := office.New(t, hostHasComputer)
			_, booking := o.MoveIn("Anju")
			askToStop(o, o.Host)
			o.Choose("No, they need to leave earlier")
			uitest.All[*xwidget.DateField](o.Dialog().Content)[0].SetValue((o.Today() + 3).Time())
			o.Press(stopOffering)
			b := o.Booking(booking)
			expect.Equal(t, b.State, m.StateArrived)
			expect.Equal(t, b.HasChange, hostHasComputer)
			expect.Equal(t, b.Dates.To == o.Today()+3, !hostHasComputer)
			expect.Equal(t, o.Listing().State, m.RoomPaused)
		})
	}
}
