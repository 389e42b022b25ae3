package written_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/written"
)

func TestReadDayField(t *testing.T) {
	today := time.Date(2026, 12, 31, 0, 0, 0, 0, time.UTC)
	anyDay, past, future := written.DayField{}, written.DayField{Max: today}, written.DayField{Min: today}
	since := func(years, months int) written.DayField {
		return written.DayField{Min: today.AddDate(years, months, 0), Soonest: true}
	}
	for _, c := range []struct {
		field      written.DayField
		text, want string
	}{
		{anyDay, "30 Dec", "2026-12-30"},
		{anyDay, "Wed 30 Dec", "2026-12-30"},
		{anyDay, "31 Dec", "2026-12-31"},
		{anyDay, "1 Nov", "2026-11-01"},
		{anyDay, "14/1", "2027-01-14"},
		{anyDay, "29 Feb", "2028-02-29"},
		{anyDay, "30 Dec 2027", "2027-12-30"},
		{past, "1 Mar", "2026-03-01"},
		{past, "1 Jan", "2027-01-01"}, // for the field to refuse
		{past, "tomorrow", "2027-01-01"},
		{future, "1 Nov", "2027-11-01"},
		{future, "yesterday", "2026-12-30"},
		{since(0, -10), "20 Mar", "2026-03-20"},
		{since(1, 0), "20 Mar", "2028-03-20"},
		{since(-1, -2), "today", "2026-12-31"},
	} {
		got, err := c.field.Read(c.text, written.DayFirst, today)
		expect.NoError(t, err, c.text)
		expect.Equal(t, got.Format(time.DateOnly), c.want, c.text)
	}
}
