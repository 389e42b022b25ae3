package marketplace_test

import (
	"testing"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

func (l *lodging) stays() []marketplace.Stay {
	return markettest.StaysOf(l.System(), l.Room(l.room), l.Today())
}

func TestARentHoldsFromTheDayOnWhichItIsAgreed(t *testing.T) {
	type change struct {
		proposed, agreed marketplace.Date // days after the first of five nights at £110
		week             marketplace.Pence
	}
	for name, c := range map[string]struct {
		changes []change
		want    marketplace.Pence
	}{
		"before the stay":         {[]change{{-3, -3, 7000}}, 5000},
		"on the first day":        {[]change{{0, 0, 7000}}, 5000},
		"after two nights":        {[]change{{2, 2, 7000}}, 3143 + 3000},
		"answered two days later": {[]change{{1, 3, 7000}}, 4714 + 2000},
		"twice on one day":        {[]change{{2, 2, 7000}, {2, 2, 3500}}, 3143 + 1500},
		"down and up again":       {[]change{{1, 1, 7000}, {4, 4, 11000}}, 1571 + 3000 + 1571},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLodging(t)
			for _, change := range c.changes {
				l.AdvanceTo(l.from + change.proposed)
				l.host.Do(marketplace.ProposeChange{Booking: l.booking, Week: change.week})
				l.AdvanceTo(l.from + change.agreed)
				b := l.Booking(l.booking)
				promised := b.TotalIf(b.Dates, change.week, l.Today())
				l.lead.Do(marketplace.AnswerChange{Booking: l.booking, Agree: true})
				if got := l.Booking(l.booking).Total(); got != promised {
					t.Errorf("the proposal said %s, the booking says %s", promised, got)
				}
			}
			l.AdvanceTo(l.from + 5)
			l.host.Do(marketplace.MarkArrived{Booking: l.booking, On: l.from})
			var byNight marketplace.Pence
			for d := l.from; d < l.from+5; d++ {
				byNight += marketplace.SelectStays(l.stays(), marketplace.NightsFilter{From: d, To: d + 1}, nil)[0].Rent()
			}
			_, slept := l.Booking(l.booking).SleptBy(l.Today())
			for where, got := range map[string]marketplace.Pence{
				"booking": l.Booking(l.booking).Total(), "slept": slept, "night by night": byNight,
				"report":   markettest.GroupNights(l.stays(), marketplace.NightsFilter{}, nil)[0].Rent,
				"tax year": hostYears(l.stays(), 0, l.Today())[0].Earned,
			} {
				if got != c.want {
					t.Errorf("%s: %s, want %s", where, got, c.want)
				}
			}
			l.CheckRefold(1, 4)
		})
	}
}

func TestOnlyNightsThatCameLaterAreNotedLater(t *testing.T) {
	type mark struct {
		day, on marketplace.Date // days after the first night booked; the period ends before day 3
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
			l := newLodging(t)
			for _, m := range c.marks {
				if l.AdvanceTo(l.from + m.day); m.left {
					l.host.Do(marketplace.MarkLeft{Booking: l.booking, On: l.from + m.on})
				} else {
					l.host.Do(marketplace.MarkArrived{Booking: l.booking, On: l.from + m.on})
				}
			}
			l.AdvanceTo(l.from + 20)
			if got := markettest.GroupNights(l.stays(), marketplace.NightsFilter{To: l.from + 3}, nil)[0].NotedLater; got != c.want {
				t.Errorf("%d nights were noted later, want %d", got, c.want)
			}
		})
	}
}
