package core_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

// TestWaitingKeeperHandsItsWaitOn: a hand-over passes on the logs that the keeper waits for. Only a registrar's
// take-over drops them.
func TestWaitingKeeperHandsItsWaitOn(t *testing.T) {
	m := fixture.NewMarket(t)
	m.Booked()
	node := m.Join("RXX's node", "RXX", core.RoleLead)
	second := node.Second()
	node.Offline() // so that it does not begin
	m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID, To: node.ID})
	waits := m.Room(m.RoomID).Kept
	expect.Equal(t, waits.Begun, false)
	expect.Len(t, waits.After, 1)
	expect.Equal(t, waits.After[0].Device, m.Host.ID)
	second.Do(rooms.HandKeeper{Room: m.RoomID, To: second.ID})
	r := m.Room(m.RoomID)
	expect.Equal(t, r.Keeper, second.ID)
	expect.Equal(t, slices.Contains(r.Kept.After, waits.After[0]), true)
	m.Founder.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperTaken{To: m.Founder.ID, Ends: waits.Opened}})
	r = m.Room(m.RoomID)
	expect.Equal(t, r.Keeper, m.Founder.ID)
	expect.Equal(t, slices.Contains(r.Kept.After, waits.After[0]), false)
	m.CheckRefold(1, 10)
}

// TestTakeOverBeatsHandOver has both end the same epoch, the take-over later. The loser's acceptances become claims.
func TestTakeOverBeatsHandOver(t *testing.T) {
	m := fixture.NewMarket(t)
	laptop := m.Host.Second()
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	m.Founder.Offline()
	m.Host.Do(rooms.HandKeeper{Room: m.RoomID, To: laptop.ID})
	m.Later()
	laptop.Do(bookings.AcceptBooking{Booking: id})
	m.Later()
	m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID})
	m.Lead.Do(bookings.ConfirmBooking{Booking: id})
	m.Founder.Online()
	r := m.Room(m.RoomID)
	if r.Keeper != m.Founder.ID || r.Epoch != 2 {
		t.Fatalf("the keeper is %v", r.Keeper)
	}
	if b := m.Booking(id); b.State != core.StateConfirmed || b.Held != m.Dates {
		t.Errorf("what the one who was beaten promised is %v and holds %v (%s)", b.State, b.Held, fixture.Trail(b))
	}
	why := func(kind string) string {
		for _, w := range m.Written() {
			if w.Entry.Kind != kind {
				continue
			}
			for _, v := range m.Verdicts(m.RoomID) {
				if v.Ref == w.Entry.Ref {
					return v.Why
				}
			}
		}
		return ""
	}
	if got := why("keeper.handed"); got != "superseded" {
		t.Errorf("the hand-over is %q", got)
	}
	m.CheckRefold(1, 20)
}

// TestFirstOfTwoHandOversCounts lets a host hand the calendar to two computers, each unaware of the other.
func TestFirstOfTwoHandOversCounts(t *testing.T) {
	m := fixture.NewMarket(t)
	laptop, tablet := m.Host.Second(), m.Host.Second()
	m.Later()
	laptop.Offline()
	m.Host.Do(rooms.HandKeeper{Room: m.RoomID, To: tablet.ID})
	m.Later()
	laptop.Do(rooms.HandKeeper{Room: m.RoomID, To: laptop.ID})
	laptop.Online()
	if r := m.Room(m.RoomID); r.Keeper != tablet.ID || r.Epoch != 2 {
		t.Errorf("the keeper is %v in epoch %d", r.Keeper, r.Epoch)
	}
	m.CheckRefold(1, 20)
}

// TestRevokedRegistrarsTakeOverStands revokes the registrar who took a calendar over, from before that: the node that
// took it up in good standing has promised nights, and keeps them.
func TestRevokedRegistrarsTakeOverStands(t *testing.T) {
	m := fixture.NewMarket(t)
	registrar := m.Join("Reg Marsh", "RXX", core.RoleRegistrar)
	node := m.Join("RXX's node", "RXX", core.RoleLead)
	before := registrar.View().Head(registrar.ID)
	registrar.Do(rooms.TakeKeeper{Room: m.RoomID, To: node.ID})
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	node.Do(bookings.AcceptBooking{Booking: id, Via: core.ViaPhone})
	revoke := func(d *markettest.Device, last uint64) {
		m.Founder.Write(core.Draft{Subject: m.System().ID, Fact: &core.MemberRevoked{Device: d.ID, LastGood: last}})
	}
	revoke(registrar, before)
	if b := m.Booking(id); b.Held != m.Dates || m.Room(m.RoomID).Keeper != node.ID {
		t.Errorf("the guest holds %v and the keeper is %v", b.Held, m.Room(m.RoomID).Keeper)
	}
	m.Later()
	m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID})
	if b := m.Booking(id); b.Held != m.Dates || m.Room(m.RoomID).Keeper != m.Founder.ID {
		t.Errorf("taken over once more the guest holds %v", b.Held)
	}
	registrar.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperTaken{To: registrar.ID, Ends: m.Room(m.RoomID).Kept.Opened}})
	if r := m.Room(m.RoomID); r.Keeper != m.Founder.ID {
		t.Error("a revoked registrar takes calendars over")
	}
	m.CheckRefold(1, 20)
}

func TestOnlyTheKeeperOfTheEpochAccepts(t *testing.T) {
	m := fixture.NewMarket(t)
	laptop := m.Host.Second()
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	early := laptop.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
		Booking: id, By: m.Host.Person, Deadline: m.Instant() + 3600, Dates: m.Dates,
	}})[0]
	if b := m.Booking(id); b.State != core.StateRequested || b.Held.Nights() > 0 {
		t.Errorf("accepted by a device that keeps nothing it is %v and holds %v", b.State, b.Held)
	}
	m.Later()
	m.Host.Do(rooms.HandKeeper{Room: m.RoomID, To: laptop.ID})
	if b := m.Booking(id); b.State != core.StateRequested {
		t.Errorf("an acceptance from before the epoch counts: %v", b.State)
	}
	if !slices.ContainsFunc(m.Verdicts(m.RoomID), func(v core.Verdict) bool { return v.Ref == early && v.Why == "not_keeper" }) {
		t.Errorf("the verdicts are %v", m.Verdicts(m.RoomID))
	}
	m.CheckRefold(1, 20)
}

// A take-over that names an impossible seq is void.
func TestHandOverBeyondEveryLog(t *testing.T) {
	m := fixture.NewMarket(t)
	phone := m.Host.Second()
	opened := m.Room(m.RoomID).Kept.Opened
	phone.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperHanded{
		To: m.Founder.ID, Ends: opened, Last: core.Ref{Device: m.Host.ID, Seq: 1 << 63},
	}})
	if r := m.Room(m.RoomID); r.Keeper != m.Host.ID {
		t.Errorf("the calendar went to %v", r.Keeper)
	}
}
