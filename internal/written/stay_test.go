package written

import (
	"testing"
	"time"
)

func FuzzNights(f *testing.F) {
	for _, s := range []string{"12 weeks", "3/12", "1 month, 2 weeks", "4 weeks (28 nights)", "half a year", "((()", "1.5 months", "until 14 April 2027"} {
		f.Add(s, uint8(0))
	}
	landing := time.Date(2027, 1, 14, 20, 35, 0, 0, time.UTC)
	f.Fuzz(func(t *testing.T, text string, unit uint8) {
		for _, from := range []time.Time{landing, {}} {
			if n, ok := Nights(text, Unit(unit%5), from); ok && (n < 0 || n > 3*maxNights) {
				t.Fatalf("%q is %d nights", text, n)
			}
		}
	})
}

func TestNights(t *testing.T) {
	landing := time.Date(2027, 1, 14, 20, 35, 0, 0, london(t))
	cases := []struct {
		text string
		unit Unit
		from time.Time
		want int // −1 where it must not be read
	}{
		{"12 weeks", Unsaid, landing, 84},
		{"3 months", Unsaid, landing, 90},
		{"3 months", Unsaid, time.Time{}, 91},
		{"1 month", Unsaid, time.Date(2027, 1, 31, 9, 0, 0, 0, time.UTC), 28},
		{"4 wks", Unsaid, landing, 28},
		{"12wks", Unsaid, landing, 84},
		{"6/52", Unsaid, landing, 42},
		{"3/12", Unsaid, landing, 90},
		{"10/7", Unsaid, landing, 10},
		{"28 nights", Unsaid, landing, 28},
		{"a fortnight", Unsaid, landing, 14},
		{"28", Unsaid, landing, 28},
		{"84.0", Unsaid, landing, 84},
		{"12", Week, landing, 84},
		{"12 nights", Week, landing, 12},
		{"2 weeks and 3 days", Unsaid, landing, 17},
		{"1 month, 2 weeks", Unsaid, landing, 45},
		{"4 weeks (28 nights)", Unsaid, landing, 28},
		{"4 weeks (30 nights)", Unsaid, landing, -1},
		{"three months", Unsaid, landing, 90},
		{"half a year", Unsaid, landing, 181},
		{"1.5 months", Unsaid, landing, 46},
		{"approx. 6 weeks", Unsaid, landing, 42},
		{"6-week stay", Unsaid, landing, 42},
		{"a year", Unsaid, landing, 365},
		{"6 Wochen", Unsaid, landing, 42},
		{"until 14 April 2027", Unsaid, landing, 90},
		{"14/04/2027", Unsaid, landing, 90},
		{"14/04/2027", Unsaid, time.Time{}, -1},
		{"13/01/2027", Unsaid, landing, -1},
		{"2-3 months", Unsaid, landing, -1},
		{"2 to 3 months", Unsaid, landing, -1},
		{"2 or 3 months", Unsaid, landing, -1},
		{"12 weeks TBC", Unsaid, landing, -1},
		{"permanent", Unsaid, landing, -1},
		{"weeks", Unsaid, landing, -1},
		{"", Unsaid, landing, -1},
		{"-5", Unsaid, landing, -1},
		{"99999 weeks", Unsaid, landing, -1},
		{"9999 months", Unsaid, landing, -1},
		{"2027", Unsaid, landing, 2027},
	}
	for _, c := range cases {
		got, ok := Nights(c.text, c.unit, c.from)
		if !ok {
			got = -1
		}
		if got != c.want {
			t.Errorf("%q, unit %d: %d, not %d", c.text, c.unit, got, c.want)
		}
	}
}
