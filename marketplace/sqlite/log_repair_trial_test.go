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
	"settle.example/settle/marketplace/sqlite/storetest"
)

var mishaps = map[string]func(*mishap){
	"the only copy of a name survives a wrong year": func(p *mishap) {
		p.Guest = storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")
		p.setClock(p.Lead, fourYears)
		p.Equal(p.readsName(), false)
		p.setClock(p.Lead, 0)
		p.Equal(p.readsName(), true)
	},
	"a node in the wrong year still passes on details": func(p *mishap) {
		p.setClock(p.node, fourYears)
		p.Guest = storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")
		p.share()
		p.Equal(p.holdsName(p.Founder), true)
	},
	"details that were deleted early come back, also to those who were told so": func(p *mishap) {
		p.setClock(p.node, fourYears)
		p.setClock(p.node, fourYears+7)
		p.Guest = storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")
		p.share()
		p.Equal(p.holdsName(p.node) || p.holdsName(p.Founder), false)
		p.setClock(p.node, 0)
		p.share()
		p.Equal(p.holdsName(p.node) && p.holdsName(p.Founder), true)
	},
	"an erasure reaches details that are hidden or were deleted early": func(p *mishap) {
		p.do(p.Lead, bookings.WithdrawBooking{Booking: p.Booking})
		p.setClock(p.node, fourYears)
		p.setClock(p.Host, fourYears)
		p.setClock(p.Host, fourYears+7)
		storetest.Do(p.T, p.Lead, amend.EraseSubject{Subject: p.Guest})
		for _, s := range []*sqlite.Store{p.node, p.Host} {
			p.send(p.Lead, s)
			p.setClock(s, 0)
			p.send(p.Founder, s) // which has not heard of the erasure
			p.Equal(p.holdsName(s), false)
		}
	},
	"details expire on a computer that was off for years": func(p *mishap) {
		p.pass(fourYears * 24 * time.Hour)
		p.Lead = p.reopen(p.Lead, p.Lead.Dir())
		p.Equal(p.readsName(), false)
		p.pass(7 * 24 * time.Hour)
		p.Lead = p.reopen(p.Lead, p.Lead.Dir())
		p.Equal(p.holdsName(p.Lead), false)
	},
	"a node that accepted in the wrong year repairs itself, and the lead hears meanwhile": func(p *mishap) {
		p.setClock(p.node, fourYears)
		expect.Contains(p.T, p.node.Health(p.T.Context()).Error(), "jumped forward")
		p.do(p.Host, bookings.AcceptBooking{Booking: p.Booking})
		p.WantTask(p.Lead, "A computer problem is delaying the booking")
		p.setClock(p.node, 0)
		expect.Contains(p.T, p.node.Health(p.T.Context()).Error(), "Nothing can be saved")
		p.node = p.reopen(p.node, p.node.Dir())
		expect.NoError(p.T, p.node.Health(p.T.Context()))
		p.share()
		p.do(p.Lead, bookings.ConfirmBooking{Booking: p.Booking})
		p.Equal(p.CountTasks(p.Lead, "booking_held_up"), 0)
		storetest.ExchangeAll(p.T, p.node, p.Founder, p.Lead, p.Host)
	},
	"work saved a few days ahead counts once, as soon as another computer confirms the date": func(p *mishap) {
		p.do(p.Host, bookings.AcceptBooking{Booking: p.Booking})
		p.do(p.Lead, bookings.ConfirmBooking{Booking: p.Booking})
		p.setClock(p.Lead, 5)
		storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")
		p.do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonPlansChanged})
		p.WantTask(p.Host, "A computer problem is delaying the booking")
		p.setClock(p.Lead, 0)
		p.Equal(p.repair(p.Lead, false), false)
		p.WantTask(p.Lead, "Nothing can be saved")
		p.Equal(p.repair(p.Lead, true), true)
		p.WantTask(p.Lead, "while this computer’s date was wrong")
		for range 2 {
			p.share()
			p.Equal(p.Stay(p.Host).State, core.StateCancelled)
			expect.Len(p.T, storetest.Must(p.Founder.Arrivals(p.T.Context(), guests.ArrivalFilter{})), 2)
			p.pass(6 * 24 * time.Hour)
		}
	},
	"a slow clock is not repaired, even if another agrees, and its duties are done later": func(p *mishap) {
		for _, days := range []int{-3, -fourYears} {
			p.setClock(p.node, days)
			p.Equal(p.repair(p.node, true), false)
		}
		p.do(p.Host, bookings.AcceptBooking{Booking: p.Booking})
		p.setClock(p.node, 0)
		p.Equal(p.Stay(p.Lead).State, core.StateRequested)
		p.share()
		p.Equal(p.Stay(p.Lead).State, core.StateAccepted)
	},
	"both ends hear that a report from the wrong year does not count yet": func(p *mishap) {
		p.do(p.Host, bookings.AcceptBooking{Booking: p.Booking})
		p.setClock(p.Founder, 365)
		p.WantTask(p.Founder, "Check that today is")
		fast := computer.ClockOff{Ahead: 365 * 24 * time.Hour}
		expect.NoError(p.T, p.Founder.NoteClock(p.T.Context(), fast))
		p.WantTask(p.Founder, "This includes safety reports")
		report := safety.Report{Booking: p.Booking, Kind: safety.KindSafety, Text: "Threats"}
		p.Equal(fast.Endangers(report), true)
		p.do(p.Founder, report)
		p.WantTask(p.Lead, "could include a safety report")
		p.WantTask(p.Lead, safety.StopsAwaited)
		p.Equal(p.CountTasks(p.Host, "changes_ahead"), 0)
		p.setClock(p.Founder, -365) // the others' clocks are set from this one
		p.repair(p.Founder, true)
		p.share()
		p.Equal(p.CountTasks(p.Lead, "changes_ahead"), 0)
		_, err := p.Lead.Do(p.T.Context(), bookings.ConfirmBooking{Booking: p.Booking})
		expect.Contains(p.T, err.Error(), command.NotAvailable)
		p.Equal(storetest.Must(safety.ReadAll(p.T.Context(), p.Lead, safety.Incidents))[0].KeptUntil, core.DateOf(p.Clock.Time)+730)
	},
	"a message that the date hides is not shown as no message": func(p *mishap) {
		p.do(p.Host, bookings.WriteLetter{About: p.Booking, Text: "Does she eat fish?"})
		p.setClock(p.Lead, fourYears)
		expect.Contains(p.T, p.Stay(p.Lead).UnreadableMessages, "check this computer’s date")
	},
	"an earlier backup does not bring back an erased name": func(p *mishap) {
		ctx, file, c := p.T.Context(), filepath.Join(p.T.TempDir(), "backup"), p.clocks[p.Lead]
		expect.NoError(p.T, p.Lead.Backup(ctx, file, nil))
		p.do(p.Lead, bookings.WithdrawBooking{Booking: p.Booking})
		p.do(p.Lead, amend.EraseSubject{Subject: p.Guest})
		expect.NoError(p.T, p.Lead.Close())
		delete(p.clocks, p.Lead)
		restored, _, err := sqlite.Restore(ctx, file, p.Lead.Dir(), sqlite.Restoring{Options: sqlite.Options{Now: c.Now}})
		expect.NoError(p.T, err)
		p.T.Cleanup(storetest.Closing(p.T, restored))
		p.clocks[restored] = c
		p.Equal(p.holdsName(restored), false)
	},
	"a key made in the wrong year is admitted": func(p *mishap) {
		p.setClock(p.node, fourYears)
		storetest.Must(p.node.Reissue(p.T.Context()))
		p.setClock(p.node, 0)
		p.repair(p.node, false)
		p.do(p.Host, bookings.AcceptBooking{Booking: p.Booking})
		p.Equal(p.Stay(p.Lead).State, core.StateAccepted)
	},
	"a rolled-back node restores a confirmed booking, and both sides hear meanwhile": func(p *mishap) {
		p.rollBackNode()
		p.share()
		expect.Contains(p.T, p.node.Health(p.T.Context()).Error(), "copy of this computer's security key")
		p.WantTask(p.Lead, "is no longer confirmed")
		p.WantTask(p.Host, "may still be relying on the room")
		p.Equal(p.CountTasks(p.node, "booking_undone"), 0)
		p.Equal(p.repair(p.node, false), true)
		p.share()
		p.Equal(p.Stay(p.Lead).State, core.StateConfirmed)
		p.Equal(p.CountTasks(p.Lead, "booking_undone")+p.CountTasks(p.Host, "booking_undone"), 0)
	},
	"a lead confirms again if the host's answer reaches the node after its repair": func(p *mishap) {
		p.rollBackNode()
		p.repair(p.node, false)
		p.share()
		p.WantTask(p.Lead, "Confirm the booking again")
		p.do(p.Lead, bookings.ConfirmBooking{Booking: p.Booking})
		p.Equal(p.CountTasks(p.Lead, "booking_undone"), 0)
	},
}

func TestWrongClocksAndRollbacks(t *testing.T) {
	for name, story := range mishaps {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := newMishap(t)
			story(p)
			for s := range p.clocks {
				expect.Len(t, storetest.Must(s.Verify(t.Context(), nil)).Problems, 0)
				p.Equal(storetest.Must(s.FailedDuty(t.Context())), "")
			}
		})
	}
}
