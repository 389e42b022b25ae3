package core_test

import (
	"testing"
	"time"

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
			takeFor(m, d.ID)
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
	takeFor(m, once.ID)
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
				takeFor(m, d.ID)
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
			takeFor(m, keeper.ID)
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

func TestLateConfirmationIsAConflict(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	m.Later()
	m.Lead.Offline()
	m.Lead.Do(bookings.ConfirmBooking{Booking: id}) // in time, but nobody sees it
	m.Advance(73 * time.Hour)
	m.Host.Do(bookings.ReleaseBooking{Booking: id})
	other := m.Founder.Request(m.RoomID, m.Founder.Arrival(), m.Dates)
	m.Host.Do(bookings.AcceptBooking{Booking: other})
	m.Lead.Online()
	b := m.Booking(id)
	if b.State != core.StateConflict || b.Held.Nights() > 0 {
		t.Errorf("confirmed in time and released, it is %v and holds %v", b.State, b.Held)
	}
	if o := m.Booking(other); o.State != core.StateAccepted || o.Held != m.Dates {
		t.Errorf("the second acceptance is %v and holds %v", o.State, o.Held)
	}
	m.Lead.Do(bookings.CancelBooking{Booking: id, Reason: core.ReasonDatesNoLongerFree})
	if b := m.Booking(id); b.State != core.StateCancelled {
		t.Errorf("the conflict ended as %v", b.State)
	}
	m.CheckRefold(1, 10)
}

func TestReleaseElsewhereYieldsToAConfirmation(t *testing.T) {
	m := fixture.NewMarket(t)
	laptop := m.Host.Second()
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	m.Later()
	m.Lead.Offline()
	m.Lead.Do(bookings.ConfirmBooking{Booking: id})
	m.Advance(73 * time.Hour)
	m.Host.Offline() // the keeper is off; the host gives the nights back at the laptop
	laptop.Do(bookings.ReleaseBooking{Booking: id})
	if s := m.Booking(id).State; s != core.StateExpired {
		t.Errorf("given back it is %v", s)
	}
	m.Lead.Online() // before the keeper has let go of them
	m.Host.Online()
	b := m.Booking(id)
	if b.State != core.StateConfirmed || b.Held != m.Dates {
		t.Errorf("confirmed in time after all, it is %v and holds %v", b.State, b.Held)
	}
	m.CheckRefold(1, 10)
}

func TestWithdrawalThatTheKeeperDidNotSee(t *testing.T) {
	m := fixture.NewMarket(t)
	colleague := m.Join("Ana Costa", "RTP", core.RoleLead)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	colleague.Offline()
	colleague.Do(bookings.WithdrawBooking{Booking: id})
	m.Later()
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	m.Later()
	m.Lead.Do(bookings.ConfirmBooking{Booking: id})
	colleague.Online()
	if b := m.Booking(id); b.State != core.StateConfirmed || b.Held != m.Dates {
		t.Errorf("confirmed, and withdrawn before it was accepted, it is %v and holds %v", b.State, b.Held)
	}
	m.CheckRefold(1, 10)
}

func TestDeclineYieldsToTheKeeper(t *testing.T) {
	m := fixture.NewMarket(t)
	theirLead := m.Join("Ana Costa", "RXX", core.RoleLead)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	theirLead.Offline()
	theirLead.Do(bookings.DeclineBooking{Booking: id})
	m.Later()
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	m.Lead.Do(bookings.ConfirmBooking{Booking: id})
	theirLead.Online()
	if b := m.Booking(id); b.State != core.StateConfirmed {
		t.Errorf("declined elsewhere without knowing, it is %v", b.State)
	}
	m.CheckRefold(1, 10)
}

// TestRevocationFreesNoNights is about what a revocation must not do: the guest is on the way.
func TestRevocationFreesNoNights(t *testing.T) {
	for _, c := range []struct {
		name string
		who  func(*fixture.Market) core.DeviceID
		want core.BookingState
	}{
		{"of the lead who asked", func(m *fixture.Market) core.DeviceID { return m.Lead.ID }, core.StateAccepted},
		{"of the keeper", func(m *fixture.Market) core.DeviceID { return m.Host.ID }, core.StateAccepted},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
			m.Later()
			m.Host.Do(bookings.AcceptBooking{Booking: id})
			m.Later()
			m.Founder.Write(core.Draft{Subject: m.System().ID, Fact: &core.MemberRevoked{Device: c.who(m), LastGood: 1}})
			b := m.Booking(id)
			if b.State != c.want || b.Held != m.Dates {
				t.Errorf("it is %v and holds %v", b.State, b.Held)
			}
			m.CheckRefold(1, 5)
		})
	}
}

