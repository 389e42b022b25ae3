package computer_test

import (
	"testing"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/computer"
)

func TestCertainDay(t *testing.T) {
	type days = []computer.ClockDay
	for name, c := range map[string]struct {
		shown    days
		disputed bool
		want     computer.ClockDay
	}{
		"a week off":                     {shown: days{100, 107}, want: 107},
		"a year off":                     {shown: days{100, 465, 471}, want: 100},
		"a week after a year off":        {shown: days{100, 465, 472}, want: 472},
		"in use again after a year off":  {shown: days{100, 465, 470, 475}, want: 475},
		"opened once a month":            {shown: days{100, 130, 160, 190}, want: 160},
		"a wrong year, corrected":        {shown: days{100, 1560, 101}, want: 101},
		"the same wrong year twice":      {shown: days{100, 1560, 105, 1570}, want: 105},
		"a wrong year after a holiday":   {shown: days{100, 114, 1560, 1561}, want: 114},
		"a wrong year that others deny":  {shown: days{100, 1560, 1567, 1600}, disputed: true, want: 100},
		"a slow clock":                   {shown: days{1560, 100}, want: 100},
		"a slow clock that is corrected": {shown: days{1560, 100, 1561}, want: 1561},
	} {
		var d computer.ClockDates
		for _, today := range c.shown {
			d = d.On(today, c.disputed)
		}
		expect.Equal(t, d.Certain(), c.want, name)
	}
}

func TestAWrongDateThatIsSoonCorrectedIsNeverBelieved(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		draw := func(from, to int) computer.ClockDay {
			return computer.ClockDay(rapid.IntRange(from, to).Draw(t, "days"))
		}
		today := computer.ClockDay(20000)
		d := computer.ClockDates{}.On(today, false)
		for range 20 {
			today += draw(0, 400)
			fast := draw(3*computer.ClockGraceDays, 4000)
			for range draw(1, computer.ClockGraceDays) {
				today++
				if d = d.On(today+fast, false); d.Certain() > today {
					t.Fatalf("on day %d: %+v", today, d)
				}
			}
			d = d.On(today, false)
		}
	})
}
