package written

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"
	_ "time/tzdata" // for machines that bring no zone data
)

func london(t testing.TB) *time.Location {
	t.Helper()
	loc, err := time.LoadLocation("Europe/London")
	if err != nil {
		t.Fatal(err)
	}
	return loc
}

func TestMoment(t *testing.T) {
	today := time.Date(2026, 12, 20, 15, 0, 0, 0, london(t))
	cases := []struct {
		text  string
		order DayOrder
		want  string // empty where it must not be read
	}{
		// As a lead types them, and as agencies do.
		{"Thurs 14th January 2027, 8.35pm", Open, "2027-01-14 20:35"},
		{"14.01.27 20:35", Open, "2027-01-14 20:35"},
		{"14 Jan 2027 at 20:35", Open, "2027-01-14 20:35"},
		{"14/1/27 2035hrs", Open, "2027-01-14 20:35"},
		{"Sept 3 2027 6:05 am", Open, "2027-09-03 06:05"},
		{"14-Jan-2027 20:35", Open, "2027-01-14 20:35"},
		{"2027/01/14 20:35", Open, "2027-01-14 20:35"},
		{"20270114", Open, "2027-01-14"},
		{"20270114T203500Z", Open, "2027-01-14 20:35"},
		{"14012027", Open, "2027-01-14"},
		{"2027-01-14", Open, "2027-01-14"},
		{"2027-01-14T20:35", Open, "2027-01-14 20:35"},
		{"2027-07-14T20:35:00Z", Open, "2027-07-14 21:35"},
		{"2027-07-14T20:35:00+05:30", Open, "2027-07-14 16:05"},
		{"2027-07-14 20:35:00 +0000", Open, "2027-07-14 21:35"},
		{"2027-01-14 00:00:00", Open, "2027-01-14"},
		{"2027-01-14 00:00", Open, "2027-01-14 00:00"},
		{"14/01/2027", Open, "2027-01-14"},
		{"14/01/2027 - 20:35", Open, "2027-01-14 20:35"},
		{"14 / 01 / 2027", Open, "2027-01-14"},
		{"14/01/2027, 20.35", Open, "2027-01-14 20:35"},
		{"14/01/2027 (Thursday) 20:35", Open, "2027-01-14 20:35"},
		{"14/01/2027 08:35 PM", Open, "2027-01-14 20:35"},
		{"14/01/2027 8:35:00 PM", Open, "2027-01-14 20:35"},
		{"14/01/2027 605", Open, "2027-01-14 06:05"},
		{"14/01/2027 20:35 (local time)", Open, "2027-01-14 20:35"},
		{"14 Jan '27", Open, "2027-01-14"},
		{"14Jan2027", Open, "2027-01-14"},
		{"14JAN27", Open, "2027-01-14"},
		{"14JAN 2035", Open, "2035-01-14"},
		{"14JAN 2035hrs", Open, "2027-01-14 20:35"},
		{"January 14th, 2027", Open, "2027-01-14"},
		{"Jan 14, 2027 8:35 p.m.", Open, "2027-01-14 20:35"},
		{"14th of January 2027", Open, "2027-01-14"},
		{"Thursday, 14 January 2027", Open, "2027-01-14"},
		{"Thu 14 Jan", Open, "2027-01-14"},
		{"14 Jan", Open, "2027-01-14"},
		{"19 Dec", Open, "2027-12-19"},
		{"20 Dec", Open, "2026-12-20"},
		{"14/1", Open, "2027-01-14"},
		{"14.1. 20:35", Open, "2027-01-14 20:35"},
		{"29 Feb", Open, "2028-02-29"},
		{"20:35 14/01/2027", Open, "2027-01-14 20:35"},
		{"6.05am on 3 Sept 2027", Open, "2027-09-03 06:05"},
		{"14. Januar 2027, 20:35 Uhr", Open, "2027-01-14 20:35"},
		{"3. März 2027", Open, "2027-03-03"},
		{"Do 14.01.2027 um 20.35 Uhr", Open, "2027-01-14 20:35"},
		{"1 Dez 2027", Open, "2027-12-01"},
		{"14 January 2027 noon", Open, "2027-01-14 12:00"},
		{"14 January 2027, 12 midnight", Open, "2027-01-14 00:00"},
		{"14 January 2027 12:15 am", Open, "2027-01-14 00:15"},
		{"Landing 14 January 2027 at 20:35", Open, "2027-01-14 20:35"},
		{"tomorrow", Open, "2026-12-21"},
		{"Tomorrow 6.05", Open, "2026-12-21 06:05"},
		{"today", Open, "2026-12-20"},
		{"7 12 2026", Open, "2026-12-07"},
		{"14\u00a0January\u00a02027", Open, "2027-01-14"},
		{"14–01–2027", Open, "2027-01-14"},
		// Day and month.
		{"03/04/2027", Open, "2027-04-03"},
		{"03/04/2027", DayFirst, "2027-04-03"},
		{"03/04/2027", MonthFirst, "2027-03-04"},
		{"03/04/2027", Mixed, "!" + ErrTwoWays.Error()},
		{"04/04/2027", Mixed, "2027-04-04"},
		{"01/14/2027", Mixed, "2027-01-14"},
		{"01/14/2027", Open, "2027-01-14"},
		{"01/14/2027", DayFirst, ""},
		{"14/01/2027", MonthFirst, ""},
		{"2027-04-03", MonthFirst, "2027-04-03"},
		// What must not be read, or only half.
		{"", Open, "!" + ErrEmpty.Error()},
		{"31 February 2027", Open, "!" + ErrNoSuchDay.Error()},
		{"29 Feb 2027", Open, "!" + ErrNoSuchDay.Error()},
		{"Friday 14 January 2027", Open, "!" + ErrWeekday.Error()},
		{"14 July 2027 20:35 GMT", Open, "!" + ErrTwoWays.Error()},
		{"14 January 2027 20:35 GMT", Open, "2027-01-14 20:35"},
		{"TBC", Open, ""},
		{"14 January 2027 TBC", Open, ""},
		{"14 or 15 January 2027", Open, ""},
		{"14-16 January 2027", Open, ""},
		{"Jan 14-16", Open, ""},
		{"14 Jan - 16", Open, ""},
		{"14/01/2027 or 15/01/2027", Open, ""},
		{"14/01/2027 20:35-21:00", Open, ""},
		{"14/01/2027 20:35 +1", Open, ""},
		{"14/01/2027 25:00", Open, ""},
		{"14/01/2027 20:75", Open, ""},
		{"January 2027", Open, ""},
		{"January", Open, ""},
		{"2027", Open, ""},
		{"14", Open, ""},
		{"45/01/2027", Open, ""},
		{"2-3 months", Open, ""},
		{"BA198", Open, ""},
		{"+44 7700 900123", Open, ""},
		{"£14.10", Open, ""},
		{"0/1/2027", Open, ""},
		{"-14/1/2027", Open, ""},
		{"14/1/20270", Open, ""},
	}
	for _, c := range cases {
		at, timed, err := Moment(c.text, c.order, today)
		got := at.Format("2006-01-02 15:04")
		if !timed {
			got = at.Format(time.DateOnly)
		}
		switch {
		case errors.Is(err, ErrUnread):
			got = ""
		case err != nil:
			got = "!" + err.Error()
		}
		if got != c.want {
			t.Errorf("%q, order %d: %q, not %q", c.text, c.order, got, c.want)
		}
	}
}

