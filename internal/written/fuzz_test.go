package written

import (
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"
)

// What is read from any text must be within bounds, and stay the same when it is written out and read again.

func FuzzMoment(f *testing.F) {
	for _, s := range []string{"Thurs 14th January 2027, 8.35pm", "14/1/27 2035hrs", "20270114T203500Z", "2027-07-14T20:35:00+05:30", "tomorrow 6.05", "Jan 14-16", "1/2/3/4", "a.m.", "\xff1/1"} {
		f.Add(s, uint8(0))
		f.Add(s, uint8(3))
	}
	today := time.Date(2026, 12, 20, 15, 0, 0, 0, time.UTC)
	f.Fuzz(func(t *testing.T, text string, order uint8) {
		o := DayOrder(order % 4)
		at, timed, err := Moment(text, o, today)
		if err != nil {
			return
		}
		if at.Year() < minYear-1 || at.Year() > maxYear+1 {
			t.Fatalf("%q is %s", text, at)
		}
		form := time.DateOnly
		if timed {
			form = "2006-01-02 15:04"
		}
		again, _, err := Moment(at.Format(form), o, today)
		if err != nil || !again.Equal(at.Truncate(time.Minute)) {
			t.Fatalf("%q is %s, and that is %s, %v", text, at, again, err)
		}
		Order(slices.Values([]string{text}))
	})
}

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

func FuzzPerson(f *testing.F) {
	for _, s := range []string{"OKAFOR, Adaeze", "Dr Ewa Nowak, RN", "LNU, Suharti", ",,,", "McDONALD Ewan", "Ad?b?y?", "9.198E+11", "gu27xx", "\xff"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		given, family := Person(text)
		if given == "" && family != "" {
			t.Fatalf("%q: the one name %q is the family name", text, family)
		}
		if folded := Fold(text); utf8.ValidString(text) && (Fold(folded) != folded || strings.Contains(folded, "  ") || folded != "" && !Holds(folded, text)) {
			t.Fatalf("%q folds to %q and then to %q", text, folded, Fold(folded))
		}
		Postcode(text)
		if got := Telephone(text); Telephone(got) != got {
			t.Errorf("the telephone %q changes when it is read again", got)
		}
		if got := SameTelephone(text); got != "" && len(got) != 9 {
			t.Errorf("%q is compared by %q", text, got)
		}
		YesNo(text)
		SpoiltNumber(text)
		SpoiltLetters(text)
		Clock(text)
	})
}
