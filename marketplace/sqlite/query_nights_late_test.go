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
)

// landOn moves the guest's landing to an hour in London, some days after the booked night.
func (p *mailing) landOn(days core.Date, hour time.Duration) {
	lands := core.LandingOn(p.dates.From + days).Time().Add((hour - 12) * time.Hour)
	p.edit(func(a *arrivals.ArrivalSeen) { a.Facts.At, a.Facts.Airport = core.LandingAt(lands), "LHR" })
}

func (p *mailing) bookOnlyNora() {
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking})
	p.emails()
	p.bookNora()
}

func (p *mailing) keepDates() { p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapAstray}) }

func (p *mailing) nightsIn(days core.Range) (whole nights.Row) {
	for _, row := range sure(p.lead.Nights(ctx, nights.Filter{From: days.From, To: days.To})) {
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
			p := newMailing(t)
			p.bookOnlyNora()
			p.landOn(c.lands, c.hour)
			if c.kept {
				p.keepDates()
			}
			p.goTo(p.dates.To - 1)
			if c.kept || c.lands < 10 {
				p.equal(sure(p.lead.Caveats(ctx, nights.Filter{})).Unrecorded.Nights, c.nights-1)
			}
			p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From + c.recorded})
			p.goTo(p.dates.To)

			page, rent := sure(p.lead.BookingDetail(ctx, p.booking)), core.Rent(98_00, c.paid)
			want := []any{c.nights, rent, core.Rent(page.AvgWeek, c.nights) - rent}
			whole, stay := p.nightsIn(core.Range{}), sure(p.lead.Stays(ctx, nights.Filter{}))[0]
			expect.Equal(t, []any{whole.Nights, whole.Rent, whole.Saving}, want)
			expect.Equal(t, []any{stay.Occupied().Nights(), stay.Rent(), stay.Saving()}, want)
			nights, pageRent := nights.SleptBy(&page.Fold, p.dates.To)
			expect.Equal(t, []any{nights, pageRent}, want[:2])
			for cut := p.dates.From; cut < p.dates.To; cut++ {
				a, b := p.nightsIn(core.Range{To: cut}), p.nightsIn(core.Range{From: cut})
				expect.Equal(t, []any{a.Nights + b.Nights, a.Rent + b.Rent, a.Saving + b.Saving}, want, cut)
			}
		})
	}
}

func TestEmptyNightsHaveRentButNoGuest(t *testing.T) {
	p := newMailing(t)
	p.bookOnlyNora()
	p.delayAWeek()
	p.keepDates()
	p.goTo(p.dates.From + 9)
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
	week := core.Range{From: p.dates.From, To: p.dates.From + 7}
	empty := p.nightsIn(week)
	expect.Equal(t, []any{empty.Nights, empty.People, empty.Rent, empty.Saving}, []any{0, 0, core.Pence(98_00), core.Pence(-98_00)})
	_, total, _ := report.Ledger{Rows: []nights.Row{empty}, Whole: empty, From: week.From, To: week.To}.Published()
	p.equal(total.Rent, report.Suppressed())
	p.equal(sure(safety.Read(ctx, p.founder, safety.FiguresOf, safety.Period{Days: week})).Stayed, 0)

	p.landOn(1, 10)
	p.equal(p.nightsIn(week).Nights, 6)
	p.do(p.lead, bookings.CorrectBooking{Booking: p.booking, NotArrived: true})
	p.equal(p.nightsIn(week).Rent, core.Pence(0))
}

func TestASharedRoomCountsFromItsFirstGuest(t *testing.T) {
	p := newMailing(t)
	p.moveTwoIn()
	p.delayAWeek()
	p.goTo(p.dates.From + 9)
	first, second := p.nightsIn(core.Range{From: p.dates.From, To: p.dates.From + 7}), p.nightsIn(core.Range{From: p.dates.From + 7})
	expect.Equal(t, []int{first.Nights, first.People, second.Nights, second.People}, []int{7, 1, 2, 2})
}
