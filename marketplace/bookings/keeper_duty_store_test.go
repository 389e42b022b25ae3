package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

func blockedIn(p *storetest.Plan) []core.Range {
	p.Share()
	room := storetest.Must(p.Host.RoomDetail(p.T.Context(), p.Room))
	return rooms.BlockedNights(&room.Room)
}

func TestAHostsCancellationBlocksTheNightsWhateverTheReason(t *testing.T) {
	for _, why := range []core.Reason{core.ReasonPlansChanged, core.ReasonOther, core.ReasonHostUnwell} {
		p := storetest.NewPlan(t)
		p.Do(p.Host, bookings.CancelBooking{Booking: p.Booking, Reason: why})
		expect.Equal(t, blockedIn(p), []core.Range{p.Dates}, why)

		open := rooms.OpenDates{Room: p.Room, Ranges: []core.Range{p.Dates}}
		_, err := p.Founder.Do(t.Context(), open)
		expect.Equal(t, core.CodeOf(err), core.NotAllowed, "a lead cannot undo the host’s own decision")
		p.Do(p.Host, open)
		expect.Len(t, blockedIn(p), 0)
	}
}

func TestAGuestsCancellationBlocksNothing(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonPlansChanged})
	expect.Len(t, blockedIn(p), 0)
}

func TestNightsThatALeadCancelledForAHostCanBeUnblockedByEither(t *testing.T) {
	const news = "has blocked some nights"
	cancelled := func() *storetest.Plan {
		p := storetest.NewPlan(t)
		p.Do(p.Founder, bookings.CancelBooking{Booking: p.Booking, Side: core.SideHost, Reason: core.ReasonPlansChanged})
		expect.Equal(t, blockedIn(p), []core.Range{p.Dates})
		return p
	}

	p := cancelled()
	p.Do(p.Host, p.WantTask(p.Host, news)[0].Do)
	expect.Len(t, blockedIn(p), 0)
	expect.Lacks(t, storetest.TaskText(t, p.Host, today.Query{}), news)

	p = cancelled()
	p.Do(p.Founder, rooms.OpenDates{Room: p.Room, Ranges: []core.Range{p.Dates}})
	expect.Len(t, blockedIn(p), 0)
}
