package sqlite_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// landOn moves the guest's landing to an hour in London, some days after the booked night.
func landOn(p *storetest.Mailing, days core.Date, hour time.Duration) {
	lands := core.LandingOn(p.Dates.From + days).Time().Add((hour - 12) * time.Hour)
	p.Edit(func(a *arrivals.ArrivalSeen) { a.Facts.At, a.Facts.Airport = core.LandingAt(lands), "LHR" })
}

func bookOnlyNora(p *storetest.Mailing) {
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking})
	sendDueEmails(p)
	bookNora(p)
}

func keepDates(p *storetest.Mailing) {
	p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapAstray})
}

func nightsIn(p *storetest.Mailing, days core.Range) (whole nights.Row) {
	for _, row := range storetest.Must(p.Lead.Nights(ctx, nights.Filter{From: days.From, To: days.To})) {
		whole = row
	}
	return whole
}

func TestNightsCountFromMovingInAndRentFromTheRecord(t *testing.T) {
	for name, c := range map[string]struct {
		lands        core.Date
		hour         time.Duration
		kept         bool
		recorded     core.Date
		nights, paid int
	}{
		"on time":                 {0, 10, false, 0, 28, 28},
		"after midnight":          {1, 2, false, 0, 28, 28},
		"a day late":              {1, 10, false, 0, 27, 28},
		"kept":                    {10, 10, true, 0, 18, 28},
		"kept and after midnight": {10, 2, true, 0, 19, 28},
		"late, and not kept":      {10, 10, false, 10, 18, 18},
		"the record corrects it":  {10, 10, false, 0, 28, 28},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := storetest.NewMailing(t)
			bookOnlyNora(p)
			landOn(p, c.lands, c.hour)
			if c.kept {
				keepDates(p)
			}
			goToMidday(p, p.Dates.To-1)
			if c.kept || c.lands < 10 {
				p.Equal(storetest.Must(p.Lead.Caveats(ctx, nights.Filter{})).Unrecorded.Nights, c.nights-1)
			}
			p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From + c.recorded})
			goToMidday(p, p.Dates.To)

			page, rent := storetest.Must(p.Lead.BookingDetail(ctx, p.Booking)), core.Rent(98_00, c.paid)
			want := []any{c.nights, rent, core.Rent(page.AvgWeek, c.nights) - rent}
			whole, stay := nightsIn(p, core.Range{}), storetest.Must(p.Lead.Stays(ctx, nights.Filter{}))[0]
			expect.Equal(t, []any{whole.Nights, whole.Rent, whole.Saving}, want)
			expect.Equal(t, []any{stay.Occupied().Nights(), stay.Rent(), stay.Saving()}, want)
			nights, pageRent := nights.SleptBy(&page.Fold, p.Dates.To)
			expect.Equal(t, []any{nights, pageRent}, want[:2])
			for cut := p.Dates.From; cut < p.Dates.To; cut++ {
				a, b := nightsIn(p, core.Range{To: cut}), nightsIn(p, core.Range{From: cut})
				expect.Equal(t, []any{a.Nights + b.Nights, a.Rent + b.Rent, a.Saving + b.Saving}, want, cut)
			}
		})
	}
}

func TestEmptyNightsHaveRentButNoGuest(t *testing.T) {
	p := storetest.NewMailing(t)
	bookOnlyNora(p)
	delayAWeek(p)
	keepDates(p)
	goToMidday(p, p.Dates.From+9)
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
	week := core.Range{From: p.Dates.From, To: p.Dates.From + 7}
	empty := nightsIn(p, week)
	expect.Equal(t, []any{empty.Nights, empty.People, empty.Rent, empty.Saving}, []any{0, 0, core.Pence(98_00), core.Pence(-98_00)})
	_, total, _ := report.Ledger{Rows: []nights.Row{empty}, Whole: empty, From: week.From, To: week.To}.Published()
	p.Equal(total.Rent, report.Suppressed())
	p.Equal(storetest.Must(safety.Read(ctx, p.Founder, safety.FiguresOf, safety.Period{Days: week})).Stayed, 0)

	landOn(p, 1, 10)
	p.Equal(nightsIn(p, week).Nights, 6)
	p.Do(p.Lead, bookings.CorrectBooking{Booking: p.Booking, NotArrived: true})
	p.Equal(nightsIn(p, week).Rent, core.Pence(0))
}

func TestASharedRoomCountsFromItsFirstGuest(t *testing.T) {
	p := storetest.NewMailing(t)
	moveTwoIn(p)
	delayAWeek(p)
	goToMidday(p, p.Dates.From+9)
	first, second := nightsIn(p, core.Range{From: p.Dates.From, To: p.Dates.From + 7}), nightsIn(p, core.Range{From: p.Dates.From + 7})
	expect.Equal(t, []int{first.Nights, first.People, second.Nights, second.People}, []int{7, 1, 2, 2})
}
