package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// TestWhoseWordAccepts has other people's devices keep the calendar and accept without the host. Only those who act for
// the host can consent. Otherwise the nights are released and the request stays open.
func TestWhoseWordAccepts(t *testing.T) {
	lead, colleague := core.RoleLead, core.RoleHost
	host := func(m *fixture.Market, _ *markettest.Device) core.ID { return m.Host.Person }
	keeper := func(_ *fixture.Market, d *markettest.Device) core.ID { return d.Person }
	for _, c := range []struct {
		name    string
		org     string
		roles   core.Roles
		by      func(*fixture.Market, *markettest.Device) core.ID
		via     core.Via
		consent func(*fixture.Market, *markettest.Device, core.ID) core.Ref
		stands  bool
	}{
		{"their lead records the host's call", "RXX", lead, host, core.ViaPhone, nil, true},
		{"their lead answers for the host", "RXX", lead, keeper, core.ViaApp, nil, true},
		{"their lead as the host", "RXX", lead, host, core.ViaApp, nil, false},
		{"their lead by rules that nobody set", "RXX", lead, keeper, core.ViaRules, nil, false},
		{"a colleague", "RXX", colleague, keeper, core.ViaApp, nil, false},
		{"a colleague records a call", "RXX", colleague, host, core.ViaPhone, nil, false},
		{"the guest's lead records a call", "RTP", lead, host, core.ViaPhone, nil, false},
		{"a colleague's own consent", "RXX", colleague, host, core.ViaApp, func(m *fixture.Market, d *markettest.Device, id core.ID) core.Ref {
			return d.Write(core.Draft{Subject: m.RoomID, Fact: &core.BookingConsented{Booking: id}})[0]
		}, false},
		{"a colleague's own rules", "RXX", colleague, host, core.ViaRules, func(m *fixture.Market, d *markettest.Device, _ core.ID) core.Ref {
			return d.Write(core.Draft{Subject: m.RoomID, Fact: &core.RoomRules{On: true, For: core.InstantAny}})[0]
		}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			d := m.Join("Keeper Moss", c.org, c.roles)
			m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID, To: d.ID})
			id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
			m.Later()
			fact := &core.KeeperAccepted{Booking: id, By: c.by(m, d), Via: c.via, Deadline: m.Instant() + 3600, Dates: m.Dates}
			if c.consent != nil {
				fact.Consent = c.consent(m, d, id)
				m.Later()
			}
			ref := d.Write(core.Draft{Subject: m.RoomID, Fact: fact})[0]
			b := m.Booking(id)
			if stands := b.State == core.StateAccepted && b.Held == m.Dates; stands != c.stands {
				t.Fatalf("the booking is %v and holds %v (%s)", b.State, b.Held, fixture.Trail(b))
			}
			if c.stands {
				return
			}
			v := fixture.VerdictOn(m.World, m.RoomID, ref)
			expect.Equal(t, v.Outcome, core.Void)
			expect.Equal(t, v.Why, "consent")
			if r := m.Room(m.RoomID); b.State != core.StateRequested || !r.Free(m.Dates) {
				t.Errorf("the booking is %v, the nights free: %v", b.State, r.Free(m.Dates))
			}
			m.Later()
			m.Host.Do(bookings.AcceptBooking{Booking: id})
			if b := m.Booking(id); b.State != core.StateAccepted || b.Held != m.Dates {
				t.Errorf("with the host's word it is %v and holds %v (%s)", b.State, b.Held, fixture.Trail(b))
			}
			m.CheckRefold(1, 10)
		})
	}
}

// TestLostCalendarAcceptsNothing has a former keeper accept without the host's consent. That makes no claim for the
// current keeper.
func TestLostCalendarAcceptsNothing(t *testing.T) {
	m := fixture.NewMarket(t)
	once := m.Join("Once Kept", "RXX", core.RoleHost)
	m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID, To: once.ID})
	m.Later()
	m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID})
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	claim := once.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
		Booking: id, By: m.Host.Person, Deadline: m.Instant() + 3600, Dates: m.Dates,
	}})[0]
	check := func() {
		t.Helper()
		if b := m.Booking(id); b.State != core.StateRequested || !b.Claim.IsZero() || b.Held.Nights() > 0 {
			t.Errorf("the booking is %v, claimed by %v, and holds %v", b.State, b.Claim, b.Held)
		}
	}
	check()
	m.Founder.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperAdopted{Booking: id, Accepted: claim, Dates: m.Dates}})
	check()
	m.CheckRefold(1, 10)
}

