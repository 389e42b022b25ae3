package arrivals_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/volunteers"
)

// lands moves the landing by some hours.
func lands(p *fixture.Planned, hours int, edit ...func(*core.ArrivalFacts)) {
	f := p.Arrival(p.ArrivalID).Facts
	f.At += core.Instant(hours * 3600)
	for _, e := range edit {
		e(&f)
	}
	p.Lead.Do(arrivals.ChangeArrival{Arrival: p.ArrivalID, Facts: f})
}

func TestAPlanThatNoLongerHolds(t *testing.T) {
	whole := func(p *fixture.Planned) core.Range { return p.Dates }
	for name, test := range map[string]struct {
		happens func(p *fixture.Planned)
		kind    core.GapKind // 0: nothing is wrong
		cause   command.GapCause
		nights  func(p *fixture.Planned) core.Range
	}{
		"all is well": {happens: func(*fixture.Planned) {}},
		"the host cancels": {
			func(p *fixture.Planned) {
				p.Host.Do(bookings.CancelBooking{Booking: p.BookingID, Reason: core.ReasonHostUnwell})
			}, core.GapBed, command.CauseCancelled, whole,
		},
		"the host cancels, and no number of nights is recorded": {
			func(p *fixture.Planned) {
				lands(p, 0, func(f *core.ArrivalFacts) { f.Nights = 0 })
				p.Host.Do(bookings.CancelBooking{Booking: p.BookingID, Reason: core.ReasonHostUnwell})
			}, core.GapBed, command.CauseCancelled, whole,
		},
		"the room is suspended": {
			func(p *fixture.Planned) {
				p.Founder.Do(bookings.MoveRoom{Room: p.RoomIDs()[0], To: core.RoomSuspended, Reason: core.ReasonSafety})
			}, core.GapBed, command.CauseSuspended, whole,
		},
		"the host has left": {
			func(p *fixture.Planned) {
				p.Founder.Do(members.RevokeDevice{Device: p.Host.ID, Reason: core.ReasonLeft})
			}, core.GapBed, command.CauseGone, whole,
		},
		"the host is no host any more": {
			func(p *fixture.Planned) {
				p.Founder.Do(members.ChangeRoles{Person: p.Host.Person, Org: "RTP", Roles: core.RoleVolunteer})
			}, core.GapBed, command.CauseGone, whole,
		},
		"the host's laptop is lost": {happens: func(p *fixture.Planned) {
			p.Founder.Do(members.RevokeDevice{Device: p.Host.ID, Reason: core.ReasonLost})
		}},
		"the landing moves by two weeks": {
			func(p *fixture.Planned) { lands(p, 14*24) }, core.GapBed, command.CauseMoved,
			func(p *fixture.Planned) core.Range { return core.Range{From: p.Dates.To, To: p.Dates.To + 14} },
		},
		"the landing moves before the bed": {
			func(p *fixture.Planned) { lands(p, -3*24) }, core.GapBed, command.CauseMoved,
			func(p *fixture.Planned) core.Range { return core.Range{From: p.Dates.From - 3, To: p.Dates.From} },
		},
		"the landing moves past the bed": {
			func(p *fixture.Planned) { lands(p, 60*24) }, core.GapBed, command.CauseMoved,
			func(p *fixture.Planned) core.Range {
				return core.Range{From: p.Dates.From + 60, To: p.Dates.To + 60}
			},
		},
		"the flight is three hours late": {happens: func(p *fixture.Planned) { lands(p, 3) }, kind: core.GapPickup, cause: command.CauseMoved},
		"another airport": {happens: func(p *fixture.Planned) {
			lands(p, 0, func(f *core.ArrivalFacts) { f.Airport = "LGW" })
		}, kind: core.GapPickup, cause: command.CauseMoved},
		"the driver has left": {happens: func(p *fixture.Planned) {
			p.Founder.Do(members.ChangeRoles{Person: p.Driver.Person, Org: "RXX"})
		}, kind: core.GapPickup, cause: command.CauseGone},
		"the driver cannot come": {happens: func(p *fixture.Planned) {
			p.Driver.Do(volunteers.TakeBackPairing{Pairing: p.PairingID})
		}, kind: core.GapPickup, cause: command.CauseCancelled},
		"the guest has to leave after three nights": {
			func(p *fixture.Planned) {
				p.AdvanceTo(p.Dates.From + 1)
				p.Host.Do(bookings.MarkArrived{Booking: p.BookingID, On: p.Dates.From})
				p.Driver.Do(volunteers.FinishPairing{Pairing: p.PairingID, To: core.PairingDone})
				p.AdvanceTo(p.Dates.From + 3)
				p.Host.Do(bookings.MarkLeft{Booking: p.BookingID, Reason: core.ReasonHostUnwell})
			}, core.GapBed, command.CauseLeft,
			func(p *fixture.Planned) core.Range { return core.Range{From: p.Dates.From + 3, To: p.Dates.To} },
		},
		"the guest finds a home of their own": {happens: func(p *fixture.Planned) {
			p.AdvanceTo(p.Dates.From + 1)
			p.Host.Do(bookings.MarkArrived{Booking: p.BookingID, On: p.Dates.From})
			p.Driver.Do(volunteers.FinishPairing{Pairing: p.PairingID, To: core.PairingDone})
			p.AdvanceTo(p.Dates.From + 3)
			p.Host.Do(bookings.MarkLeft{Booking: p.BookingID, Reason: core.ReasonFoundOwnHome})
		}},
		"the guest does not come": {
			func(p *fixture.Planned) {
				p.AdvanceTo(p.Dates.From + 1)
				p.Host.Do(bookings.MarkNoShow{Booking: p.BookingID})
			}, core.GapBed, command.CauseNotCome, whole,
		},
		"they will not come": {
			func(p *fixture.Planned) {
				p.Lead.Do(arrivals.CloseArrival{Arrival: p.ArrivalID, Reason: core.ReasonArrivalCancelled})
			}, core.GapClosed, command.CauseNone, whole,
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := fixture.NewPlanned(t)
			test.happens(p)
			var shown []command.Gap
			for _, g := range p.Gaps(p.ArrivalID) {
				if g.Shows.Has(p.Instant()) || g.Cause == command.CauseNone && g.Kind == core.GapBed {
					shown = append(shown, g)
				}
			}
			if test.kind == 0 {
				expect.Len(t, shown, 0)
				return
			}
			expect.NotEqual(t, len(shown), 0)
			g := shown[0]
			if g.Kind != test.kind || g.Cause != test.cause || test.nights != nil && g.Nights != test.nights(p) {
				t.Errorf("it lacks %+v", g)
			}
		})
	}
}