func TestOrder(t *testing.T) {
	cases := []struct {
		name  string
		cells []string
		want  DayOrder
	}{
		{"nothing tells", []string{"03/04/2027", "", "TBC", "2027-01-14", "14 January 2027", "5/5/2027 20:35"}, Open},
		{"no month 14", []string{"03/04/2027 06:05", "14/01/2027 20:35"}, DayFirst},
		{"no month 31", []string{"01/14/2027 20:35", "02/03/2027 06:05", "12/31/2026 08:35"}, MonthFirst},
		{"a time proves nothing", []string{"01/02/2027 8:35 PM"}, Open},
		{"both", []string{"14/01/2027", "01/14/2027"}, Mixed},
		{"the heading", []string{"Landing (mm/dd/yyyy)", "01/02/2027"}, MonthFirst},
		{"the heading, day first", []string{"DD/MM/YY", "01/02/2027"}, DayFirst},
		{"a day of the week", []string{"Wed 03/02/2027"}, DayFirst},
		{"a day of the week, month first", []string{"Tue 03/02/2027"}, MonthFirst},
		{"without a year", []string{"14/1"}, DayFirst},
	}
	for _, c := range cases {
		if got := Order(slices.Values(c.cells)); got != c.want {
			t.Errorf("%s: %d, not %d", c.name, got, c.want)
		}
	}
}

