package nights_test

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
)

func TestHostYears(t *testing.T) {
	april := func(year, d int) core.Date { return core.NewDate(year, time.April, d) }
	stay := func(slept, planned core.Range, week core.Pence) nights.Stay {
		return nights.Stay{Booking: core.ID{byte(week)}, Paid: slept, Planned: planned, Week: week}
	}
	none := core.Range{}
	type year struct {
		name             string
		earned, expected core.Pence
		nights           int
		crosses          core.Date
	}
	for _, c := range []struct {
		name      string
		stays     []nights.Stay
		allowance core.Pence
		today     core.Date
		want      []year
	}{
		{"nothing yet", nil, 0, fixture.Day(11, 2), []year{{"2026-27", 0, 0, 0, 0}}},
		{"the last day of a tax year", nil, 0, april(2027, 5), []year{{"2026-27", 0, 0, 0, 0}}},
		{"the first day of a tax year", nil, 0, april(2027, 6), []year{{"2027-28", 0, 0, 0, 0}}},
		{"one stay", []nights.Stay{stay(fixture.Nights(fixture.Day(12, 7), fixture.Day(1, 4)), none, 11000)}, 0, fixture.Day(1, 10), []year{{"2026-27", 44000, 44000, 28, 0}}},
		{
			"slept and planned",
			[]nights.Stay{stay(fixture.Nights(fixture.Day(12, 7), fixture.Day(12, 14)), fixture.Nights(fixture.Day(12, 14), fixture.Day(1, 4)), 11000)},
			0, fixture.Day(12, 14),
			[]year{{"2026-27", 11000, 44000, 7, 0}},
		},
		{
			"over the turn of the tax year",
			[]nights.Stay{stay(fixture.Nights(april(2027, 3), april(2027, 10)), none, 10000)},
			0, april(2027, 20),
			[]year{{"2026-27", 4286, 4286, 3, 0}, {"2027-28", 5714, 5714, 4, 0}},
		},
		{
			"exactly at the limit",
			[]nights.Stay{stay(fixture.Nights(april(2026, 6), fixture.Day(11, 2)), none, 25000)},
			0, fixture.Day(11, 3),
			[]year{{"2026-27", 750000, 750000, 210, 0}},
		},
		{
			"a penny over the limit",
			[]nights.Stay{stay(fixture.Nights(april(2026, 6), fixture.Day(11, 2)), none, 25000), stay(fixture.Nights(fixture.Day(11, 2), fixture.Day(11, 3)), none, 7)},
			0, fixture.Day(11, 3),
			[]year{{"2026-27", 750001, 750001, 211, fixture.Day(11, 2)}},
		},
		{"two rooms cross the lower limit", []nights.Stay{
			stay(fixture.Nights(fixture.Day(11, 2), fixture.Day(11, 2)+70), none, 25000), stay(none, fixture.Nights(fixture.Day(11, 2)+70, fixture.Day(11, 2)+140), 20000),
		}, core.AllowanceShared, fixture.Day(11, 2) + 70, []year{{"2026-27", 250000, 450000, 70, fixture.Day(11, 2) + 70 + 43}}},
		{
			"planned into the next year",
			[]nights.Stay{stay(none, fixture.Nights(april(2027, 4), april(2027, 8)), 7000)},
			0, fixture.Day(11, 2),
			[]year{{"2026-27", 0, 2000, 0, 0}, {"2027-28", 0, 2000, 0, 0}},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := fixture.HostYears(c.stays, c.allowance, c.today)
			expect.Len(t, got, len(c.want))
			for i, w := range c.want {
				g := year{got[i].Year, got[i].Earned, got[i].Expected, got[i].Nights, got[i].CrossesOn}
				expect.Equal(t, g, w)
				limit := c.allowance
				if limit == 0 {
					limit = 750000
				}
				expect.Equal(t, got[i].Limit, limit)
				expect.Equal(t, got[i].To, core.NewDate(got[i].From.Time().Year()+1, time.April, 6))
			}
		})
	}
}

