package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

// strangersRoom lists a room in the name and home of the market's host, by a device that nobody let in.
func strangersRoom(m *fixture.Market, by *markettest.Device) core.ID {
	return core.SubjectOf(by.Write(core.Draft{Fact: &core.RoomListed{
		Facts: m.Room(m.RoomID).Facts, Week: 11000, Cap: m.Room(m.RoomID).Cap, Live: true,
	}})[0])
}

// A device whose proof is false lists nothing that anybody sees, whatever it says it has promised.
func TestRefusedStrangersRoom(t *testing.T) {
	m := fixture.NewMarket(t)
	stranger := m.Stranger(&core.MemberJoined{})
	room := strangersRoom(m, stranger)
	stranger.Write(core.Draft{Subject: room, Fact: &core.KeeperAccepted{
		Booking: core.ID{7}, By: m.Host.Person, Deadline: m.Instant() + 3600, Dates: m.Dates,
	}})
	if r, err := m.Lead.View().Room(room); core.CodeOf(err) != core.NotFound {
		t.Errorf("a stranger's room is seen: %v, state %v", r.Facts.Host, r.State)
	}
}

// A lead who means harm and a key that they made up cannot fill the home of somebody else.
func TestStrangersRoomTakesNoPlace(t *testing.T) {
	m := fixture.NewMarket(t)
	harm := m.Join("Odd Lead", "RTP", core.RoleLead)
	stranger := m.Stranger(&core.MemberJoined{Proof: core.ProofInvitation, Invitation: core.Ref{Device: core.DeviceID{9}, Seq: 9}})
	room, home := strangersRoom(m, stranger), m.Room(m.RoomID).Facts.Home
	asks := m.Booking(m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)).Facts
	asks.Lead = harm.Person
	b := core.SubjectOf(harm.Write(core.Draft{Subject: room, Fact: &core.BookingRequested{Facts: asks}})[0])
	stranger.Write(core.Draft{Subject: room, Fact: &core.KeeperAccepted{
		Booking: b, By: m.Host.Person, Deadline: m.Instant() + 3600, Dates: asks.Dates,
	}})
	if n, err := m.Host.View().LodgersIn(home, asks.Dates, core.ID{}); n != 0 || err != nil {
		t.Errorf("%d lodgers in a home that has none: %v", n, err)
	}
}

// A key with a false proof of succession is a stranger, so its consent does not count.
func TestFalseSuccessorsConsent(t *testing.T) {
	m := fixture.NewMarket(t)
	keeper := m.Join("Keeper Moss", "RXX", core.RoleHost)
	stranger := m.Stranger(&core.MemberJoined{Proof: core.ProofSuccessor, Of: core.DeviceID{9}})
	m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID, To: keeper.ID})
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	said := stranger.Write(core.Draft{Subject: m.RoomID, Fact: &core.BookingConsented{Booking: id}})[0]
	m.Later()
	keeper.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
		Booking: id, By: m.Host.Person, Consent: said, Deadline: m.Instant() + 3600, Dates: m.Dates,
	}})
	sys, _ := core.FoldSystem(about(m, m.System().ID), doubting{of: stranger.ID})
	r, _ := core.FoldRoom(sys, about(m, m.RoomID))
	if b, _ := r.BookingByID(id); b.State != core.StateRequested {
		t.Errorf("by a false successor's consent it is %v by %v", b.State, b.AcceptedBy)
	}
}

// about is the entries about one subject.
func about(m *fixture.Market, subject core.ID) (all []*core.Entry) {
	for _, w := range m.Written() {
		if w.Entry.Subject == subject {
			all = append(all, w.Entry)
		}
	}
	return all
}

// Registrars who revoke each other do not undo a consent from somebody whom one of them admitted.
func TestDisputedInviterKeepsTheWord(t *testing.T) {
	m := fixture.NewMarket(t)
	ring := fixture.Registrars(m.World)
	theirs := invitedBy(m.World, ring[0], core.RoleLead)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	said := theirs.Write(core.Draft{Subject: m.RoomID, Fact: &core.BookingConsented{Booking: id, Via: core.ViaPhone}})[0]
	m.Later()
	m.Host.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
		Booking: id, By: m.Host.Person, Via: core.ViaPhone, Consent: said, Deadline: m.Instant() + 36000, Dates: m.Dates,
	}})
	m.Later()
	m.Lead.Do(bookings.ConfirmBooking{Booking: id})
	fixture.RevokeEachOther(m.World, ring)
	if b := m.Booking(id); b.State != core.StateConfirmed || b.Held != m.Dates {
		t.Errorf("the guest's booking is %v and holds %v: %s", b.State, b.Held, fixture.Trail(b))
	}
}

// Whoever may not give roles any more can give them as often as they like: no fold gets slower by it.
func TestFloodOfRoles(t *testing.T) {
	m := fixture.NewMarket(t)
	ex := m.Join("Odd Registrar", "RXX", core.RoleRegistrar)
	m.Founder.Write(core.Draft{Subject: m.System().ID, Fact: &core.MemberRoles{
		Person: ex.Person, Org: "RXX", Roles: core.RoleHost, Until: []core.Ref{{Device: ex.ID, Seq: 1}},
	}})
	var flood []core.Draft
	for range 200_000 { // quadratic code would take 20 billion steps
		flood = append(flood, core.Draft{Subject: m.System().ID, Fact: &core.MemberRoles{Person: ex.Person, Org: "RXX", Roles: core.RoleLead}})
	}
	s, _ := core.FoldSystem(append(about(m, m.System().ID), fixture.EntriesOf(m, ex, flood)...), doubting{})
	p := s.Persons[ex.Person]
	expect.NotEqual(t, p, nil)
	expect.Equal(t, p.Roles, core.RoleHost)
}

// doubting takes every proof as true but a device's.
type doubting struct{ of core.DeviceID }

func (doubting) Founds(*core.Entry) bool { return true }

func (d doubting) ProofHolds(e *core.Entry, _ *core.MemberJoined, _ [32]byte) bool {
	return e.Ref.Device != d.of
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
