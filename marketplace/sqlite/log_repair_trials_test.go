//go:build trials

package sqlite_test

import (
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

var mishaps = map[string]func(*mishap){
	"the only copy of a name survives a wrong year": func(p *mishap) {
		p.guest = theArrival(p.t, p.lead, p.c, "RXX")
		p.setClock(p.lead, fourYears)
		p.equal(p.readsName(), false)
		p.setClock(p.lead, 0)
		p.equal(p.readsName(), true)
	},
	"a node in the wrong year still passes on details": func(p *mishap) {
		p.setClock(p.node, fourYears)
		p.guest = theArrival(p.t, p.lead, p.c, "RXX")
		p.share()
		p.equal(p.holdsName(p.founder), true)
	},
	"details that were deleted early come back, also to those who were told so": func(p *mishap) {
		p.setClock(p.node, fourYears)
		p.setClock(p.node, fourYears+7)
		p.guest = theArrival(p.t, p.lead, p.c, "RXX")
		p.share()
		p.equal(p.holdsName(p.node) || p.holdsName(p.founder), false)
		p.setClock(p.node, 0)
		p.share()
		p.equal(p.holdsName(p.node) && p.holdsName(p.founder), true)
	},
	"an erasure reaches details that are hidden or were deleted early": func(p *mishap) {
		p.do(p.lead, bookings.WithdrawBooking{Booking: p.booking})
		p.setClock(p.node, fourYears)
		p.setClock(p.host, fourYears)
		p.setClock(p.host, fourYears+7)
		do(p.t, p.lead, amend.EraseSubject{Subject: p.guest})
		for _, s := range []*sqlite.Store{p.node, p.host} {
			p.send(p.lead, s)
			p.setClock(s, 0)
			p.send(p.founder, s) // which has not heard of the erasure
			p.equal(p.holdsName(s), false)
		}
	},
	"details expire on a computer that was off for years": func(p *mishap) {
		p.pass(fourYears * 24 * time.Hour)
		p.lead = p.reopen(p.lead, p.lead.Dir())
		p.equal(p.readsName(), false)
		p.pass(7 * 24 * time.Hour)
		p.lead = p.reopen(p.lead, p.lead.Dir())
		p.equal(p.holdsName(p.lead), false)
	},
	"a node that accepted in the wrong year repairs itself, and the lead hears meanwhile": func(p *mishap) {
		p.setClock(p.node, fourYears)
		expect.Contains(p.t, p.node.Health(p.t.Context()).Error(), "jumped forward")
		p.do(p.host, bookings.AcceptBooking{Booking: p.booking})
		p.reads(p.lead, "A computer problem is delaying the booking")
		p.setClock(p.node, 0)
		expect.Contains(p.t, p.node.Health(p.t.Context()).Error(), "Nothing can be saved")
		p.node = p.reopen(p.node, p.node.Dir())
		expect.NoError(p.t, p.node.Health(p.t.Context()))
		p.share()
		p.do(p.lead, bookings.ConfirmBooking{Booking: p.booking})
		p.equal(p.tasksOf(p.lead, "booking_held_up"), 0)
		evenAll(p.t, p.node, p.founder, p.lead, p.host)
	},
	"work saved a few days ahead counts once, as soon as another computer confirms the date": func(p *mishap) {
		p.do(p.host, bookings.AcceptBooking{Booking: p.booking})
		p.do(p.lead, bookings.ConfirmBooking{Booking: p.booking})
		p.setClock(p.lead, 5)
		theArrival(p.t, p.lead, p.c, "RXX")
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonPlansChanged})
		p.reads(p.host, "A computer problem is delaying the booking")
		p.setClock(p.lead, 0)
		p.equal(p.repair(p.lead, false), false)
		p.reads(p.lead, "Nothing can be saved")
		p.equal(p.repair(p.lead, true), true)
		p.reads(p.lead, "while this computer’s date was wrong")
		for range 2 {
			p.share()
			p.equal(p.stay(p.host).State, core.StateCancelled)
			expect.Len(p.t, sure(p.founder.Arrivals(p.t.Context(), guests.ArrivalFilter{})), 2)
			p.pass(6 * 24 * time.Hour)
		}
	},
	"a slow clock is not repaired, even if another agrees, and its duties are done later": func(p *mishap) {
		for _, days := range []int{-3, -fourYears} {
			p.setClock(p.node, days)
			p.equal(p.repair(p.node, true), false)
		}
		p.do(p.host, bookings.AcceptBooking{Booking: p.booking})
		p.setClock(p.node, 0)
		p.equal(p.stay(p.lead).State, core.StateRequested)
		p.share()
		p.equal(p.stay(p.lead).State, core.StateAccepted)
	},
	"both ends hear that a report from the wrong year does not count yet": func(p *mishap) {
		p.do(p.host, bookings.AcceptBooking{Booking: p.booking})
		p.setClock(p.founder, 365)
		p.reads(p.founder, "Check that today is")
		fast := computer.ClockOff{Ahead: 365 * 24 * time.Hour}
		expect.NoError(p.t, p.founder.NoteClock(p.t.Context(), fast))
		p.reads(p.founder, "This includes safety reports")
		report := safety.Report{Booking: p.booking, Kind: safety.KindSafety, Text: "Threats"}
		p.equal(fast.Endangers(report), true)
		p.do(p.founder, report)
		p.reads(p.lead, "could include a safety report")
		p.reads(p.lead, safety.StopsAwaited)
		p.equal(p.tasksOf(p.host, "changes_ahead"), 0)
		p.setClock(p.founder, -365) // the others' clocks are set from this one
		p.repair(p.founder, true)
		p.share()
		p.equal(p.tasksOf(p.lead, "changes_ahead"), 0)
		_, err := p.lead.Do(p.t.Context(), bookings.ConfirmBooking{Booking: p.booking})
		expect.Contains(p.t, err.Error(), command.NotAvailable)
		p.equal(sure(safety.ReadAll(p.t.Context(), p.lead, safety.Incidents))[0].KeptUntil, core.DateOf(p.c.now)+730)
	},
	"a message that the date hides is not shown as no message": func(p *mishap) {
		p.do(p.host, bookings.WriteLetter{About: p.booking, Text: "Does she eat fish?"})
		p.setClock(p.lead, fourYears)
		expect.Contains(p.t, p.stay(p.lead).UnreadableMessages, "check this computer’s date")
	},
	"an earlier backup does not bring back an erased name": func(p *mishap) {
		ctx, file, c := p.t.Context(), filepath.Join(p.t.TempDir(), "backup"), p.clocks[p.lead]
		expect.NoError(p.t, p.lead.Backup(ctx, file, nil))
		p.do(p.lead, bookings.WithdrawBooking{Booking: p.booking})
		p.do(p.lead, amend.EraseSubject{Subject: p.guest})
		expect.NoError(p.t, p.lead.Close())
		delete(p.clocks, p.lead)
		restored, _, err := sqlite.Restore(ctx, file, p.lead.Dir(), sqlite.Restoring{Options: sqlite.Options{Now: c.Now}})
		expect.NoError(p.t, err)
		p.t.Cleanup(closing(p.t, restored))
		p.clocks[restored] = c
		p.equal(p.holdsName(restored), false)
	},
	"a key made in the wrong year is admitted": func(p *mishap) {
		p.setClock(p.node, fourYears)
		sure(p.node.Reissue(p.t.Context()))
		p.setClock(p.node, 0)
		p.repair(p.node, false)
		p.do(p.host, bookings.AcceptBooking{Booking: p.booking})
		p.equal(p.stay(p.lead).State, core.StateAccepted)
	},
	"a rolled-back node restores a confirmed booking, and both sides hear meanwhile": func(p *mishap) {
		p.rollBackNode()
		p.share()
		expect.Contains(p.t, p.node.Health(p.t.Context()).Error(), "copy of this computer's security key")
		p.reads(p.lead, "is no longer confirmed")
		p.reads(p.host, "may still be relying on the room")
		p.equal(p.tasksOf(p.node, "booking_undone"), 0)
		p.equal(p.repair(p.node, false), true)
		p.share()
		p.equal(p.stay(p.lead).State, core.StateConfirmed)
		p.equal(p.tasksOf(p.lead, "booking_undone")+p.tasksOf(p.host, "booking_undone"), 0)
	},
	"a lead confirms again if the host's answer reaches the node after its repair": func(p *mishap) {
		p.rollBackNode()
		p.repair(p.node, false)
		p.share()
		p.reads(p.lead, "Confirm the booking again")
		p.do(p.lead, bookings.ConfirmBooking{Booking: p.booking})
		p.equal(p.tasksOf(p.lead, "booking_undone"), 0)
	},
}

func TestWrongClocksAndRollbacks(t *testing.T) {
	for name, story := range mishaps {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := newMishap(t)
			story(p)
			for s := range p.clocks {
				expect.Len(t, sure(s.Verify(t.Context(), nil)).Problems, 0)
				p.equal(sure(s.FailedDuty(t.Context())), "")
			}
		})
	}
}