func TestHostileEntriesOnABooking(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	stranger := m.Join("Eve", "RA2", core.RoleLead|core.RoleHost)
	facts := m.Booking(id).Facts
	dates := m.Stay(200, 20)
	deadline := m.Instant() + 1000
	for _, c := range []struct {
		name string
		fact core.Fact
		want string
	}{
		{"accepts for the keeper", &core.KeeperAccepted{Booking: id, By: stranger.Person, Deadline: deadline, Dates: m.Dates}, "not_keeper"},
		{"releases for the keeper", &core.KeeperReleased{Booking: id}, "not_keeper"},
		{"changes for the keeper", &core.KeeperChanged{Change: core.ID{1}, Booking: id, Dates: dates}, "not_keeper"},
		{"consents for the host", &core.BookingConsented{Booking: id}, "not_allowed"},
		{"declines for the host", &core.BookingDeclined{Booking: id}, "not_allowed"},
		{"withdraws for the lead", &core.BookingWithdrawn{Booking: id}, "not_allowed"},
		{"confirms for the lead", &core.BookingConfirmed{Booking: id}, "not_allowed"},
		{"cancels for the lead", &core.BookingCancelled{Booking: id, Side: core.SideGuest}, "not_allowed"},
		{"cancels for nobody", &core.BookingCancelled{Booking: id, Side: 7}, "not_allowed"},
		{"marks an arrival", &core.BookingArrivedOn{Booking: id, On: m.Dates.From}, "not_allowed"},
		{"asks for another organisation", &core.BookingRequested{Facts: facts}, "not_allowed"},
		{"asks at a rent of their own", &core.BookingRequested{Facts: func() core.BookingFacts {
			f := facts
			f.GuestOrg, f.Week, f.Lead = "RA2", 100, stranger.Person
			return f
		}()}, "price"},
		{"sends a request for nobody", &core.BookingRequested{Facts: core.BookingFacts{GuestOrg: "RA2", Dates: dates, Week: 11000, Deadline: deadline}}, "invalid"},
		{"proposes a change", &core.ChangeProposed{Booking: id, Side: core.SideGuest, Dates: dates, Week: 11000, Deadline: deadline}, "not_allowed"},
	} {
		t.Run(c.name, func(t *testing.T) {
			ref := stranger.Write(core.Draft{Subject: m.RoomID, Fact: c.fact})[0]
			v := fixture.VerdictOn(m.World, m.RoomID, ref)
			expect.Equal(t, v.Outcome, core.Void)
			expect.Equal(t, v.Why, c.want)
			b := m.Booking(id)
			expect.Equal(t, b.State, core.StateRequested)
			expect.AtMost(t, b.Held.Nights(), 0)
			expect.Len(t, m.Room(m.RoomID).Bookings, 1)
		})
	}
	t.Run("a booking that has not arrived", func(t *testing.T) {
		ref := m.Lead.Write(core.Draft{Subject: m.RoomID, Fact: &core.BookingConfirmed{Booking: core.ID{8}}})[0]
		v := fixture.VerdictOn(m.World, m.RoomID, ref)
		expect.Equal(t, v.Outcome, core.Waiting)
		expect.Equal(t, v.Why, "booking")
	})
	t.Run("a keeper takes nights for a request that has not arrived", func(t *testing.T) {
		ref := m.Host.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
			Booking: core.ID{8}, By: m.Host.Person, Deadline: deadline, Dates: dates,
		}})[0]
		v := fixture.VerdictOn(m.World, m.RoomID, ref)
		expect.Equal(t, v.Outcome, core.Waiting)
		expect.Equal(t, v.Why, "booking")
		if m.Room(m.RoomID).Free(dates) {
			t.Error("the nights are free")
		}
	})
	t.Run("a keeper accepts twice", func(t *testing.T) {
		m.Host.Do(bookings.AcceptBooking{Booking: id})
		other := m.Founder.Request(m.RoomID, m.Founder.Arrival(), m.Stay(300, 5))
		for _, c := range []struct {
			booking core.ID
			dates   core.Range
			want    string
		}{{id, m.Dates, "answered"}, {other, m.Dates, "not_free"}} {
			ref := m.Host.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
				Booking: c.booking, By: m.Host.Person, Deadline: deadline, Dates: c.dates,
			}})[0]
			v := fixture.VerdictOn(m.World, m.RoomID, ref)
			expect.Equal(t, v.Outcome, core.Void)
			expect.Equal(t, v.Why, c.want)
		}
	})
	m.CheckRefold(1, 10)
}