func TestAGapKnowsWhenItIsThere(t *testing.T) {
	p := fixture.NewPlanned(t)
	other := p.Lead.Arrival(func(c *arrivals.RecordArrival) {
		c.Facts.At, c.Facts.Nights, c.Facts.Airport = p.Arrival(p.ArrivalID).Facts.At, 7, ""
	})
	request := p.Lead.Request(p.Host.Room(), other, core.Range{From: p.Dates.From, To: p.Dates.From + 7})
	p.Host.Do(bookings.AcceptBooking{Booking: request})
	deadline := p.Booking(request).ConfirmBy
	gaps := p.Gaps(other)
	expect.Len(t, gaps, 1) // a bed that waits for its confirmation
	expect.Equal(t, gaps[0].Cause, command.CauseLapsed)
	expect.Equal(t, gaps[0].Shows.Has(deadline), false)
	expect.Equal(t, gaps[0].Shows.Has(deadline+1), true)
	p.Lead.Do(bookings.WithdrawBooking{Booking: request})
	lands := p.Arrival(other).Facts.At
	gaps = p.Gaps(other)
	expect.Len(t, gaps, 1) // without any bed
	expect.Equal(t, gaps[0].All, true)
	expect.Equal(t, gaps[0].Shows.Has(lands-22*86400), false)
	expect.Equal(t, gaps[0].Shows.Has(lands-21*86400), true)
	expect.Equal(t, gaps[0].Shows.Has(lands+6*86400), true)
}

