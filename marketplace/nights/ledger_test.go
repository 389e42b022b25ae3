package nights_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/nights"
)

// stays is a ledger of three stays: two people of RTP in one room of RXX over a change of months, one of them again in
// January, and a doctor of RA2.
func stays() []nights.Stay {
	ada, chi, bob := core.ID{1}, core.ID{2}, core.ID{3}
	return []nights.Stay{
		{
			Booking: core.ID{11}, Room: core.ID{21}, HostOrg: "RXX", GuestOrg: "RTP", Area: "Guildford", Group: "nurse", Paid: fixture.Nights(fixture.Day(11, 25), fixture.Day(12, 9)),
			Planned: fixture.Nights(fixture.Day(12, 9), fixture.Day(12, 12)), Week: 10000, AvgWeek: 13079, People: 2, Persons: []core.ID{ada, chi},
		},
		{
			Booking: core.ID{12}, Room: core.ID{21}, HostOrg: "RXX", GuestOrg: "RTP", Area: "Guildford", Group: "nurse", Paid: fixture.Nights(fixture.Day(1, 4), fixture.Day(1, 11)),
			Week: 10000, AvgWeek: 13079, People: 1, Persons: []core.ID{ada},
		},
		{
			Booking: core.ID{13}, Room: core.ID{22}, HostOrg: "QXU", GuestOrg: "RA2", Area: "Walton", Group: "doctor", Paid: fixture.Nights(fixture.Day(12, 1), fixture.Day(12, 2)),
			Planned: fixture.Nights(fixture.Day(12, 2), fixture.Day(1, 3)), Week: 11000, People: 1, Persons: []core.ID{bob},
		},
	}
}

func TestGroupNights(t *testing.T) {
	sys := markettest.NewWorld(t).System()
	for _, c := range []struct {
		name string
		f    nights.Filter
		want []string
	}{
		{"all in one", nights.Filter{}, []string{"22 slept, 35 planned, 3 and 3 people, 2 rooms, 3 stays, £315.71 of £408.08, saved £92.37"}},
		{"by month", nights.Filter{By: nights.ByMonth}, []string{
			"2026-11 6 slept, 0 planned, 2 and 0 people, 1 rooms, 1 stays, £85.71 of £112.11, saved £26.40",
			"2026-12 9 slept, 33 planned, 3 and 3 people, 2 rooms, 2 stays, £130.00 of £165.18, saved £35.18",
			"2027-01 7 slept, 2 planned, 1 and 1 people, 1 rooms, 2 stays, £100.00 of £130.79, saved £30.79",
		}},
		{"by host organisation", nights.Filter{By: nights.ByHostOrg}, []string{
			"QXU 1 slept, 32 planned, 1 and 1 people, 1 rooms, 1 stays, £15.71 of £15.71, saved £0.00",
			"RXX 21 slept, 3 planned, 2 and 2 people, 1 rooms, 2 stays, £300.00 of £392.37, saved £92.37",
		}},
		{"under its successor", nights.Filter{By: nights.ByHostOrg, Follow: true, HostOrg: "S9B9J"}, []string{
			"S9B9J 1 slept, 32 planned, 1 and 1 people, 1 rooms, 1 stays, £15.71 of £15.71, saved £0.00",
		}},
		{"by area and group", nights.Filter{By: nights.ByArea | nights.ByGroup}, []string{
			"Guildford nurse 21 slept, 3 planned, 2 and 2 people, 1 rooms, 2 stays, £300.00 of £392.37, saved £92.37",
			"Walton doctor 1 slept, 32 planned, 1 and 1 people, 1 rooms, 1 stays, £15.71 of £15.71, saved £0.00",
		}},
		{"of one guest organisation", nights.Filter{By: nights.ByGuestOrg, GuestOrg: "RTP"}, []string{
			"RTP 21 slept, 3 planned, 2 and 2 people, 1 rooms, 2 stays, £300.00 of £392.37, saved £92.37",
		}},
		{"of one group and area", nights.Filter{Group: "doctor", Area: "Walton"}, []string{
			"1 slept, 32 planned, 1 and 1 people, 1 rooms, 1 stays, £15.71 of £15.71, saved £0.00",
		}},
		{"half open dates", nights.Filter{From: fixture.Day(12, 1), To: fixture.Day(12, 9)}, []string{
			"9 slept, 7 planned, 3 and 1 people, 2 rooms, 2 stays, £130.00 of £165.18, saved £35.18",
		}},
		{"nobody", nights.Filter{GuestOrg: "none"}, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			var got []string
			for _, r := range markettest.GroupNights(stays(), c.f, sys) {
				month := ""
				if !r.Month.IsZero() {
					month = r.Month.String()[:7]
				}
				key := strings.Join(strings.Fields(strings.Join([]string{month, r.HostOrg, r.GuestOrg, r.Area, r.Group}, " ")), " ")
				got = append(got, strings.TrimSpace(fmt.Sprintf("%s %d slept, %d planned, %d and %d people, %d rooms, %d stays, %s of %s, saved %s",
					key, r.Nights, r.Planned, r.People, r.PlannedPeople, r.Rooms, r.Stays, r.Rent, r.Average, r.Saving)))
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(c.want, "\n"))
			}
		})
	}
}