// TestVoidForAParty bypasses the commands and writes, as a party of the booking, entries that the fold must void.
func TestVoidForAParty(t *testing.T) {
	at := map[string]func(*fixture.Market) core.ID{
		"draft": func(m *fixture.Market) core.ID {
			return m.Lead.Do(bookings.DraftBooking{Room: m.RoomID, Arrivals: []core.ID{m.ArrivalID}, Dates: m.Dates}).Began[0]
		},
		"requested": func(m *fixture.Market) core.ID { return m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates) },
		"confirmed": func(m *fixture.Market) core.ID { return m.Booked() },
		"first night": func(m *fixture.Market) core.ID {
			id := m.Booked()
			m.AdvanceTo(m.Dates.From + 2)
			return id
		},
		"staying": func(m *fixture.Market) core.ID {
			id := m.Booked()
			m.AdvanceTo(m.Dates.From + 2)
			m.Lead.Do(bookings.MarkArrived{Booking: id, On: m.Dates.From + 1})
			m.AdvanceTo(m.Dates.From + 9)
			return id
		},
		"left early": func(m *fixture.Market) core.ID {
			id := m.Booked()
			m.AdvanceTo(m.Dates.From)
			m.Lead.Do(bookings.MarkArrived{Booking: id})
			m.AdvanceTo(m.Dates.From + 9)
			m.Lead.Do(bookings.MarkLeft{Booking: id, On: m.Dates.From + 5})
			return id
		},
		"cancelled": func(m *fixture.Market) core.ID {
			id := m.Booked()
			m.Lead.Do(bookings.CancelBooking{Booking: id})
			return id
		},
	}
	first, last := fixture.Day(12, 7), fixture.Day(1, 4)
	dates := fixture.Nights(first, last)
	later := core.Instant(fixture.Day(6, 1).Time().Unix())
	type id = core.ID
	for _, c := range []struct {
		name  string
		where string
		fact  func(*fixture.Market, id) core.Fact
		why   string
	}{
		{"confirms what nobody accepted", "requested", func(_ *fixture.Market, b id) core.Fact { return &core.BookingConfirmed{Booking: b} }, "not_accepted"},
		{"cancels what nobody accepted", "requested", func(_ *fixture.Market, b id) core.Fact {
			return &core.BookingCancelled{Booking: b, Side: core.SideGuest}
		}, "over"},
		{"cancels on neither side", "confirmed", func(_ *fixture.Market, b id) core.Fact { return &core.BookingCancelled{Booking: b} }, "invalid"},
		{"confirms twice", "confirmed", func(_ *fixture.Market, b id) core.Fact { return &core.BookingConfirmed{Booking: b} }, "over"},
		{"withdraws what is confirmed", "confirmed", func(_ *fixture.Market, b id) core.Fact { return &core.BookingWithdrawn{Booking: b} }, "over"},
		{"sends what was sent", "requested", func(m *fixture.Market, b id) core.Fact {
			return &core.BookingRequested{Booking: b, Facts: m.Booking(b).Facts}
		}, "over"},
		{"sends a draft for another organisation", "draft", func(m *fixture.Market, b id) core.Fact {
			f := m.Booking(b).Facts
			f.GuestOrg = "RA2"
			return &core.BookingRequested{Booking: b, Facts: f}
		}, "invalid"},
		{"sends a draft at a rent of their own", "draft", func(m *fixture.Market, b id) core.Fact {
			f := m.Booking(b).Facts
			f.Week = 1
			return &core.BookingRequested{Booking: b, Facts: f}
		}, "price"},
		{"arrives before it is confirmed", "requested", func(_ *fixture.Market, b id) core.Fact { return &core.BookingArrivedOn{Booking: b, On: first} }, "not_confirmed"},
		{"arrives in the future", "confirmed", func(_ *fixture.Market, b id) core.Fact { return &core.BookingArrivedOn{Booking: b, On: first} }, "early"},
		{"arrives before the booking begins", "first night", func(_ *fixture.Market, b id) core.Fact {
			return &core.BookingArrivedOn{Booking: b, On: first - 1}
		}, "invalid"},
		{"arrives after a cancellation", "cancelled", func(_ *fixture.Market, b id) core.Fact { return &core.BookingArrivedOn{Booking: b, On: first} }, "over"},
		{"does not come, before the day", "confirmed", func(_ *fixture.Market, b id) core.Fact { return &core.BookingNoShowed{Booking: b} }, "early"},
		{"does not come, and has", "staying", func(_ *fixture.Market, b id) core.Fact { return &core.BookingNoShowed{Booking: b} }, "over"},
		{"leaves without having come", "first night", func(_ *fixture.Market, b id) core.Fact { return &core.BookingLeftOn{Booking: b, On: first + 1} }, "over"},
		{"leaves before coming", "staying", func(_ *fixture.Market, b id) core.Fact { return &core.BookingLeftOn{Booking: b, On: first} }, "invalid"},
		{"leaves after the end", "staying", func(_ *fixture.Market, b id) core.Fact { return &core.BookingLeftOn{Booking: b, On: last + 1} }, "invalid"},
		{"leaves in the future", "staying", func(_ *fixture.Market, b id) core.Fact { return &core.BookingLeftOn{Booking: b, On: last} }, "early"},
		{"leaves later than the nights were given back", "left early", func(_ *fixture.Market, b id) core.Fact { return &core.BookingLeftOn{Booking: b, On: first + 7} }, "not_held"},
		{"moves nowhere", "confirmed", func(_ *fixture.Market, b id) core.Fact {
			return &core.BookingMovedTo{Booking: b, To: b, On: first}
		}, "invalid"},
		{"moves before coming", "staying", func(_ *fixture.Market, b id) core.Fact {
			return &core.BookingMovedTo{Booking: b, To: id{1}, On: first}
		}, "invalid"},
		{"moves in the future", "staying", func(_ *fixture.Market, b id) core.Fact {
			return &core.BookingMovedTo{Booking: b, To: id{1}, On: last}
		}, "early"},
		{"moves from a request", "requested", func(_ *fixture.Market, b id) core.Fact {
			return &core.BookingMovedTo{Booking: b, To: id{1}, On: first}
		}, "not_confirmed"},
		{"sees a check in the future", "confirmed", func(m *fixture.Market, b id) core.Fact {
			return &core.RightToRentSeen{Booking: b, On: m.Today() + 1, By: m.Lead.Person}
		}, "invalid"},
		{"says that a stranger saw a check", "confirmed", func(m *fixture.Market, b id) core.Fact {
			return &core.RightToRentSeen{Booking: b, On: m.Today(), By: m.Founder.Person}
		}, "invalid"},
		{"sees a check for a draft", "draft", func(m *fixture.Market, b id) core.Fact {
			return &core.RightToRentSeen{Booking: b, On: m.Today(), By: m.Lead.Person}
		}, "not_accepted"},
		{"proposes the same", "confirmed", func(_ *fixture.Market, b id) core.Fact {
			return &core.ChangeProposed{Booking: b, Side: core.SideGuest, Dates: dates, Week: 11000, Deadline: later}
		}, "same"},
		{"proposes no deadline", "confirmed", func(_ *fixture.Market, b id) core.Fact {
			return &core.ChangeProposed{Booking: b, Side: core.SideGuest, Dates: dates, Week: 100}
		}, "invalid"},
		{"proposes a higher rent that was never listed", "confirmed", func(_ *fixture.Market, b id) core.Fact {
			return &core.ChangeProposed{Booking: b, Side: core.SideGuest, Dates: dates, Week: 11001, Deadline: later}
		}, "price"},
		{"proposes to a request", "requested", func(_ *fixture.Market, b id) core.Fact {
			return &core.ChangeProposed{Booking: b, Side: core.SideGuest, Dates: dates, Week: 100, Deadline: later}
		}, "over"},
		{"proposes another first night during the stay", "staying", func(_ *fixture.Market, b id) core.Fact {
			return &core.ChangeProposed{Booking: b, Side: core.SideGuest, Dates: fixture.Nights(first+1, last), Week: 11000, Deadline: later}
		}, "invalid"},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			b := at[c.where](m)
			before := *m.Booking(b)
			ref := m.Lead.Write(core.Draft{Subject: m.RoomID, Fact: c.fact(m, b)})[0]
			v := fixture.VerdictOn(m.World, m.RoomID, ref)
			expect.Equal(t, v.Outcome, core.Void)
			expect.Equal(t, v.Why, c.why)
			after := m.Booking(b)
			expect.Equal(t, after.State, before.State) // the booking is unchanged
			expect.Equal(t, after.Held, before.Held)
			expect.Equal(t, after.ArrivedOn, before.ArrivedOn)
			expect.Equal(t, after.LeftOn, before.LeftOn)
			expect.Len(t, after.Trail, len(before.Trail))
		})
	}
}

