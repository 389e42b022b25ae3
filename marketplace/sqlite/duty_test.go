package sqlite_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// endedStay is a guest whose departure was recorded by mistake. The host's computer has released her nights.
type endedStay struct {
	*laterWorld
	released core.Range
}

func newEndedStay(t *testing.T) endedStay {
	w := newLaterWorld(t)
	w.do(w.lead, bookings.ConfirmBooking{Booking: w.booking})
	dates := storetest.Must(w.lead.BookingDetail(t.Context(), w.booking)).Dates
	w.c.SetDay(dates.From + 2)
	w.do(w.lead, bookings.MarkArrived{Booking: w.booking, On: dates.From})
	w.do(w.lead, bookings.MarkLeft{Booking: w.booking})
	storetest.Exchange(t, w.lead, w.first)
	return endedStay{w, core.Range{From: dates.From + 4, To: dates.To + 4}}
}

func TestAnUpgradeAnswersWhatWaitedForIt(t *testing.T) {
	for _, interrupted := range []bool{false, true} {
		w := newEndedStay(t)
		w.do(w.lead, bookings.UndoDeparture{Booking: w.booking})
		sqlite.SkipDuties(w.first)
		storetest.Carry(t, w.lead, w.first)
		expect.Equal(t, storetest.Must(w.first.BookingDetail(t.Context(), w.booking)).State, core.StateEndedEarly)
		tamper(t, w.first.Dir(), "DELETE FROM setting WHERE key LIKE '%duties%'; UPDATE meta SET rules = 15")
		if interrupted {
			expect.NoError(t, w.first.Rebuild(t.Context()))
		}
		expect.NoError(t, w.first.Close())

		upgraded := storetest.Must(sqlite.Open(t.Context(), w.first.Dir(), sqlite.Options{Now: w.c.Now}))
		t.Cleanup(storetest.Closing(t, upgraded))
		expect.Equal(t, storetest.Must(upgraded.BookingDetail(t.Context(), w.booking)).State, core.StateArrived, interrupted)
	}
}

func TestCheckingEveryDutyRepeatsNone(t *testing.T) {
	w := newLaterWorld(t)
	all := []*sqlite.Store{w.lead, w.first, w.next, w.registrar}
	storetest.ExchangeAll(t, all[0], all[1:]...)
	for _, s := range all {
		before := length(t, s)
		expect.NoError(t, s.Rebuild(t.Context()))
		expect.NoError(t, s.Ripen(t.Context()))
		expect.Equal(t, length(t, s), before)
	}
}

func TestNobodyElseGetsTheNightsThatAnUndoingWaitsFor(t *testing.T) {
	w, ctx := newEndedStay(t), t.Context()
	request := func(guest core.ID) command.Command {
		return bookings.RequestBooking{Room: w.room, Arrivals: []core.ID{guest}, Dates: w.released}
	}
	refused := func(c command.Command) {
		t.Helper()
		_, err := w.lead.Do(ctx, c)
		expect.Contains(t, core.Sentence(err), "waiting to reopen", c)
	}
	offered := func() []bool {
		vacant := false
		expect.NoError(t, w.lead.WithView(ctx, func(v command.View) error {
			vacant = bookings.Vacancies(storetest.Must(v.Room(w.room)), v.System(), core.InstantOf(v.Now()))[0].From <= w.released.From
			return nil
		}))
		return []bool{vacant, len(storetest.Must(w.lead.FindRooms(ctx, bookings.RoomSearch{Dates: w.released}))) > 0}
	}
	expect.Equal(t, offered(), []bool{true, true})
	w.do(w.lead, bookings.UndoDeparture{Booking: w.booking})
	expect.Equal(t, offered(), []bool{false, false})
	other := storetest.AddArrival(t, w.lead, w.c, "RA2")
	refused(request(other))
	w.do(w.lead, bookings.WithdrawBooking{Booking: w.do(w.lead, request(w.guest))}) // she can ask for her own bed

	w.do(w.lead, bookings.MarkLeft{Booking: w.booking})
	expect.Equal(t, offered(), []bool{true, true})
	w.do(w.lead, storetest.Must(phonecall.OpenNotice(ctx, w.lead, w.booking)).Told(core.InstantOf(w.c.Time)))
	second := w.do(w.lead, request(other))
	storetest.ExchangeAll(t, w.lead, w.first, w.next)
	w.do(w.lead, bookings.UndoDeparture{Booking: w.booking})
	storetest.Carry(t, w.lead, w.next)
	_, err := w.next.Do(ctx, bookings.AcceptBooking{Booking: second})
	expect.Contains(t, core.Sentence(err), "waiting to reopen")
	w.do(w.first, bookings.AcceptBooking{Booking: second}) // the keeper has not heard
	storetest.Carry(t, w.first, w.lead)
	refused(bookings.ConfirmBooking{Booking: second})

	room := storetest.Must(w.lead.RoomDetail(ctx, w.room))
	expect.Equal(t, bookings.PlacementIn(&room, w.released, core.InstantOf(w.c.Time)).Check(rooms.Reopening), rooms.Reopening)
	expect.Equal(t, bookings.PlacementIn(&room, w.released, core.InstantOf(w.c.Time.Add(15*24*time.Hour))).Check(rooms.Reopening), 0)
}
