package measure_test

import (
	"math"
	"testing"
	"time"

	"settle.example/settle/internal/measure"
	"settle.example/settle/internal/test/expect"
)

func TestAMonthLaterStaysInThatMonth(t *testing.T) {
	for _, c := range []struct {
		from   string
		months int
		want   string
	}{
		{"2027-01-14", 1, "2027-02-14"},
		{"2027-01-31", 1, "2027-02-28"},
		{"2027-08-31", 6, "2028-02-29"},
		{"2027-03-31", -4, "2026-11-30"},
	} {
		from, err := time.Parse(time.DateOnly, c.from)
		expect.NoError(t, err)
		expect.Equal(t, measure.AddMonths(from, c.months).Format(time.DateOnly), c.want)
	}
}

func TestADegreeEastIsShorterInEngland(t *testing.T) {
	expect.Equal(t, math.Round(measure.Kilometres(51, 0, 52, 0)), 111.0)
	expect.Equal(t, math.Round(measure.Kilometres(51, 0, 51, -1)), 70.0)
	expect.Equal(t, measure.Kilometres(51, 0, 51, 0), 0.0)
}

func TestPeopleReadMiles(t *testing.T) {
	for km, want := range map[float64]string{0: "1 mile", 2.4: "1 mile", 2.5: "2 miles", 40: "25 miles"} {
		expect.Equal(t, measure.Miles(km), want)
	}
}