// A key with a false proof of succession is a stranger, so its consent does not count.
func TestFalseSuccessorsConsent(t *testing.T) {
	m := fixture.NewMarket(t)
	keeper := m.Join("Keeper Moss", "RXX", core.RoleHost)
	stranger := m.Stranger(&core.MemberJoined{Proof: core.ProofSuccessor, Of: core.DeviceID{9}})
	takeFor(m, keeper.ID)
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

// Registrars who revoke each other do not undo a consent from somebody whom one of them admitted.
func TestDisputedInviterKeepsTheWord(t *testing.T) {
	m := fixture.NewMarket(t)
	ring := threeRegistrars(m.World)
	theirs := fixture.InvitedBy(m.World, ring[0], core.RoleLead)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	said := theirs.Write(core.Draft{Subject: m.RoomID, Fact: &core.BookingConsented{Booking: id, Via: core.ViaPhone}})[0]
	m.Later()
	m.Host.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
		Booking: id, By: m.Host.Person, Via: core.ViaPhone, Consent: said, Deadline: m.Instant() + 36000, Dates: m.Dates,
	}})
	m.Later()
	m.Lead.Do(bookings.ConfirmBooking{Booking: id})
	revokeEachOther(m.World, ring)
	if b := m.Booking(id); b.State != core.StateConfirmed || b.Held != m.Dates {
		t.Errorf("the guest's booking is %v and holds %v: %s", b.State, b.Held, fixture.Trail(b))
	}
}

// takeFor gives the calendar to any computer, as earlier versions could.
func takeFor(m *fixture.Market, to core.DeviceID) {
	m.Founder.Write(core.Draft{Subject: m.RoomID, Fact: (*core.KeeperTaken)(m.Room(m.RoomID).Kept.Transfer(to))})
}
