package standing_test

import (
	"strings"
	"testing"

	"settle.example/settle/app/ui/standing"
	"settle.example/settle/internal/test/expect"
)

func TestNearDatesHaveAWeekdayInsteadOfAYear(t *testing.T) {
	for text, want := range map[string]string{
		"Due 6 January 2027.":                 "Due Wednesday 6 January.",
		"since 2 November 2026":               "since Monday 2 November",
		"on Wednesday 6 January 2027":         "on Wednesday 6 January",
		"6 December 2026 to 18 March 2027":    "Sunday 6 December to 18 March 2027",
		"lands on 6 December 2026, 23:59":     "lands on Sunday 6 December, 23:59",
		"“Free” from 6 December 2026 in “B”":  "“Free” from Sunday 6 December in “B”",
		"20 January 2027 and 21 January 2027": "Wednesday 20 January and 21 January 2027",
	} {
		expect.Equal(t, standing.WithNearDates(now, text), want)
	}
}

func TestOtherTextIsNotTakenForANearDate(t *testing.T) {
	for _, text := range []string{
		"on Monday 7 June 2027", "21 November 2025", "the rent for December 2026", "31 November 2026", "126 November 2026",
		"They wrote: “I land on 6 December 2026”.",
	} {
		expect.Equal(t, standing.WithNearDates(now, text), text)
	}
}

func FuzzWithNearDates(f *testing.F) {
	f.Add("Monday 6 December 2026 to 31 June 2027")
	f.Add("“6 December 2026")
	f.Fuzz(func(t *testing.T, text string) {
		standing.WithNearDates(now, text)
		typed := "“" + strings.ReplaceAll(text, "”", " ") + "”"
		expect.Equal(t, standing.WithNearDates(now, typed), typed)
	})
}
