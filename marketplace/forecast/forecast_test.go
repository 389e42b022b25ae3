package forecast_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/forecast"
)

func TestHardestNight(t *testing.T) {
	day := func(n int) m.Date { return m.NewDate(2027, 1, n) }
	run := func(from, to, count int) forecast.Run {
		return forecast.Run{Nights: m.Range{From: day(from), To: day(to)}, Count: count}
	}
	beds := forecast.Beds{
		Rooms: 5, Taken: []forecast.Run{run(10, 12, 4), run(25, 26, 1)}, Booked: []forecast.Run{run(10, 12, 3)},
		Needed: []forecast.Run{run(1, 20, 2), run(4, 6, 2)},
	}
	for name, c := range map[string]struct {
		period forecast.Run
		want   forecast.Night
	}{
		"a shortage beats a greater need": {run(1, 31, 0), forecast.Night{Date: day(10), Booked: 3, Needed: 2, Free: 1}},
		"the greatest need":               {run(2, 10, 0), forecast.Night{Date: day(4), Needed: 4, Free: 5}},
		"the leaving day is no night":     {run(20, 31, 0), forecast.Night{Date: day(25), Free: 4}},
	} {
		t.Run(name, func(t *testing.T) { expect.Equal(t, beds.Hardest(c.period.Nights), c.want) })
	}
}
