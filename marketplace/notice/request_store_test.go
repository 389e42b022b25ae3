package notice_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

func TestARequestOnlyCountsForWhoeverHasToAnswerIt(t *testing.T) {
	toAnswer := func(s *sqlite.Store) int {
		return storetest.Must(s.Agenda(t.Context(), today.Query{Urgent: true})).ToAnswer
	}
	p := storetest.NewMailing(t)
	p.Share()
	expect.Equal(t, toAnswer(p.Host), 0)
	p.Do(p.Lead, bookings.ProposeChange{Booking: p.Booking, Dates: core.Range{From: p.Dates.From, To: p.Dates.To - 1}})
	p.RequestNext()
	p.Share()
	expect.Equal(t, []int{toAnswer(p.Host), toAnswer(p.Lead)}, []int{2, 0})

	b := newPostbag(t, "draft")
	b.Do(b.Lead, bookings.RequestBooking{Room: b.Room, Arrivals: []core.ID{b.Guest}, Dates: b.Dates})
	expect.Equal(t, toAnswer(b.Lead), 0, "she only records the host’s answer")
}
