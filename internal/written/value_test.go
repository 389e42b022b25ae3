package written

import (
	"strings"
	"testing"
	"time"
)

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

func TestPerson(t *testing.T) {
	cases := map[string][2]string{
		"Adaeze Okafor":         {"Adaeze", "Okafor"},
		"Okafor, Adaeze":        {"Adaeze", "Okafor"},
		"OKAFOR, Adaeze":        {"Adaeze", "OKAFOR"},
		"OKAFOR Adaeze":         {"Adaeze", "OKAFOR"},
		"DELA CRUZ Jomar":       {"Jomar", "DELA CRUZ"},
		"Jomar DELA CRUZ":       {"Jomar", "DELA CRUZ"},
		"McDONALD Ewan":         {"Ewan", "McDONALD"},
		"ADAEZE OKAFOR":         {"ADAEZE", "OKAFOR"},
		"AJ Smith":              {"AJ", "Smith"},
		"LI Wei":                {"LI", "Wei"},
		"Anju Mary Kurian":      {"Anju Mary", "Kurian"},
		"KURIAN, Anju Mary":     {"Anju Mary", "KURIAN"},
		"  Ewa   Nowak ":        {"Ewa", "Nowak"},
		"Dr Ewa Nowak":          {"Ewa", "Nowak"},
		"Nowak, Dr. Ewa":        {"Ewa", "Nowak"},
		"Ewa Nowak (Ms)":        {"Ewa", "Nowak"},
		"Ewa Nowak, RN, BSc":    {"Ewa", "Nowak"},
		"Nowak, Ewa, RN":        {"Ewa", "Nowak"},
		"Suharti":               {"Suharti", ""},
		"Suharti LNU":           {"Suharti", ""},
		"FNU Ramesh":            {"Ramesh", ""},
		"Thiri .":               {"Thiri", ""},
		"LNU, Suharti":          {"Suharti", ""},
		"Suharti, -":            {"Suharti", ""},
		"Null, Ana":             {"Ana", "Null"},
		"Siobhán O’Brien-Núñez": {"Siobhán", "O’Brien-Núñez"},
		"LNU":                   {"", ""},
		"":                      {"", ""},
		"...":                   {"", ""},
	}
	for text, want := range cases {
		given, family := Person(text)
		if given != want[0] || family != want[1] {
			t.Errorf("%q: given %q, family %q, not %q and %q", text, given, family, want[0], want[1])
		}
	}
}

func TestSmallThings(t *testing.T) {
	for text, want := range map[string]bool{"LNU": true, "fnu": true, ".": true, "-": true, "": true, "N/A": true, "Unknown": true, "Null": false, "Na": false, "Nil": false, "Ada": false} {
		if NoName(text) != want {
			t.Errorf("NoName(%q) is %t", text, !want)
		}
	}
}

func TestClosest(t *testing.T) {
	names := []string{"Royal Surrey NHS Foundation Trust", "Frimley Health NHS Foundation Trust", "Kingston Hospital NHS Foundation Trust", "Malayalam", "Yoruba"}
	for text, want := range map[string]string{
		"Royal Surey": names[0], "Frimly Helth": names[1], "malayalm": "Malayalam", "Yorùbá nke": "Yoruba", "Kingstone": names[2], "xyz": "", "": "", strings.Repeat("Royal ", 99): "",
	} {
		if got := strings.Join(Closest(text, names, 1), ""); got != want {
			t.Errorf("Closest(%q) is %q, not %q", text, got, want)
		}
	}
}
