package marketplace_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

// years is the tax years of the lodging's host.
func (l *lodging) years() []marketplace.HostYear {
	r := l.Room(l.room)
	return (&marketplace.Lettings{Homes: []*marketplace.Home{l.Home(r.Facts.Home)}, Rooms: []*marketplace.Room{r}, Stays: l.stays()}).Years(l.Today())
}

func TestTheLimitIsHalvedInTheYearsInWhichIncomeIsShared(t *testing.T) {
	const full, half = marketplace.AllowanceFull, marketplace.AllowanceShared
	l := newLodging(t)
	l.AdvanceTo(l.from)
	l.host.Do(marketplace.MarkArrived{Booking: l.booking})
	home := l.Room(l.room).Facts.Home
	change := func(to marketplace.Pence) marketplace.Command {
		return marketplace.ChangeHome{Home: home, LodgerLimit: 2, Allowance: to}
	}
	may := func(year int) marketplace.Date { return marketplace.NewDate(year, time.May, 1) }
	for _, step := range []struct {
		name string
		on   marketplace.Date
		do   marketplace.Command
		want []marketplace.Pence // from 2026-27 on
	}{
		{"shared in the second year", may(2027), change(half), []marketplace.Pence{full, half}},
		{"taken back on the same day", may(2027), change(full), []marketplace.Pence{full, full}},
		{"said late", may(2028), marketplace.ShareHome{Home: home, Shared: true, Since: may(2027)}, []marketplace.Pence{full, half, half}},
		{"ended within a year", may(2028) + 1, change(full), []marketplace.Pence{full, half, half}},
		{"the year after", may(2029), change(full), []marketplace.Pence{full, half, half, full}},
		{"it never was", may(2029), marketplace.ShareHome{Home: home, Since: may(2026)}, []marketplace.Pence{full, full, full, full}},
	} {
		l.AdvanceTo(step.on)
		l.host.Do(step.do)
		var got []marketplace.Pence
		for _, y := range l.years() {
			got = append(got, y.Limit)
		}
		if !slices.Equal(got, step.want) {
			t.Errorf("%s: limits %v, want %v", step.name, got, step.want)
		}
	}
	l.refused(l.lead, marketplace.ShareHome{Home: home, Shared: true}, marketplace.NotAllowed)
	l.refused(l.host, marketplace.ShareHome{Home: home, Since: l.Today() + 1}, marketplace.Invalid)
	l.lead.Write(marketplace.Draft{Fact: &marketplace.HomeShared{Home: home, Shared: true, Since: may(2026)}})
	if l.years()[0].Shared {
		t.Error("another trust's lead halved the limit")
	}
	l.CheckRefold(1, 4)
}

func TestRentARoomCountsTheMainHomeOnly(t *testing.T) {
	l := newLodging(t)
	l.AdvanceTo(l.from + 5)
	l.host.Do(marketplace.MarkArrived{Booking: l.booking, On: l.from})
	for _, c := range []struct {
		said        marketplace.Declaration
		main, other marketplace.Pence
	}{
		{marketplace.Declaration{Premises: marketplace.MainHome}, 7857, 0},
		{marketplace.Declaration{Premises: marketplace.SecondHome, Since: l.from + 2}, 3143, 4714},
		{marketplace.Declaration{Premises: marketplace.ConvertedFlat}, 0, 7857},
	} {
		l.host.Do(marketplace.ChangeRoom{Room: l.room, Facts: l.Room(l.room).Facts, Declared: &c.said})
		y := l.years()[0]
		expect.Equal(t, y.Earned, c.main, c.said)
		expect.Equal(t, y.OtherEarned, c.other, c.said)
		expect.Equal(t, y.Nights+y.OtherNights, 5, c.said)
	}
}
