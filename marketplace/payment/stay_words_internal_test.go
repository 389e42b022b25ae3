package payment

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestOnlyAStayOfSeveralPeriodsIsSplit(t *testing.T) {
	from := core.NewDate(2027, 1, 20)
	for _, c := range []struct {
		when   core.Frequency
		nights core.Date
		want   string
	}{
		{core.WeeklyInAdvance, 7, "one payment"},
		{core.WeeklyInAdvance, 8, "split"},
		{core.MonthlyInAdvance, 28, "one payment"},
		{core.MonthlyInAdvance, 40, "split"},
		{core.MonthlyInArrears, 12, "one payment"},
		{core.MonthlyInArrears, 13, "split"},
	} {
		expect.Contains(t, timing(c.when, core.Range{From: from, To: from + c.nights}), c.want)
	}
}
