package marketplace_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

// planned is a world in which somebody lands in 40 days, wants 28 nights and has a bed and a lift.
type planned struct {
	*markettest.World
	lead, host, driver *markettest.Device
	arrival, booking   marketplace.ID
	pairing            marketplace.ID
	dates              marketplace.Range
}

func newPlanned(t *testing.T) *planned {
	w := markettest.NewWorld(t)
	p := &planned{World: w, lead: w.Join("Tom Price", "RXX", marketplace.RoleLead), host: w.Join("Siân Rees", "RTP", marketplace.RoleHost), driver: w.Join("Vera Lake", "RXX", marketplace.RoleVolunteer)}
	p.dates = w.Stay(40, 28)
	p.arrival = p.lead.Arrival(func(c *marketplace.RecordArrival) {
		c.Facts.At, c.Facts.Nights = marketplace.InstantOf(p.dates.From.Time().Add(10*time.Hour)), 28
	})
	p.booking = p.lead.Booked(p.host, p.host.Room(), p.arrival, p.dates)
	w.Later()
	offer := p.driver.Offer()
	p.pairing = p.lead.Ask(offer, p.arrival)
	p.driver.Do(marketplace.AnswerPairing{Pairing: p.pairing, Accept: true})
	w.Later()
	return p
}

// lands moves the landing by some hours.
func (p *planned) lands(hours int, edit ...func(*marketplace.ArrivalFacts)) {
	f := p.Arrival(p.arrival).Facts
	f.At += marketplace.Instant(hours * 3600)
	for _, e := range edit {
		e(&f)
	}
	p.lead.Do(marketplace.ChangeArrival{Arrival: p.arrival, Facts: f})
}

