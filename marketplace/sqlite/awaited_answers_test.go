package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

func TestARequestOnlyCountsForWhoeverHasToAnswerIt(t *testing.T) {
	toAnswer := func(s *sqlite.Store) int { return sure(s.Agenda(t.Context(), today.Query{Urgent: true})).ToAnswer }
	p := newMailing(t)
	p.meet()
	expect.Equal(t, toAnswer(p.host), 0)
	p.do(p.lead, bookings.ProposeChange{Booking: p.booking, Dates: core.Range{From: p.dates.From, To: p.dates.To - 1}})
	p.request()
	p.meet()
	expect.Equal(t, []int{toAnswer(p.host), toAnswer(p.lead)}, []int{2, 0})

	b := newPostbag(t, "draft")
	b.do(b.lead, bookings.RequestBooking{Room: b.room, Arrivals: []core.ID{b.guest}, Dates: b.dates})
	expect.Equal(t, toAnswer(b.lead), 0, "she only records the host’s answer")
}
