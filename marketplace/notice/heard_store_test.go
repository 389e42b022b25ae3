package notice_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestAHostWhoLastHeardOfAnUndoneCancellationIsPhoned(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Side: core.SideGuest})
	again := p.Do(p.Lead, bookings.CorrectBooking{Booking: p.Booking, Reinstate: true})
	p.Do(p.Host, bookings.AcceptBooking{Booking: again})
	p.Do(p.Lead, bookings.ConfirmBooking{Booking: again})
	calls := func() []notice.Notice {
		return slices.DeleteFunc(storetest.Must(p.Lead.Notices(t.Context(), again)), func(n notice.Notice) bool { return n.Call == "" })
	}
	expect.Len(t, calls(), 0)
	stale := core.NoticeKey{Person: storetest.PersonAt(t, p.Host), Kind: "cancelled", About: p.Booking}
	p.Do(p.Founder, bookings.RecordNotices{{Key: stale, Outcome: core.NoticePhoned}})
	expect.Len(t, calls(), 1)
	expect.Contains(t, calls()[0].Call, "it is going ahead")
	p.Do(p.Lead, bookings.RecordNotices{{Key: calls()[0].Key, Outcome: core.NoticePhoned}})
	expect.Len(t, calls(), 0)
}