func TestWhoLandsInTheNightWantsThatNight(t *testing.T) {
	day := core.NewDate(2026, time.July, 21)
	for at, want := range map[string]core.Date{"00:50": day - 1, "03:59": day - 1, "04:00": day, "10:00": day, "23:30": day} {
		clock, err := time.ParseInLocation("2006-01-02 15:04", "2026-07-21 "+at, core.London)
		if err != nil {
			t.Fatal(err)
		}
		f := core.ArrivalFacts{At: core.InstantOf(clock), Nights: 5}
		if got := f.Wanted(); got != (core.Range{From: want, To: want + 5}) {
			t.Errorf("who lands at %s wants a bed from %s", at, got)
		}
	}
}

func TestNobodyIsLeftToNobody(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, second := w.Join("Tom Price", "RXX", core.RoleLead), w.Join("Ola Berg", "RXX", core.RoleLead)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	stands := func(d *markettest.Device) core.Affairs {
		a, _ := w.System().ActorOf(d.ID)
		return w.System().StandsFor(a, w.Today())
	}
	has := func(a core.Affairs, org string) bool { return slices.Contains(a.Orgs, org) }
	a := stands(lead)
	expect.Equal(t, has(a, "RXX"), true)
	expect.Equal(t, has(a, "RTP"), false)
	expect.Len(t, a.People, 1)
	if a := stands(w.Founder); !has(a, "RA2") || has(a, "RXX") {
		t.Errorf("a coordinator stands for %+v", a)
	}
	expect.Len(t, stands(host).Orgs, 0)
	w.Founder.Do(members.RevokeDevice{Device: host.ID, Reason: core.ReasonLost})
	a = stands(lead) // the lead stands in for a host without a computer
	expect.Len(t, a.People, 2)
	expect.Equal(t, a.People[1], host.Person)
	w.Founder.Do(members.RevokeDevice{Device: lead.ID, Reason: core.ReasonLeft})
	if a := stands(w.Founder); has(a, "RXX") {
		t.Errorf("while another lead is there the coordinator stands for %+v", a)
	}
	w.Founder.Do(members.ChangeRoles{Person: second.Person, Org: "RTP", Roles: core.RoleLead})
	a = stands(w.Founder) // without any lead the coordinator stands in
	expect.Equal(t, has(a, "RXX"), true)
	expect.Len(t, a.People, 3)
	if a := stands(second); has(a, "RXX") || !has(a, "RTP") {
		t.Errorf("who went to another trust stands for %+v", a)
	}
}

func TestWhatSomebodyWroteOutlivesTheirPart(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	id := lead.Arrival()
	w.Later()
	w.Founder.Do(members.RevokeDevice{Device: lead.ID, Reason: core.ReasonLeft})
	w.Founder.Do(members.ChangeRoles{Person: lead.Person, Org: "RXX"})
	expect.Equal(t, w.Arrival(id).Facts.Org, "RXX") // the newcomer of a lead who has left
}

func TestChecksOfAnOlderVersionRunOut(t *testing.T) {
	p := fixture.NewPlanned(t)
	first := p.Room(p.RoomIDs()[0])
	for _, w := range p.Written() {
		if w.Entry.Ref != first.Text {
			continue
		}
		alone := p.Host.Write(core.Draft{Fact: w.Entry.Fact, Private: w.Private})[0] // without room.checked
		if got := p.Room(core.SubjectOf(alone)).CheckedUntil; got.IsZero() || got != first.CheckedUntil {
			t.Errorf("got %s, want %s", got, first.CheckedUntil)
		}
	}
}

func TestRewordingAGapKeepsItsLabel(t *testing.T) {
	nights := core.Range{From: core.NewDate(2027, 3, 1), To: core.NewDate(2027, 3, 4)}
	for want, gap := range map[[2]string]command.Gap{
		{"", ""}:                                      {},
		{"No bed", "No bed"}:                          {Kind: core.GapBed, All: true},
		{"No bed 1 Mar", "No bed from 1 Mar"}:         {Kind: core.GapBed, Nights: nights},
		{"Still expected", "Needs cancelling"}:        {Kind: core.GapClosed},
		{"Pickup: other time", "Flight changed"}:      {Kind: core.GapPickup, Cause: command.CauseMoved},
		{"Two drivers", "Extra driver not cancelled"}: {Kind: core.GapTwoDrivers},
		{"Other dates", "Dates do not match"}:         {Kind: core.GapBed, Cause: command.CauseMoved},
	} {
		expect.Equal(t, [2]string{gap.Label(), gap.Words()}, want)
	}
}
