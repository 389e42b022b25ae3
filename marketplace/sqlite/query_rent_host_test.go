package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestAHostIsNotErasedUntilFinanceHasTheirRent(t *testing.T) {
	b := newRentBag(t)
	refusal := func() string {
		evenAll(t, b.founder, b.lead)
		_, err := b.founder.Do(t.Context(), amend.ErasePerson{Person: b.priya})
		expect.Equal(t, core.CodeOf(err), core.Refused)
		return core.Sentence(err)
	}
	b.do(b.lead, bookings.UndoArrival{Booking: b.booking})
	b.at(60, 9)
	expect.Contains(t, refusal(), "rent for December 2026", "nobody has recorded the arrival")
	b.do(b.lead, bookings.MarkArrived{Booking: b.booking, On: b.dates.From})
	b.do(b.lead, bookings.MarkLeft{Booking: b.booking, On: b.dates.To})
	expect.Contains(t, refusal(), "rent for December 2026")
	b.do(b.lead, b.month(b.lead, b.dates.From).List)
	expect.Contains(t, refusal(), "rent for January 2027")
	b.do(b.lead, b.month(b.lead, b.dates.To).List)
	evenAll(t, b.founder, b.lead)
	_, err := b.founder.Do(t.Context(), amend.ErasePerson{Person: b.priya})
	expect.NoError(t, err)
}