func TestSelectStays(t *testing.T) {
	sys := markettest.NewWorld(t).System()
	got := nights.SelectStays(stays(), nights.Filter{WithMonth: fixture.Day(12, 24)}, sys)
	expect.Len(t, got, 2)
	expect.Equal(t, got[0].Paid, fixture.Nights(fixture.Day(12, 1), fixture.Day(12, 9)))
	expect.Equal(t, got[0].Planned, fixture.Nights(fixture.Day(12, 9), fixture.Day(12, 12)))
	expect.Equal(t, got[1].Planned, fixture.Nights(fixture.Day(12, 2), fixture.Day(1, 1)))
}

// someStays is a ledger of any shape.
func someStays(random *rand.Rand, n int) []nights.Stay {
	all := make([]nights.Stay, n)
	for i := range all {
		from := fixture.Day(8, 1) + core.Date(random.IntN(700))
		left := from + core.Date(1+random.IntN(55))
		person := core.ID{byte(random.IntN(256)), byte(random.IntN(256)), byte(random.IntN(100))}
		all[i] = nights.Stay{
			Booking: core.ID{byte(i), byte(i >> 8), byte(i >> 16)}, HostOrg: []string{"RA2", "RXX", "RTP"}[random.IntN(3)],
			GuestOrg: []string{"RA2", "RXX", "RTP"}[random.IntN(3)], Area: []string{"Guildford", "Walton"}[random.IntN(2)],
			Group: []string{"nurse", "doctor", "ahp"}[random.IntN(3)], Week: core.Pence(8000 + random.IntN(4000)), AvgWeek: 13079,
			Paid: fixture.Nights(from, left), Planned: fixture.Nights(left, left+core.Date(random.IntN(3))), People: 1, Persons: []core.ID{person},
		}
	}
	return all
}

// TestGroupsAddUp: in any grouping and period, the ledger's nights and money add up exactly, and match the stays behind
// each figure.
func TestGroupsAddUp(t *testing.T) {
	sys := markettest.NewWorld(t).System()
	sum := func(rows []nights.Row) (r nights.Row) {
		for _, row := range rows {
			r.Nights, r.Planned, r.Rent, r.Average, r.Saving = r.Nights+row.Nights, r.Planned+row.Planned, r.Rent+row.Rent, r.Average+row.Average, r.Saving+row.Saving
		}
		return r
	}
	rapid.Check(t, func(t *rapid.T) {
		all := someStays(rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 3)), rapid.IntRange(0, 60).Draw(t, "stays"))
		by := nights.By(rapid.IntRange(0, 31).Draw(t, "by"))
		cut := fixture.Day(8, 1) + core.Date(rapid.IntRange(0, 750).Draw(t, "cut"))
		whole := sum(markettest.GroupNights(all, nights.Filter{}, sys))
		expect.Equal(t, sum(markettest.GroupNights(all, nights.Filter{By: by}, sys)), whole)
		before := markettest.GroupNights(all, nights.Filter{By: by, To: cut}, sys)
		after := markettest.GroupNights(all, nights.Filter{By: by, From: cut}, sys)
		expect.Equal(t, sum(slices.Concat(before, after)), whole)
		n := 0
		for _, s := range nights.SelectStays(all, nights.Filter{From: cut}, sys) {
			n += s.Paid.Nights()
		}
		if n != sum(after).Nights {
			t.Fatalf("%d nights stand behind %d", n, sum(after).Nights)
		}
	})
}

func BenchmarkGroupNights(b *testing.B) {
	all := someStays(rand.New(rand.NewPCG(1, 4)), 36_000)
	sys := markettest.NewWorld(b).System()
	for _, by := range []nights.By{nights.ByMonth, nights.ByMonth | nights.ByHostOrg | nights.ByGuestOrg | nights.ByArea | nights.ByGroup} {
		b.Run(fmt.Sprintf("by=%d", by), func(b *testing.B) {
			for b.Loop() {
				markettest.GroupNights(all, nights.Filter{By: by, Follow: true}, sys)
			}
		})
	}
}

func TestOnlyNightsThatCameLaterAreNotedLater(t *testing.T) {
	type mark struct {
		day, on core.Date // days after the first night booked; the period ends before day 3
		left    bool
	}
	for name, c := range map[string]struct {
		marks []mark
		want  int
	}{
		"marked in time":                {[]mark{{0, 0, false}}, 0},
		"marked late within the period": {[]mark{{2, 0, false}}, 0},
		"marked after the period":       {[]mark{{3, 0, false}}, 3},
		"stayed on after the period":    {[]mark{{0, 0, false}, {9, 7, true}}, 0},
		"had come a day early":          {[]mark{{0, 0, false}, {9, -1, false}}, 1},
		"left later than first said":    {[]mark{{0, 0, false}, {1, 1, true}, {9, 4, true}}, 2},
		"noted late and taken back":     {[]mark{{0, 0, false}, {8, -2, false}, {9, 0, false}}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			l := fixture.NewLodging(t)
			for _, m := range c.marks {
				if l.AdvanceTo(l.From + m.day); m.left {
					l.Host.Do(bookings.MarkLeft{Booking: l.BookingID, On: l.From + m.on})
				} else {
					l.Host.Do(bookings.MarkArrived{Booking: l.BookingID, On: l.From + m.on})
				}
			}
			l.AdvanceTo(l.From + 20)
			if got := markettest.GroupNights(l.Stays(), nights.Filter{To: l.From + 3}, nil)[0].NotedLater; got != c.want {
				t.Errorf("%d nights were noted later, want %d", got, c.want)
			}
		})
	}
}
