package bookings_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestAStaysThreeFirstDays(t *testing.T) {
	from := core.DateOf(time.Date(2027, 3, 10, 12, 0, 0, 0, time.UTC))
	lands := func(days core.Date) core.Due { return core.Due{At: core.LandingOn(from + days)} }
	kept, working := lands(7), lands(7)
	kept.Kept, working.ForWork = true, true
	afterMidnight := core.Due{At: core.LandingAt((from + 8).Time().Add(time.Hour))}
	const notRecorded = -100
	for name, c := range map[string]struct {
		guests                  []core.Due
		recorded, rent, movesIn core.Date // days after the booked night
		label                   string
	}{
		"on time":                       {[]core.Due{lands(0)}, notRecorded, 0, 0, "Arrived"},
		"a day late":                    {[]core.Due{lands(1)}, 0, 0, 1, "Arrived"},
		"a week late":                   {[]core.Due{lands(7)}, notRecorded, 7, 7, "Arrived"},
		"late and after midnight":       {[]core.Due{afterMidnight}, 7, 7, 8, "Arrived"},
		"after the last night":          {[]core.Due{lands(40)}, notRecorded, 0, 40, "Arrived"},
		"kept":                          {[]core.Due{kept}, 0, 0, 7, "Arrived"},
		"kept, with a later record":     {[]core.Due{kept}, 3, 3, 3, "Arrived"},
		"late, but the record wins":     {[]core.Due{lands(7)}, 0, 0, 0, "Arrived"},
		"already in the UK":             {[]core.Due{working}, notRecorded, 0, 0, "Arrived"},
		"a sharer is on time":           {[]core.Due{lands(7), lands(0)}, notRecorded, 0, 0, "Arrived"},
		"the landing is not known":      {nil, 0, 0, 0, "Rent counted from"},
		"nor needed for a later record": {nil, 2, 2, 2, "Arrived"},
	} {
		b := core.Booking{State: core.StateConfirmed, Dates: core.Range{From: from, To: from + 28}}
		if c.recorded != notRecorded {
			b.State, b.ArrivedOn = core.StateArrived, from+c.recorded
		}
		days := bookings.StayDaysOf(b.WithDues(c.guests))
		label, _ := days.Arrival("Arrived")
		expect.Equal(t, []any{days.Booked.From, days.Paid.From, days.MovesIn, label}, []any{from, from + c.rent, from + c.movesIn, c.label}, name)
	}
}

func TestASharerWhoLandsLaterHasHerOwnDay(t *testing.T) {
	from, ada, bina := core.DateOf(time.Date(2027, 3, 10, 12, 0, 0, 0, time.UTC)), core.ID{1}, core.ID{2}
	booked := core.Booking{State: core.StateArrived, Dates: core.Range{From: from, To: from + 28}, ArrivedOn: from}
	booked.Facts.People = []core.ID{ada, bina}
	b := booked.WithDues([]core.Due{{Guest: ada, At: core.LandingOn(from + 7)}, {Guest: bina, At: core.LandingOn(from)}})
	expect.Equal(t, bookings.StayDaysFor(b, ada).MovesIn, from+7)
	expect.Equal(t, bookings.StayDaysFor(b, ada).Paid.From, from)
	expect.Equal(t, bookings.FirstToCome(b, []string{"Ada", "Bina"}), []string{"Bina"})
	checks := bookings.AdultChecks(b, from+1)
	expect.Equal(t, []core.Date{checks[0].DueBy, checks[1].DueBy}, []core.Date{from + 7, from})
}