// TestRevocationTakesNoWordBack revokes the authors of a consent that the guest relies on, or voids their admission.
func TestRevocationTakesNoWordBack(t *testing.T) {
	for _, c := range []struct {
		name  string
		after uint64 // entries of the device that stay good
		hand  bool   // the host hands the calendar to a second computer and consents from the first
	}{
		{"the host's computer keeps the calendar", 1, false},
		{"and was never admitted", 0, false},
		{"the host's other computer keeps the calendar", 1, true},
		{"and the host was never admitted", 0, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			if c.hand {
				m.Host.Do(rooms.HandKeeper{Room: m.RoomID, To: m.Host.Second().ID})
			}
			id := m.Booked()
			m.Founder.Write(core.Draft{Subject: m.System().ID, Fact: &core.MemberRevoked{Device: m.Host.ID, LastGood: c.after}})
			if b := m.Booking(id); b.State != core.StateConfirmed || b.Held != m.Dates {
				t.Errorf("the booking is %v and holds %v (%s)", b.State, b.Held, fixture.Trail(b))
			}
			m.CheckRefold(1, 10)
		})
	}
}

// TestMembersChangeAndWordsStand changes roles and organisations retroactively after a consent, as somebody would who
// has not received it.
func TestMembersChangeAndWordsStand(t *testing.T) {
	write := func(m *fixture.Market, facts ...core.Fact) {
		for _, f := range facts {
			m.Founder.Write(core.Draft{Subject: m.System().ID, Fact: f})
		}
	}
	replaced := func(to core.Date) *core.OrgRecorded {
		return &core.OrgRecorded{Code: "RXX", ValidTo: to, Successors: []string{"RYY"}}
	}
	for _, c := range []struct {
		name    string
		before  func(*fixture.Market) *markettest.Device // who keeps the calendar and accepts, or only consents
		keeps   bool
		changes func(*fixture.Market, *markettest.Device, uint64)
	}{
		{"the keeper's organisation is another", nil, true, func(m *fixture.Market, d *markettest.Device, seq uint64) {
			write(m, &core.MemberRoles{Person: d.Person, Org: "RA2", Roles: core.RoleLead, Until: []core.Ref{{Device: d.ID, Seq: seq - 1}}})
		}},
		{"who recorded the consent is no lead any more", nil, false, func(m *fixture.Market, d *markettest.Device, seq uint64) {
			write(m, &core.MemberRoles{Person: d.Person, Org: "RXX", Roles: core.RoleHost, Until: []core.Ref{{Device: d.ID, Seq: seq - 1}}})
		}},
		{"the day on which an organisation followed another is put right", func(m *fixture.Market) *markettest.Device {
			write(m, replaced(m.Today()-2))
			return m.Join("Lead Moss", "RYY", core.RoleLead)
		}, true, func(m *fixture.Market, _ *markettest.Device, _ uint64) { write(m, replaced(m.Today()+10)) }},
		{"the registrar who invited the keeper was never one", func(m *fixture.Market) *markettest.Device {
			reg := m.Join("Reg Marsh", "RXX", core.RoleRegistrar)
			inv := reg.Write(core.Draft{Subject: m.System().ID, Fact: &core.MemberInvited{Org: "RXX", Roles: core.RoleLead, Key: [32]byte{7}}})[0]
			return m.Stranger(&core.MemberJoined{Proof: core.ProofInvitation, Invitation: inv})
		}, true, func(m *fixture.Market, _ *markettest.Device, _ uint64) {
			reg := m.Devices[len(m.Devices)-2]
			write(m, &core.MemberRevoked{Device: reg.ID, LastGood: 1})
		}},
		{"the registrar who made the keeper a lead is revoked from before", func(m *fixture.Market) *markettest.Device {
			reg, d := m.Join("Reg Marsh", "RXX", core.RoleRegistrar), m.Join("Lead Moss", "RXX", core.RoleHost)
			reg.Do(members.ChangeRoles{Person: d.Person, Org: "RXX", Roles: core.RoleLead})
			return d
		}, true, func(m *fixture.Market, _ *markettest.Device, _ uint64) {
			write(m, &core.MemberRevoked{Device: m.Devices[len(m.Devices)-2].ID, LastGood: 1})
		}},
		{"the registrar who made them a lead is one no more from before", func(m *fixture.Market) *markettest.Device {
			reg, d := m.Join("Reg Marsh", "RXX", core.RoleRegistrar), m.Join("Lead Moss", "RXX", core.RoleHost)
			reg.Do(members.ChangeRoles{Person: d.Person, Org: "RXX", Roles: core.RoleLead})
			return d
		}, false, func(m *fixture.Market, _ *markettest.Device, _ uint64) {
			reg := m.Devices[len(m.Devices)-2]
			write(m, &core.MemberRoles{Person: reg.Person, Org: "RXX", Roles: core.RoleHost, Until: []core.Ref{{Device: reg.ID, Seq: 1}}})
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			if c.before == nil {
				c.before = func(m *fixture.Market) *markettest.Device { return m.Join("Lead Moss", "RXX", core.RoleLead) }
			}
			d := c.before(m)
			if c.keeps {
				m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID, To: d.ID})
			}
			id := m.Lead.Booked(d, m.RoomID, m.ArrivalID, m.Dates)
			word := m.Booking(id).Accepted
			if !c.keeps {
				word = m.Booking(id).Consent
			}
			c.changes(m, d, word.Seq)
			if b := m.Booking(id); b.State != core.StateConfirmed || b.Held != m.Dates {
				t.Errorf("the booking is %v and holds %v (%s)", b.State, b.Held, fixture.Trail(b))
			}
			m.CheckRefold(1, 10)
		})
	}
}

