package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

func TestARequestOnlyCountsForWhoeverHasToAnswerIt(t *testing.T) {
	toAnswer := func(s *sqlite.Store) int { return sure(s.Agenda(t.Context(), today.Query{Urgent: true})).ToAnswer }
	p := newMailing(t)
	p.meet()
	expect.Equal(t, toAnswer(p.host), 0)
	p.do(p.lead, m.ProposeChange{Booking: p.booking, Dates: m.Range{From: p.dates.From, To: p.dates.To - 1}})
	p.request()
	p.meet()
	expect.Equal(t, []int{toAnswer(p.host), toAnswer(p.lead)}, []int{2, 0})

	b := newPostbag(t, "draft")
	b.do(b.lead, m.RequestBooking{Room: b.room, Arrivals: []m.ID{b.guest}, Dates: b.dates})
	expect.Equal(t, toAnswer(b.lead), 0, "she only records the host’s answer")
}
