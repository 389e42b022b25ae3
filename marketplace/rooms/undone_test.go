package rooms_test

import (
	"testing"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

// invitedBy lets somebody of RXX in by an invitation that another device than the founder's writes.
func invitedBy(w *markettest.World, by *markettest.Device, roles core.Roles) *markettest.Device {
	inv := by.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberInvited{Org: "RXX", Roles: roles, Key: [32]byte{7}}})[0]
	return w.Stranger(&core.MemberJoined{Proof: core.ProofInvitation, Invitation: inv})
}

// TestRoomOfAHostWhoWasLetInWrongly keeps a room and its guests when its host's invitation becomes void or their roles
// are corrected retroactively. The room is suspended, and others can act on it.
func TestRoomOfAHostWhoWasLetInWrongly(t *testing.T) {
	for _, c := range []struct {
		name string
		undo func(reg, host *markettest.Device) core.Fact
	}{
		{"revoked", func(reg, _ *markettest.Device) core.Fact {
			return &core.MemberRevokedV2{Device: reg.ID, LastGood: 1}
		}},
		{"revoked altogether", func(reg, _ *markettest.Device) core.Fact {
			return &core.MemberRevokedV2{Device: reg.ID}
		}},
		{"a registrar no more", func(reg, _ *markettest.Device) core.Fact {
			return &core.MemberRoles{Person: reg.Person, Org: "RXX", Roles: core.RoleHost, Until: []core.Ref{{Device: reg.ID, Seq: 1}}}
		}},
		{"the host, of another organisation", func(_, host *markettest.Device) core.Fact {
			return &core.MemberRoles{Person: host.Person, Org: "RTP", Roles: core.RoleHost, Until: []core.Ref{{Device: host.ID, Seq: 1}}}
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			reg := m.Join("Reg Marsh", "RXX", core.RoleRegistrar)
			m.Host = invitedBy(m.World, reg, core.RoleHost)
			m.RoomID = m.Host.Room()
			m.Later()
			m.Host.Do(rooms.PriceRoom{Room: m.RoomID, Week: 10500})
			m.Later()
			id := m.Booked()
			asked := m.Lead.Request(m.RoomID, m.Lead.Arrival(), m.Stay(200, 5))
			m.Later()
			m.Founder.Write(core.Draft{Subject: m.System().ID, Fact: c.undo(reg, m.Host)})
			r, b := m.Room(m.RoomID), m.Booking(id)
			if r.State != core.RoomSuspended || r.Reason != core.ReasonNotRecognised {
				t.Errorf("the room is %v, %v", r.State, r.Reason)
			}
			if b.State != core.StateConfirmed || b.Held != m.Dates || b.Week != 10500 {
				t.Errorf("the booking is %v, holds %v at %v (%s)", b.State, b.Held, b.Week, fixture.Trail(b))
			}
			_, in := m.System().ActorOf(m.Host.ID)
			if _, ok := r.BookingByID(asked); ok && !in {
				t.Error("a request that nobody promised anything, at a rent that nobody may have set, is there")
			}
			m.CheckRefold(1, 20)
			m.Later()
			m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID})
			colleague := m.Join("Lead Moss", "RXX", core.RoleLead)
			colleague.Do(bookings.CancelBooking{Booking: id, Reason: core.ReasonSafety})
			if b := m.Booking(id); b.State != core.StateCancelled || b.By != core.SideHost || b.Held.Nights() > 0 {
				t.Errorf("cancelled by the host's side it is %v and holds %v", b.State, b.Held)
			}
			m.CheckRefold(1, 20)
		})
	}
}