// TestAdoptedWordStands has a new keeper adopt an acceptance by a lost keeper whose admission is later voided.
func TestAdoptedWordStands(t *testing.T) {
	m := fixture.NewMarket(t)
	node := m.Join("RXX's node", "RXX", core.RoleLead)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	m.Host.Offline()
	m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID, To: node.ID})
	m.Later()
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	m.Later()
	m.Host.Online()
	m.Later()
	m.Lead.Do(bookings.ConfirmBooking{Booking: id})
	m.Later()
	m.Founder.Write(core.Draft{Subject: m.System().ID, Fact: &core.MemberRevoked{Device: m.Host.ID, LastGood: 0}})
	if b := m.Booking(id); b.State != core.StateConfirmed || b.Held != m.Dates {
		t.Errorf("the booking is %v and holds %v (%s)", b.State, b.Held, fixture.Trail(b))
	}
	m.CheckRefold(1, 10)
}

// TestStrangersWord: a malicious keeper names the consent of a key that was never admitted. It does not count, whatever
// arrives later, and it does not block the host's consent.
func TestStrangersWord(t *testing.T) {
	for _, c := range []struct {
		name string
		join func(m *fixture.Market) *markettest.Device
	}{
		{"that asks for nothing", func(m *fixture.Market) *markettest.Device {
			d := m.Stranger(&core.MemberJoined{})
			return d
		}},
		{"by an invitation that had run out", func(m *fixture.Market) *markettest.Device {
			inv := m.Founder.Write(core.Draft{Subject: m.System().ID, Fact: &core.MemberInvited{
				Org: "RXX", Roles: core.RoleLead, Key: [32]byte{7}, Until: m.Instant() - 60,
			}})[0]
			return m.Stranger(&core.MemberJoined{Proof: core.ProofInvitation, Invitation: inv})
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			keeper, stranger := m.Join("Keeper Moss", "RXX", core.RoleHost), c.join(m)
			m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID, To: keeper.ID})
			id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
			m.Later()
			said := stranger.Write(core.Draft{Subject: m.RoomID, Fact: &core.BookingConsented{Booking: id}})[0]
			m.Later()
			accept := &core.KeeperAccepted{Booking: id, By: m.Host.Person, Consent: said, Deadline: m.Instant() + 3600, Dates: m.Dates}
			ref := keeper.Write(core.Draft{Subject: m.RoomID, Fact: accept})[0]
			v := fixture.VerdictOn(m.World, m.RoomID, ref)
			expect.Equal(t, v.Outcome, core.Void)
			expect.Equal(t, v.Why, "consent")
			if b := m.Booking(id); b.State != core.StateRequested || b.Held.Nights() > 0 {
				t.Errorf("the booking is %v and holds %v", b.State, b.Held)
			}
			// A missing consent is replaced by another for the same booking, but never by the stranger's.
			lost := *accept
			lost.Consent = core.Ref{Device: m.Host.ID, Seq: 999}
			m.Later()
			keeper.Write(core.Draft{Subject: m.RoomID, Fact: &lost})
			if b := m.Booking(id); b.State != core.StateRequested || b.Held != m.Dates {
				t.Errorf("with the host's consent gone the booking is %v and holds %v", b.State, b.Held)
			}
			m.Host.Write(core.Draft{Subject: m.RoomID, Fact: &core.BookingConsented{Booking: id}})
			if b := m.Booking(id); b.State != core.StateAccepted || b.Held != m.Dates {
				t.Errorf("with it given again the booking is %v and holds %v (%s)", b.State, b.Held, fixture.Trail(b))
			}
			m.CheckRefold(1, 10)
		})
	}
}
