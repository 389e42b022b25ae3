package sqlite_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/feature/phonecall"
	"settle.example/settle/internal/fit"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

// endedStay is a guest whose departure was recorded by mistake. The host's computer has released her nights.
type endedStay struct {
	*laterWorld
	released m.Range
}

func newEndedStay(t *testing.T) endedStay {
	w := newLaterWorld(t)
	w.do(w.lead, m.ConfirmBooking{Booking: w.booking})
	dates := sure(w.lead.BookingDetail(t.Context(), w.booking)).Dates
	w.c.set(dates.From + 2)
	w.do(w.lead, m.MarkArrived{Booking: w.booking, On: dates.From})
	w.do(w.lead, m.MarkLeft{Booking: w.booking})
	even(t, w.lead, w.first)
	return endedStay{w, m.Range{From: dates.From + 4, To: dates.To + 4}}
}

func TestAnUpgradeAnswersWhatWaitedForIt(t *testing.T) {
	for _, interrupted := range []bool{false, true} {
		w := newEndedStay(t)
		w.do(w.lead, m.UndoDeparture{Booking: w.booking})
		sqlite.SkipDuties(w.first)
		carry(t, w.lead, w.first)
		expect.Equal(t, sure(w.first.BookingDetail(t.Context(), w.booking)).State, m.StateEndedEarly)
		tamper(t, w.first.Dir(), "DELETE FROM setting WHERE key LIKE '%duties%'; UPDATE meta SET rules = 15")
		if interrupted {
			expect.NoError(t, w.first.Rebuild(t.Context()))
		}
		expect.NoError(t, w.first.Close())

		upgraded := sure(sqlite.Open(t.Context(), w.first.Dir(), sqlite.Options{Now: w.c.Now}))
		t.Cleanup(closing(t, upgraded))
		expect.Equal(t, sure(upgraded.BookingDetail(t.Context(), w.booking)).State, m.StateArrived, interrupted)
	}
}

func TestCheckingEveryDutyRepeatsNone(t *testing.T) {
	w := newLaterWorld(t)
	all := []*sqlite.Store{w.lead, w.first, w.next, w.registrar}
	evenAll(t, all[0], all[1:]...)
	for _, s := range all {
		before := length(t, s)
		expect.NoError(t, s.Rebuild(t.Context()))
		expect.NoError(t, s.Ripen(t.Context()))
		expect.Equal(t, length(t, s), before)
	}
}

func TestNobodyElseGetsTheNightsThatAnUndoingWaitsFor(t *testing.T) {
	w, ctx := newEndedStay(t), t.Context()
	request := func(guest m.ID) m.Command {
		return m.RequestBooking{Room: w.room, Arrivals: []m.ID{guest}, Dates: w.released}
	}
	refused := func(c m.Command) {
		t.Helper()
		_, err := w.lead.Do(ctx, c)
		expect.Contains(t, m.Sentence(err), "waiting to reopen", c)
	}
	offered := func() []bool {
		vacant := false
		expect.NoError(t, w.lead.WithView(ctx, func(v m.View) error {
			vacant = sure(v.Room(w.room)).Vacancies(v.System(), m.InstantOf(v.Now()))[0].From <= w.released.From
			return nil
		}))
		return []bool{vacant, len(sure(w.lead.FindRooms(ctx, m.RoomSearch{Dates: w.released}))) > 0}
	}
	expect.Equal(t, offered(), []bool{true, true})
	w.do(w.lead, m.UndoDeparture{Booking: w.booking})
	expect.Equal(t, offered(), []bool{false, false})
	other := arrival(t, w.lead, w.c, "RA2")
	refused(request(other))
	w.do(w.lead, m.WithdrawBooking{Booking: w.do(w.lead, request(w.guest))}) // she can ask for her own bed

	w.do(w.lead, m.MarkLeft{Booking: w.booking})
	expect.Equal(t, offered(), []bool{true, true})
	w.do(w.lead, sure(phonecall.Open(ctx, w.lead, w.booking)).Told(m.InstantOf(w.c.now)))
	second := w.do(w.lead, request(other))
	evenAll(t, w.lead, w.first, w.next)
	w.do(w.lead, m.UndoDeparture{Booking: w.booking})
	carry(t, w.lead, w.next)
	_, err := w.next.Do(ctx, m.AcceptBooking{Booking: second})
	expect.Contains(t, m.Sentence(err), "waiting to reopen")
	w.do(w.first, m.AcceptBooking{Booking: second}) // the keeper has not heard
	carry(t, w.first, w.lead)
	refused(m.ConfirmBooking{Booking: second})

	room := sure(w.lead.RoomDetail(ctx, w.room))
	expect.Equal(t, room.Placement(w.released, m.InstantOf(w.c.now)).Check(fit.Reopening), fit.Reopening)
	expect.Equal(t, room.Placement(w.released, m.InstantOf(w.c.now.Add(15*24*time.Hour))).Check(fit.Reopening), 0)
}
