package rooms_test

import (
	"testing"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/duty"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

// TestKeeperIsHandedOn has a host's second computer keep the calendar, and the first ask it.
func TestKeeperIsHandedOn(t *testing.T) {
	m := fixture.NewMarket(t)
	laptop := m.Host.Second()
	kept := m.Booked()
	m.Later()
	m.Host.Do(rooms.HandKeeper{Room: m.RoomID, To: laptop.ID})
	r := m.Room(m.RoomID)
	if r.Keeper != laptop.ID || r.Epoch != 2 || !r.Kept.Begun {
		t.Fatalf("handed on, the calendar is kept by %v in epoch %d, begun: %v", r.Keeper, r.Epoch, r.Kept.Begun)
	}
	if b := m.Booking(kept); b.State != core.StateConfirmed || b.Held != m.Dates {
		t.Errorf("what the first keeper promised is %v and holds %v", b.State, b.Held)
	}
	id := m.Lead.Request(m.RoomID, m.Lead.Arrival(), m.Stay(100, 10))
	m.Later()
	laptop.Offline()
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	if b := m.Booking(id); b.State != core.StateRequested || b.Consent.IsZero() {
		t.Errorf("with the keeper away the host's yes makes it %v, consent %v", b.State, b.Consent)
	}
	laptop.Online()
	if b := m.Booking(id); b.State != core.StateAccepted || b.Held != m.Stay(100, 10) {
		t.Errorf("once the keeper is back it is %v and holds %v", b.State, b.Held)
	}
	m.CheckRefold(1, 10)
}

func TestWhoHandsTheCalendarOn(t *testing.T) {
	m := fixture.NewMarket(t)
	laptop, node := m.Host.Second(), m.Join("RXX's node", "RXX", core.RoleLead)
	_, err := m.Lead.Try(rooms.HandKeeper{Room: m.RoomID, To: m.Lead.ID})
	fixture.ExpectError(t, err, core.NotAllowed, "calendar is managed on someone else’s computer")
	_, err = m.Host.Try(rooms.HandKeeper{Room: m.RoomID, To: m.Lead.ID})
	fixture.ExpectError(t, err, core.Refused, "an always-on computer at Surrey and Borders Partnership NHS Foundation Trust")
	_, err = m.Host.Try(rooms.HandKeeper{Room: m.RoomID, To: m.Host.ID})
	fixture.ExpectError(t, err, core.Refused, "already manages this room’s calendar")
	_, err = m.Host.Try(rooms.HandKeeper{Room: m.RoomID, To: core.DeviceID{9}})
	fixture.ExpectError(t, err, core.NotFound, "has not joined, or has been removed")
	_, err = m.Host.Try(rooms.TakeKeeper{Room: m.RoomID})
	fixture.ExpectError(t, err, core.NotAllowed, "Only a Settle registrar")
	laptop.Do(rooms.HandKeeper{Room: m.RoomID, To: node.ID}) // the same person's, though not the keeper
	if r := m.Room(m.RoomID); r.Keeper != node.ID {
		t.Errorf("the keeper is %v", r.Keeper)
	}
	opened := m.Room(m.RoomID).Kept.Opened
	m.Join("Eve", "RA2", core.RoleHost).Write(
		core.Draft{Subject: m.RoomID, Fact: &core.KeeperHanded{To: m.Lead.ID, Ends: opened}},
		core.Draft{Subject: m.RoomID, Fact: &core.KeeperTaken{To: m.Lead.ID, Ends: opened}},
	)
	if r := m.Room(m.RoomID); r.Keeper != node.ID {
		t.Errorf("a stranger made %v the keeper", r.Keeper)
	}
	m.CheckRefold(1, 10)
}

// TestTakenOver loses a keeper with acceptances that nobody has seen; it turns up again later.
func TestTakenOver(t *testing.T) {
	for _, c := range []struct {
		name      string
		meanwhile func(*fixture.Market)
		confirm   bool
		want      core.BookingState
	}{
		{"the nights are still free", func(*fixture.Market) {}, false, core.StateAccepted},
		{"confirmed, and still free", func(*fixture.Market) {}, true, core.StateConfirmed},
		{"another guest has them", anotherGuest, false, core.StateConflict},
		{"confirmed, and another guest has them", anotherGuest, true, core.StateConflict},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			lead2 := m.Lead.Second()
			seen := m.Booked()
			unseen := m.Lead.Request(m.RoomID, m.Lead.Arrival(), m.Stay(100, 10))
			m.Later()
			m.Host.Offline()
			m.Host.Do(bookings.AcceptBooking{Booking: unseen})
			m.Host.Do(rooms.BlockDates{Room: m.RoomID, Ranges: []core.Range{m.Stay(200, 5)}})
			m.Later()
			m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID})
			r := m.Room(m.RoomID)
			if r.Keeper != m.Founder.ID || r.Epoch != 2 {
				t.Fatalf("taken over, the keeper is %v", r.Keeper)
			}
			if b := m.Booking(seen); b.Held != m.Dates {
				t.Errorf("what was seen holds %v", b.Held)
			}
			m.Later()
			c.meanwhile(m)
			m.Later()
			if c.confirm { // on a device that has received the lost keeper's acceptance
				lead2.Offline()
				lead2.Write(core.Draft{Subject: m.RoomID, Fact: &core.BookingConfirmed{Booking: unseen}})
			}
			m.Later()
			m.Host.Online()
			lead2.Online()
			b := m.Booking(unseen)
			if b.State != c.want {
				t.Errorf("the lost keeper's guest is %v, want %v (%s)", b.State, c.want, fixture.Trail(b))
			}
			if holds := b.Held == m.Stay(100, 10); holds != (c.want != core.StateConflict) {
				t.Errorf("it holds %v", b.Held)
			}
			if r := m.Room(m.RoomID); r.Free(m.Stay(200, 5)) {
				t.Error("the nights that the host blocked are open")
			}
			if b := m.Booking(unseen); c.want == core.StateConflict && len(b.Actions(m.Instant(), core.SideGuest)) == 0 {
				t.Error("there is nothing that the lead can do")
			}
			m.CheckRefold(1, 20)
		})
	}
}

