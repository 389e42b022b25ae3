package guests_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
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
				p.Founder.Do(rooms.SetListingState{Room: p.RoomIDs()[0], To: core.RoomSuspended, Reason: core.ReasonSafety})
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

func TestANightEndsAtSixInTheMorning(t *testing.T) {
	for _, day := range []core.Date{core.NewDate(2027, time.January, 14), core.NewDate(2027, time.July, 14)} {
		six := core.LondonTime(day, 6*time.Hour)
		expect.Equal(t, guests.NightOf(six-1), day-1)
		expect.Equal(t, guests.NightOf(six), day)
	}
}