// TestRoomOfAStranger stays unseen, whatever they accept: nobody who takes part asked for it.
func TestRoomOfAStranger(t *testing.T) {
	m := fixture.NewMarket(t)
	facts, asks := m.Room(m.RoomID).Facts, m.Booking(m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)).Facts
	stranger := m.Stranger(&core.MemberJoined{Proof: core.ProofInvitation, Invitation: core.Ref{Device: core.DeviceID{9}, Seq: 9}})
	facts.Home = core.ID{}
	room := core.SubjectOf(stranger.Write(core.Draft{Fact: &core.RoomListed{Facts: facts, Week: 11000, Cap: m.Room(m.RoomID).Cap, Live: true}})[0])
	booking := core.SubjectOf(stranger.Write(core.Draft{Subject: room, Fact: &core.BookingRequested{Facts: asks}})[0])
	stranger.Write(core.Draft{Subject: room, Fact: &core.KeeperAccepted{Booking: booking, By: facts.Host, Deadline: m.Instant() + 3600, Dates: m.Dates}})
	if _, err := m.Lead.View().Room(room); core.CodeOf(err) != core.NotFound {
		t.Errorf("a stranger's room is seen (%v)", err)
	}
	// A member who has no business with it makes it no better.
	mine := core.SubjectOf(m.Host.Write(core.Draft{Subject: room, Fact: &core.BookingRequested{Facts: asks}})[0])
	stranger.Write(core.Draft{Subject: room, Fact: &core.KeeperReleased{Booking: booking}},
		core.Draft{Subject: room, Fact: &core.KeeperAccepted{Booking: mine, By: facts.Host, Deadline: m.Instant() + 3600, Dates: m.Dates}})
	if _, err := m.Lead.View().Room(room); core.CodeOf(err) != core.NotFound {
		t.Errorf("a stranger's room is seen (%v)", err)
	}
	m.CheckRefold(1, 10)
}

// TestClaimedRoomOfAHostWhoIsOut: a host claims an imported room and consents to a guest. The claim becomes void, but
// the consent still counts.
func TestClaimedRoomOfAHostWhoIsOut(t *testing.T) {
	for _, c := range []struct {
		name string
		undo func(host *markettest.Device) core.Fact
	}{
		{"revoked from before", func(host *markettest.Device) core.Fact {
			return &core.MemberRevoked{Device: host.ID, LastGood: 1}
		}},
		{"of another organisation from before", func(host *markettest.Device) core.Fact {
			return &core.MemberRoles{Person: host.Person, Org: "RTP", Roles: core.RoleHost, Until: []core.Ref{{Device: host.ID, Seq: 1}}}
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			m.RoomID = m.Founder.Room(func(c *rooms.ListRoom) {
				c.Facts.Import, c.Facts.HostOrg, c.Facts.Pending, c.Facts.Guards = [16]byte{7}, "RXX", true, 0
				c.Safety, c.Facts.Shared = rooms.RoomSafety{}, 0
			})
			m.Later()
			m.Host.Do(rooms.ClaimRoom{Room: m.RoomID, Home: m.Host.Home()})
			m.Later()
			id := m.Booked()
			m.Founder.Write(core.Draft{Subject: m.System().ID, Fact: c.undo(m.Host)})
			if r := m.Room(m.RoomID); !r.Facts.Host.IsZero() {
				t.Fatalf("the room is still claimed by %v", r.Facts.Host)
			}
			if b := m.Booking(id); b.State != core.StateConfirmed || b.Held != m.Dates {
				t.Errorf("the booking is %v and holds %v (%s)", b.State, b.Held, fixture.Trail(b))
			}
			m.CheckRefold(1, 10)
			// Somebody who was never allowed to claim it cannot consent for its host.
			other := m.Join("Eve", "RTP", core.RoleHost)
			other.Write(core.Draft{Subject: m.RoomID, Fact: &core.RoomClaimed{Host: other.Person}})
			m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID, To: other.ID})
			asked := m.Lead.Request(m.RoomID, m.Lead.Arrival(), m.Stay(200, 5))
			m.Later()
			other.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
				Booking: asked, By: other.Person, Deadline: m.Instant() + 3600, Dates: m.Stay(200, 5),
			}})
			if b := m.Booking(asked); b.State != core.StateRequested {
				t.Errorf("by somebody who claimed it without a right it is %v", b.State)
			}
		})
	}
}