// TestHostYearsAddUp: the parts of the years are the whole, and the bookings' parts are their year.
func TestHostYearsAddUp(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		all := someStays(rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 5)), rapid.IntRange(0, 40).Draw(t, "stays"))
		var want, got core.Pence
		for _, s := range all {
			want += core.Rent(s.Week, s.Paid.Nights()+max(0, s.Planned.Nights()))
		}
		for _, y := range fixture.HostYears(all, core.AllowanceShared, fixture.Day(11, 2)) {
			got += y.Expected
			var parts core.Pence
			for _, p := range y.PerBooking {
				parts += p.Amount
			}
			if parts != y.Expected || y.Earned > y.Expected {
				t.Fatalf("%s: %s earned, %s expected, %s in parts", y.Year, y.Earned, y.Expected, parts)
			}
			if (y.Expected > y.Limit) != !y.CrossesOn.IsZero() || !y.CrossesOn.IsZero() && (y.CrossesOn < y.From || y.CrossesOn >= y.To) {
				t.Fatalf("%s: %s of %s, crossed on %s", y.Year, y.Expected, y.Limit, y.CrossesOn)
			}
		}
		if got != want {
			t.Fatalf("the years come to %s, the stays to %s", got, want)
		}
	})
}

// years is the tax years of the lodging's host.
func years(l *fixture.Lodging) []nights.HostYear {
	r := l.Room(l.RoomID)
	return (&nights.Lettings{Homes: []*core.Home{l.Home(r.Facts.Home)}, Rooms: []*core.Room{r}, Stays: l.Stays()}).Years(l.Today())
}

func TestTheLimitIsHalvedInTheYearsInWhichIncomeIsShared(t *testing.T) {
	const full, half = core.AllowanceFull, core.AllowanceShared
	l := fixture.NewLodging(t)
	l.AdvanceTo(l.From)
	l.Host.Do(bookings.MarkArrived{Booking: l.BookingID})
	home := l.Room(l.RoomID).Facts.Home
	change := func(to core.Pence) command.Command {
		return rooms.ChangeHome{Home: home, LodgerLimit: 2, Allowance: to}
	}
	may := func(year int) core.Date { return core.NewDate(year, time.May, 1) }
	for _, step := range []struct {
		name string
		on   core.Date
		do   command.Command
		want []core.Pence // from 2026-27 on
	}{
		{"shared in the second year", may(2027), change(half), []core.Pence{full, half}},
		{"taken back on the same day", may(2027), change(full), []core.Pence{full, full}},
		{"said late", may(2028), rooms.ShareHome{Home: home, Shared: true, Since: may(2027)}, []core.Pence{full, half, half}},
		{"ended within a year", may(2028) + 1, change(full), []core.Pence{full, half, half}},
		{"the year after", may(2029), change(full), []core.Pence{full, half, half, full}},
		{"it never was", may(2029), rooms.ShareHome{Home: home, Since: may(2026)}, []core.Pence{full, full, full, full}},
	} {
		l.AdvanceTo(step.on)
		l.Host.Do(step.do)
		var got []core.Pence
		for _, y := range years(l) {
			got = append(got, y.Limit)
		}
		if !slices.Equal(got, step.want) {
			t.Errorf("%s: limits %v, want %v", step.name, got, step.want)
		}
	}
	l.Refused(l.Lead, rooms.ShareHome{Home: home, Shared: true}, core.NotAllowed)
	l.Refused(l.Host, rooms.ShareHome{Home: home, Since: l.Today() + 1}, core.Invalid)
	l.Lead.Write(core.Draft{Fact: &core.HomeShared{Home: home, Shared: true, Since: may(2026)}})
	if years(l)[0].Shared {
		t.Error("another trust's lead halved the limit")
	}
	l.CheckRefold(1, 4)
}

func TestRentARoomCountsTheMainHomeOnly(t *testing.T) {
	l := fixture.NewLodging(t)
	l.AdvanceTo(l.From + 5)
	l.Host.Do(bookings.MarkArrived{Booking: l.BookingID, On: l.From})
	for _, c := range []struct {
		said        core.Declaration
		main, other core.Pence
	}{
		{core.Declaration{Premises: core.MainHome}, 7857, 0},
		{core.Declaration{Premises: core.SecondHome, Since: l.From + 2}, 3143, 4714},
		{core.Declaration{Premises: core.ConvertedFlat}, 0, 7857},
	} {
		l.Host.Do(rooms.ChangeRoom{Room: l.RoomID, Facts: l.Room(l.RoomID).Facts, Declared: &c.said})
		y := years(l)[0]
		expect.Equal(t, y.Earned, c.main, c.said)
		expect.Equal(t, y.OtherEarned, c.other, c.said)
		expect.Equal(t, y.Nights+y.OtherNights, 5, c.said)
	}
}