func TestAPlanThatNoLongerHolds(t *testing.T) {
	whole := func(p *planned) marketplace.Range { return p.dates }
	for name, test := range map[string]struct {
		happens func(p *planned)
		kind    marketplace.GapKind // 0: nothing is wrong
		cause   marketplace.GapCause
		nights  func(p *planned) marketplace.Range
	}{
		"all is well": {happens: func(*planned) {}},
		"the host cancels": {
			func(p *planned) {
				p.host.Do(marketplace.CancelBooking{Booking: p.booking, Reason: marketplace.ReasonHostUnwell})
			}, marketplace.GapBed, marketplace.CauseCancelled, whole,
		},
		"the host cancels, and no number of nights is recorded": {
			func(p *planned) {
				p.lands(0, func(f *marketplace.ArrivalFacts) { f.Nights = 0 })
				p.host.Do(marketplace.CancelBooking{Booking: p.booking, Reason: marketplace.ReasonHostUnwell})
			}, marketplace.GapBed, marketplace.CauseCancelled, whole,
		},
		"the room is suspended": {
			func(p *planned) {
				p.Founder.Do(marketplace.MoveRoom{Room: p.RoomIDs()[0], To: marketplace.RoomSuspended, Reason: marketplace.ReasonSafety})
			}, marketplace.GapBed, marketplace.CauseSuspended, whole,
		},
		"the host has left": {
			func(p *planned) {
				p.Founder.Do(marketplace.RevokeDevice{Device: p.host.ID, Reason: marketplace.ReasonLeft})
			}, marketplace.GapBed, marketplace.CauseGone, whole,
		},
		"the host is no host any more": {
			func(p *planned) {
				p.Founder.Do(marketplace.ChangeRoles{Person: p.host.Person, Org: "RTP", Roles: marketplace.RoleVolunteer})
			}, marketplace.GapBed, marketplace.CauseGone, whole,
		},
		"the host's laptop is lost": {happens: func(p *planned) {
			p.Founder.Do(marketplace.RevokeDevice{Device: p.host.ID, Reason: marketplace.ReasonLost})
		}},
		"the landing moves by two weeks": {
			func(p *planned) { p.lands(14 * 24) }, marketplace.GapBed, marketplace.CauseMoved,
			func(p *planned) marketplace.Range { return marketplace.Range{From: p.dates.To, To: p.dates.To + 14} },
		},
		"the landing moves before the bed": {
			func(p *planned) { p.lands(-3 * 24) }, marketplace.GapBed, marketplace.CauseMoved,
			func(p *planned) marketplace.Range { return marketplace.Range{From: p.dates.From - 3, To: p.dates.From} },
		},
		"the landing moves past the bed": {
			func(p *planned) { p.lands(60 * 24) }, marketplace.GapBed, marketplace.CauseMoved,
			func(p *planned) marketplace.Range {
				return marketplace.Range{From: p.dates.From + 60, To: p.dates.To + 60}
			},
		},
		"the flight is three hours late": {happens: func(p *planned) { p.lands(3) }, kind: marketplace.GapPickup, cause: marketplace.CauseMoved},
		"another airport": {happens: func(p *planned) {
			p.lands(0, func(f *marketplace.ArrivalFacts) { f.Airport = "LGW" })
		}, kind: marketplace.GapPickup, cause: marketplace.CauseMoved},
		"the driver has left": {happens: func(p *planned) {
			p.Founder.Do(marketplace.ChangeRoles{Person: p.driver.Person, Org: "RXX"})
		}, kind: marketplace.GapPickup, cause: marketplace.CauseGone},
		"the driver cannot come": {happens: func(p *planned) {
			p.driver.Do(marketplace.TakeBackPairing{Pairing: p.pairing})
		}, kind: marketplace.GapPickup, cause: marketplace.CauseCancelled},
		"the guest has to leave after three nights": {
			func(p *planned) {
				p.AdvanceTo(p.dates.From + 1)
				p.host.Do(marketplace.MarkArrived{Booking: p.booking, On: p.dates.From})
				p.driver.Do(marketplace.FinishPairing{Pairing: p.pairing, To: marketplace.PairingDone})
				p.AdvanceTo(p.dates.From + 3)
				p.host.Do(marketplace.MarkLeft{Booking: p.booking, Reason: marketplace.ReasonHostUnwell})
			}, marketplace.GapBed, marketplace.CauseLeft,
			func(p *planned) marketplace.Range { return marketplace.Range{From: p.dates.From + 3, To: p.dates.To} },
		},
		"the guest finds a home of their own": {happens: func(p *planned) {
			p.AdvanceTo(p.dates.From + 1)
			p.host.Do(marketplace.MarkArrived{Booking: p.booking, On: p.dates.From})
			p.driver.Do(marketplace.FinishPairing{Pairing: p.pairing, To: marketplace.PairingDone})
			p.AdvanceTo(p.dates.From + 3)
			p.host.Do(marketplace.MarkLeft{Booking: p.booking, Reason: marketplace.ReasonFoundOwnHome})
		}},
		"the guest does not come": {
			func(p *planned) {
				p.AdvanceTo(p.dates.From + 1)
				p.host.Do(marketplace.MarkNoShow{Booking: p.booking})
			}, marketplace.GapBed, marketplace.CauseNotCome, whole,
		},
		"they will not come": {
			func(p *planned) {
				p.lead.Do(marketplace.CloseArrival{Arrival: p.arrival, Reason: marketplace.ReasonArrivalCancelled})
			}, marketplace.GapClosed, marketplace.CauseNone, whole,
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPlanned(t)
			test.happens(p)
			var shown []marketplace.Gap
			for _, g := range p.Gaps(p.arrival) {
				if g.Shows.Has(p.Instant()) || g.Cause == marketplace.CauseNone && g.Kind == marketplace.GapBed {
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
	p := newPlanned(t)
	other := p.lead.Arrival(func(c *marketplace.RecordArrival) {
		c.Facts.At, c.Facts.Nights, c.Facts.Airport = p.Arrival(p.arrival).Facts.At, 7, ""
	})
	request := p.lead.Request(p.host.Room(), other, marketplace.Range{From: p.dates.From, To: p.dates.From + 7})
	p.host.Do(marketplace.AcceptBooking{Booking: request})
	deadline := p.Booking(request).ConfirmBy
	gaps := p.Gaps(other)
	expect.Len(t, gaps, 1) // a bed that waits for its confirmation
	expect.Equal(t, gaps[0].Cause, marketplace.CauseLapsed)
	expect.Equal(t, gaps[0].Shows.Has(deadline), false)
	expect.Equal(t, gaps[0].Shows.Has(deadline+1), true)
	p.lead.Do(marketplace.WithdrawBooking{Booking: request})
	lands := p.Arrival(other).Facts.At
	gaps = p.Gaps(other)
	expect.Len(t, gaps, 1) // without any bed
	expect.Equal(t, gaps[0].All, true)
	expect.Equal(t, gaps[0].Shows.Has(lands-22*86400), false)
	expect.Equal(t, gaps[0].Shows.Has(lands-21*86400), true)
	expect.Equal(t, gaps[0].Shows.Has(lands+6*86400), true)
}

func TestWhoLandsInTheNightWantsThatNight(t *testing.T) {
	day := marketplace.NewDate(2026, time.July, 21)
	for at, want := range map[string]marketplace.Date{"00:50": day - 1, "03:59": day - 1, "04:00": day, "10:00": day, "23:30": day} {
		clock, err := time.ParseInLocation("2006-01-02 15:04", "2026-07-21 "+at, marketplace.London)
		if err != nil {
			t.Fatal(err)
		}
		f := marketplace.ArrivalFacts{At: marketplace.InstantOf(clock), Nights: 5}
		if got := f.Wanted(); got != (marketplace.Range{From: want, To: want + 5}) {
			t.Errorf("who lands at %s wants a bed from %s", at, got)
		}
	}
}

func TestNobodyIsLeftToNobody(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, second := w.Join("Tom Price", "RXX", marketplace.RoleLead), w.Join("Ola Berg", "RXX", marketplace.RoleLead)
	host := w.Join("Siân Rees", "RXX", marketplace.RoleHost)
	stands := func(d *markettest.Device) marketplace.Affairs {
		a, _ := w.System().ActorOf(d.ID)
		return w.System().StandsFor(a, w.Today())
	}
	has := func(a marketplace.Affairs, org string) bool { return slices.Contains(a.Orgs, org) }
	a := stands(lead)
	expect.Equal(t, has(a, "RXX"), true)
	expect.Equal(t, has(a, "RTP"), false)
	expect.Len(t, a.People, 1)
	if a := stands(w.Founder); !has(a, "RA2") || has(a, "RXX") {
		t.Errorf("a coordinator stands for %+v", a)
	}
	expect.Len(t, stands(host).Orgs, 0)
	w.Founder.Do(marketplace.RevokeDevice{Device: host.ID, Reason: marketplace.ReasonLost})
	a = stands(lead) // the lead stands in for a host without a computer
	expect.Len(t, a.People, 2)
	expect.Equal(t, a.People[1], host.Person)
	w.Founder.Do(marketplace.RevokeDevice{Device: lead.ID, Reason: marketplace.ReasonLeft})
	if a := stands(w.Founder); has(a, "RXX") {
		t.Errorf("while another lead is there the coordinator stands for %+v", a)
	}
	w.Founder.Do(marketplace.ChangeRoles{Person: second.Person, Org: "RTP", Roles: marketplace.RoleLead})
	a = stands(w.Founder) // without any lead the coordinator stands in
	expect.Equal(t, has(a, "RXX"), true)
	expect.Len(t, a.People, 3)
	if a := stands(second); has(a, "RXX") || !has(a, "RTP") {
		t.Errorf("who went to another trust stands for %+v", a)
	}
}

func TestWhatSomebodyWroteOutlivesTheirPart(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", marketplace.RoleLead)
	id := lead.Arrival()
	w.Later()
	w.Founder.Do(marketplace.RevokeDevice{Device: lead.ID, Reason: marketplace.ReasonLeft})
	w.Founder.Do(marketplace.ChangeRoles{Person: lead.Person, Org: "RXX"})
	expect.Equal(t, w.Arrival(id).Facts.Org, "RXX") // the newcomer of a lead who has left
}

func TestChecksOfAnOlderVersionRunOut(t *testing.T) {
	p := newPlanned(t)
	first := p.Room(p.RoomIDs()[0])
	for _, w := range p.Written() {
		if w.Entry.Ref != first.Text {
			continue
		}
		alone := p.host.Write(marketplace.Draft{Fact: w.Entry.Fact, Private: w.Private})[0] // without room.checked
		if got := p.Room(marketplace.SubjectOf(alone)).CheckedUntil; got.IsZero() || got != first.CheckedUntil {
			t.Errorf("got %s, want %s", got, first.CheckedUntil)
		}
	}
}

func TestRewordingAGapKeepsItsLabel(t *testing.T) {
	nights := marketplace.Range{From: marketplace.NewDate(2027, 3, 1), To: marketplace.NewDate(2027, 3, 4)}
	for want, gap := range map[[2]string]marketplace.Gap{
		{"", ""}:                                      {},
		{"No bed", "No bed"}:                          {Kind: marketplace.GapBed, All: true},
		{"No bed 1 Mar", "No bed from 1 Mar"}:         {Kind: marketplace.GapBed, Nights: nights},
		{"Still expected", "Needs cancelling"}:        {Kind: marketplace.GapClosed},
		{"Pickup: other time", "Flight changed"}:      {Kind: marketplace.GapPickup, Cause: marketplace.CauseMoved},
		{"Two drivers", "Extra driver not cancelled"}: {Kind: marketplace.GapTwoDrivers},
		{"Other dates", "Dates do not match"}:         {Kind: marketplace.GapBed, Cause: marketplace.CauseMoved},
	} {
		expect.Equal(t, [2]string{gap.Label(), gap.Words()}, want)
	}
}
