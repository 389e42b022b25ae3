package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestAHostIsNotErasedUntilFinanceHasTheirRent(t *testing.T) {
	b := newRentBag(t)
	refusal := func() string {
		evenAll(t, b.founder, b.lead)
		_, err := b.founder.Do(t.Context(), m.ErasePerson{Person: b.priya})
		expect.Equal(t, m.CodeOf(err), m.Refused)
		return m.Sentence(err)
	}
	b.do(b.lead, m.UndoArrival{Booking: b.booking})
	b.at(60, 9)
	expect.Contains(t, refusal(), "rent for December 2026", "nobody has recorded the arrival")
	b.do(b.lead, m.MarkArrived{Booking: b.booking, On: b.dates.From})
	b.do(b.lead, m.MarkLeft{Booking: b.booking, On: b.dates.To})
	expect.Contains(t, refusal(), "rent for December 2026")
	b.do(b.lead, b.month(b.lead, b.dates.From).List)
	expect.Contains(t, refusal(), "rent for January 2027")
	b.do(b.lead, b.month(b.lead, b.dates.To).List)
	evenAll(t, b.founder, b.lead)
	_, err := b.founder.Do(t.Context(), m.ErasePerson{Person: b.priya})
	expect.NoError(t, err)
}
