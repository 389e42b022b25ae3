package rooms_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
)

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
