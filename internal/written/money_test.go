package written

import "testing"

func FuzzRent(f *testing.F) {
	for _, s := range []string{"£425 pcm", "£ 100,00", "1.200,50", "1 200", "98.0769230769", "£1,200.50 p.w. (incl. bills)", "..,,", "1,", "£"} {
		f.Add(s, uint8(0))
	}
	f.Fuzz(func(t *testing.T, text string, unit uint8) {
		if pence, ok := Rent(text, Unit(unit%5)); ok && (pence < 0 || pence > 7*maxPence) {
			t.Fatalf("%q is %d pence", text, pence)
		}
		UnitIn(text)
	})
}

func TestRent(t *testing.T) {
	cases := []struct {
		text string
		unit Unit
		want int64 // −1 where it must not be read
	}{
		{"£425 pcm", Unsaid, 9808},
		{"£95pw", Unsaid, 9500},
		{"£15 per night", Unsaid, 10500},
		{"£ 100,00", Unsaid, 10000},
		{"£1,200.50", Month, 27704},
		{"450 a month incl. bills", Week, 10385},
		{"85", Unsaid, 8500},
		{"85", Month, 1962},
		{"85.5", Unsaid, 8550},
		{"£85.50 a week", Month, 8550},
		{"1,200.00 a week", Unsaid, 120000},
		{"1.200,50", Unsaid, 120050},
		{"1 200,50", Unsaid, 120050},
		{"£ 1 200", Unsaid, 120000},
		{"£110/week", Unsaid, 11000},
		{"£110 p/w", Unsaid, 11000},
		{"£110 p.w.", Unsaid, 11000},
		{"£425 p.c.m.", Unsaid, 9808},
		{"£425 per calendar month (all bills included)", Unsaid, 9808},
		{"GBP 110", Unsaid, 11000},
		{"110 pounds weekly", Unsaid, 11000},
		{"£5,720 per annum", Unsaid, 11000},
		{"98.0769230769", Unsaid, 9808},
		{"0", Unsaid, 0},
		{"", Unsaid, -1},
		{"£", Unsaid, -1},
		{"£400-£450 pcm", Unsaid, -1},
		{"£400 - 450", Unsaid, -1},
		{"£400 or 450", Unsaid, -1},
		{"£95 pw + bills", Unsaid, -1},
		{"£95 plus bills", Unsaid, -1},
		{"£95 pw per month", Unsaid, -1},
		{"$95", Unsaid, -1},
		{"95 €", Unsaid, -1},
		{"-95", Unsaid, -1},
		{"1.200", Unsaid, -1},
		{"1,20,000", Unsaid, -1},
		{"TBC", Unsaid, -1},
		{"GU2 7XX", Unsaid, -1},
		{"999999999999999999999", Unsaid, -1},
		{"9.198E+11", Unsaid, -1},
	}
	for _, c := range cases {
		got, ok := Rent(c.text, c.unit)
		if !ok {
			got = -1
		}
		if got != c.want {
			t.Errorf("%q, unit %d: %d, not %d", c.text, c.unit, got, c.want)
		}
	}
}

func TestUnitIn(t *testing.T) {
	cases := map[string]Unit{
		"Rent (£ pcm)": Month, "Rent (£ a week)": Week, "rent_week": Week, "Price per night": Night, "Stay (weeks)": Week, "Length of stay": Unsaid, "Months needed": Month,
		"Rent": Unsaid, "Nights": Night, "Weekly or monthly": Unsaid, "Rent p.a.": Year,
	}
	for heading, want := range cases {
		if got := UnitIn(heading); got != want {
			t.Errorf("%q: %d, not %d", heading, got, want)
		}
	}
}