func anotherGuest(m *fixture.Market) {
	other := m.Lead.Request(m.RoomID, m.Lead.Arrival(), m.Stay(105, 10))
	m.Later()
	m.Founder.Do(bookings.AcceptBooking{Booking: other})
}

// lacking is the view of a device whose logs are incomplete.
type lacking struct {
	command.View
	logs map[core.DeviceID]uint64
}

func (l lacking) Complete(ref core.Ref) bool { return ref.Seq <= l.logs[ref.Device] }

// TestNewKeeperWaitsForTheOldOnesLog: without that log it could book nights twice.
func TestNewKeeperWaitsForTheOldOnesLog(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	node := m.Join("RXX's node", "RXX", core.RoleLead)
	node.Offline()
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	m.Later()
	m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID, To: node.ID})
	r := m.Room(m.RoomID)
	if len(r.Kept.After) != 1 {
		t.Fatalf("the epoch begins after %v", r.Kept.After)
	}
	last := r.Kept.After[0]
	if last.Device != m.Host.ID || last.Seq != m.Booking(id).Accepted.Seq || r.Kept.Begun {
		t.Fatalf("the epoch begins after %v, begun: %v", last, r.Kept.Begun)
	}
	for _, c := range []struct {
		name string
		here uint64
		due  int
	}{{"nothing", 0, 0}, {"all but the acceptance", last.Seq - 1, 0}, {"all", last.Seq, 1}} {
		due, err := duty.OfRoom(lacking{node.View(), map[core.DeviceID]uint64{m.Host.ID: c.here}}, r)
		if err != nil || len(due) != c.due {
			t.Errorf("with %s of the old keeper's log here %d things are due, want %d (%v)", c.name, len(due), c.due, err)
		}
	}
	node.Online()
	if r := m.Room(m.RoomID); !r.Kept.Begun || r.Free(m.Dates) {
		t.Errorf("begun: %v, the nights free: %v", r.Kept.Begun, r.Free(m.Dates))
	}
	m.CheckRefold(1, 10)
}
