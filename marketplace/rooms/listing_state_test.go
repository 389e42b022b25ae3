package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

func TestAGuestCanFinishAfterTheHostHasStopped(t *testing.T) {
	for name, arrivalRecorded := range map[string]bool{"staying": true, "confirmed": false} {
		t.Run(name, func(t *testing.T) {
			w := markettest.NewWorld(t)
			host := w.Join("Bea Marsh", "RA2", core.RoleHost)
			room, dates := host.Room(), w.Stay(3, 28)
			booking := w.Founder.Booked(host, room, w.Founder.Arrival(), dates)
			w.AdvanceTo(dates.To - 10)
			if arrivalRecorded {
				w.Founder.Do(bookings.MarkArrived{Booking: booking, On: dates.From})
			}
			host.Do(rooms.SetListingState{Room: room, To: core.RoomRetired})
			expect.Equal(t, w.Room(room).State, core.RoomRetired)
			expect.Equal(t, w.Booking(booking).Held, dates)

			w.AdvanceTo(dates.To)
			w.Founder.Do(bookings.MarkArrived{Booking: booking, On: dates.From + 1})
			w.Founder.Do(bookings.MarkLeft{Booking: booking, On: dates.To})
		})
	}
}

func TestRoomGoesLive(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	id := host.Room(func(c *rooms.ListRoom) {
		c.Live, c.Week, c.Safety = false, 0, rooms.RoomSafety{}
	})
	_, err := host.Try(rooms.SetListingState{Room: id, To: core.RoomLive})
	fixture.ExpectError(t, err, core.Refused, "Set a rent before you publish")
	host.Do(rooms.PriceRoom{Room: id, Week: 10500})
	_, err = host.Try(rooms.SetListingState{Room: id, To: core.RoomLive})
	fixture.ExpectError(t, err, core.Refused, "First add these details")
	today := w.Today()
	host.Do(rooms.ChangeRoom{Room: id, Facts: w.Room(id).Facts, Safety: &rooms.RoomSafety{
		VouchedBy: "Ward manager", NoGas: true, SmokeAlarm: today, COAlarm: today, Electrical: today,
	}})
	move := rooms.SetListingState{Room: id, To: core.RoomLive}
	host.Do(move)
	if r := w.Room(id); r.State != core.RoomLive {
		t.Fatalf("the room is %v", r.State)
	}
	_, err = host.Try(move)
	fixture.ExpectError(t, err, core.Refused, "status is already “Live”")

	w.AdvanceTo(rooms.ConfirmedUntil(w.Room(id)))
	if s := rooms.StateAt(w.Room(id), w.Instant()); s != core.RoomLive {
		t.Errorf("on the last day it is %v", s)
	}
	w.AdvanceTo(rooms.ConfirmedUntil(w.Room(id)) + 1)
	if s := rooms.StateAt(w.Room(id), w.Instant()); s != core.RoomLapsed {
		t.Errorf("six months on it is %v", s)
	}
	host.Do(rooms.ReconfirmRoom{Room: id})
	if s := rooms.StateAt(w.Room(id), w.Instant()); s != core.RoomLive {
		t.Errorf("reconfirmed it is %v", s)
	}
	w.CheckRefold(1, 5)
}

func TestSuspendedRoom(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	lead := w.Join("Tom Price", "RTP", core.RoleLead)
	id := host.Room()
	_, err := host.Try(rooms.SetListingState{Room: id, To: core.RoomSuspended})
	fixture.ExpectError(t, err, core.NotAllowed, "Only a coordinator can suspend")
	suspend := rooms.SetListingState{Room: id, To: core.RoomSuspended, Reason: core.ReasonSafety}
	receipt := w.Founder.Do(suspend)
	if r := w.Room(id); r.State != core.RoomSuspended || r.Reason != core.ReasonSafety {
		t.Errorf("the room is %v because of %v", r.State, r.Reason)
	}
	_, err = host.Try(rooms.SetListingState{Room: id, To: core.RoomRetired})
	fixture.ExpectError(t, err, core.NotAllowed, "Only a coordinator")
	host.Write(core.Draft{Subject: id, Fact: &core.RoomMoved{To: core.RoomLive}})
	if r := w.Room(id); r.State != core.RoomSuspended {
		t.Errorf("its host lifted the suspension: %v", r.State)
	}
	_, err = lead.Try(bookings.RequestBooking{Room: id, Arrivals: []core.ID{lead.Arrival()}, Dates: w.Stay(35, 28)})
	fixture.ExpectError(t, err, core.Refused, "A coordinator has suspended this listing.")
	undo, ok := command.Undo(suspend, receipt)
	if !ok {
		t.Fatal("a suspension cannot be undone")
	}
	w.Founder.Do(undo)
	if r := w.Room(id); r.State != core.RoomLive {
		t.Errorf("the suspension lifted, the room is %v", r.State)
	}
}
