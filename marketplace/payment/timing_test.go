package payment

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestOnlyAStayOfSeveralPeriodsIsSplit(t *testing.T) {
	from := m.NewDate(2027, 1, 20)
	for _, c := range []struct {
		when   m.Frequency
		nights m.Date
		want   string
	}{
		{m.WeeklyInAdvance, 7, "one payment"},
		{m.WeeklyInAdvance, 8, "split"},
		{m.MonthlyInAdvance, 28, "one payment"},
		{m.MonthlyInAdvance, 40, "split"},
		{m.MonthlyInArrears, 12, "one payment"},
		{m.MonthlyInArrears, 13, "split"},
	} {
		expect.Contains(t, timing(c.when, m.Range{From: from, To: from + c.nights}), c.want)
	}
}