func TestClock(t *testing.T) {
	cases := map[string]string{
		"20:35": "20:35", "20.35": "20:35", "2035hrs": "20:35", "2035": "20:35", "8.35pm": "20:35", "8:35 p.m.": "20:35", "8.35 P.M": "20:35", "605": "06:05",
		"0605": "06:05", "6:05:00": "06:05", "6:05:00 AM": "06:05", "noon": "12:00", "12 noon": "12:00", "midnight": "00:00", "12am": "00:00", "12 pm": "12:00",
		"8 o’clock": "08:00", "8 o'clock in the evening": "20:00", "20h35": "20:35", "20 Uhr": "20:00", "8": "08:00", "at 20:35": "20:35", "20:35 (local time)": "20:35",
		"8pm": "20:00", "20:35 pm": "20:35", "0000": "00:00",
		"": "", "24:30": "", "20:75": "", "20:35-21:00": "", "20:35 IST": "", "13 am": "", "TBC": "", "2.5": "", "20 35": "", "123456789": "", "late": "", "-20:35": "20:35", "pm": "", ":35": "",
	}
	for text, want := range cases {
		h, m, ok := Clock(text)
		got := ""
		if ok {
			got = time.Date(2000, 1, 1, h, m, 0, 0, time.UTC).Format("15:04")
		}
		if got != want {
			t.Errorf("%q: %q, not %q", text, got, want)
		}
	}
}

// A cell may hold very long text. Parsing must take microseconds, whatever it repeats.
func TestLongCells(t *testing.T) {
	today := time.Date(2026, 12, 20, 15, 0, 0, 0, time.UTC)
	for _, piece := range []string{"1", "1 ", "1/", "a ", "a.", "£", "(", "É", "14 Jan 2027 ", "week ", "?", "\xff"} {
		cell := strings.Repeat(piece, 4000/len(piece))
		if _, _, err := Moment(cell, Open, today); err == nil {
			t.Errorf("%.10q… was read as a date", cell)
		}
		if _, ok := Nights(cell, Week, today); ok {
			t.Errorf("%.10q… was read as a stay", cell)
		}
		if _, ok := Rent(cell, Week); ok {
			t.Errorf("%.10q… was read as a rent", cell)
		}
		if _, _, ok := Clock(cell); ok {
			t.Errorf("%.10q… was read as a time", cell)
		}
	}
}

func BenchmarkMoment(b *testing.B) {
	today := time.Date(2026, 12, 20, 15, 0, 0, 0, time.UTC)
	for _, text := range []string{"2027-01-14T20:35", "Thurs 14th January 2027, 8.35pm", strings.Repeat("1/", maxTokens/2), strings.Repeat("14 Jan 2027 ", 333)} {
		b.Run(text[:min(16, len(text))], func(b *testing.B) {
			for b.Loop() {
				_, _, _ = Moment(text, Open, today)
			}
		})
	}
}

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
