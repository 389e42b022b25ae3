package marketplace_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestAStaysThreeFirstDays(t *testing.T) {
	from := m.DateOf(time.Date(2027, 3, 10, 12, 0, 0, 0, time.UTC))
	lands := func(days m.Date) m.Due { return m.Due{At: m.LandingOn(from + days)} }
	kept, working := lands(7), lands(7)
	kept.Kept, working.ForWork = true, true
	afterMidnight := m.Due{At: m.LandingAt((from + 8).Time().Add(time.Hour))}
	const notRecorded = -100
	for name, c := range map[string]struct {
		guests                  []m.Due
		recorded, rent, movesIn m.Date // days after the booked night
		label                   string
	}{
		"on time":                       {[]m.Due{lands(0)}, notRecorded, 0, 0, "Arrived"},
		"a day late":                    {[]m.Due{lands(1)}, 0, 0, 1, "Arrived"},
		"a week late":                   {[]m.Due{lands(7)}, notRecorded, 7, 7, "Arrived"},
		"late and after midnight":       {[]m.Due{afterMidnight}, 7, 7, 8, "Arrived"},
		"after the last night":          {[]m.Due{lands(40)}, notRecorded, 0, 40, "Arrived"},
		"kept":                          {[]m.Due{kept}, 0, 0, 7, "Arrived"},
		"kept, with a later record":     {[]m.Due{kept}, 3, 3, 3, "Arrived"},
		"late, but the record wins":     {[]m.Due{lands(7)}, 0, 0, 0, "Arrived"},
		"already in the UK":             {[]m.Due{working}, notRecorded, 0, 0, "Arrived"},
		"a sharer is on time":           {[]m.Due{lands(7), lands(0)}, notRecorded, 0, 0, "Arrived"},
		"the landing is not known":      {nil, 0, 0, 0, "Rent counted from"},
		"nor needed for a later record": {nil, 2, 2, 2, "Arrived"},
	} {
		b := m.Booking{State: m.StateConfirmed, Dates: m.Range{From: from, To: from + 28}}
		if c.recorded != notRecorded {
			b.State, b.ArrivedOn = m.StateArrived, from+c.recorded
		}
		days := b.WithDues(c.guests).Days()
		label, _ := days.Arrival("Arrived")
		expect.Equal(t, []any{days.Booked.From, days.Paid.From, days.MovesIn, label}, []any{from, from + c.rent, from + c.movesIn, c.label}, name)
	}
}

func TestASharerWhoLandsLaterHasHerOwnDay(t *testing.T) {
	from, ada, bina := m.DateOf(time.Date(2027, 3, 10, 12, 0, 0, 0, time.UTC)), m.ID{1}, m.ID{2}
	booked := m.Booking{State: m.StateArrived, Dates: m.Range{From: from, To: from + 28}, ArrivedOn: from}
	booked.Facts.People = []m.ID{ada, bina}
	b := booked.WithDues([]m.Due{{Guest: ada, At: m.LandingOn(from + 7)}, {Guest: bina, At: m.LandingOn(from)}})
	expect.Equal(t, b.DaysFor(ada).MovesIn, from+7)
	expect.Equal(t, b.DaysFor(ada).Paid.From, from)
	expect.Equal(t, b.FirstToCome([]string{"Ada", "Bina"}), []string{"Bina"})
	checks := b.AdultChecks(from + 1)
	expect.Equal(t, []m.Date{checks[0].DueBy, checks[1].DueBy}, []m.Date{from + 7, from})
}
