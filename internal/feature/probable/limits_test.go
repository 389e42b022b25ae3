package probable

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

func TestAStayBeginsWithWhicheverSharerLandsFirst(t *testing.T) {
	k := asBooked()
	k.sharer = m.Arrival{ID: other, Facts: m.ArrivalFacts{At: landing + 9*day}}
	expect.Equal(t, k.stay(t).FirstNight(), nights.From)
}

func TestAProposedDepartureIsNeverInTheFuture(t *testing.T) {
	k := asBooked()
	k.Now = landing + 10*day
	home(m.HomeFound, nights.From+20)(k)
	expect.Equal[m.Command](t, k.stay(t).Absence(nights).Way.Do, m.MarkLeft{Booking: booking, On: nights.From + 10})
}

func TestTheLimitsOfADoubt(t *testing.T) {
	extended := func(k *known) {
		k.detail.Fold.Changes = []m.BookingChange{{State: m.ChangeOpen, Facts: m.ChangeProposed{Dates: nights}}}
	}
	arrived := func(k *known) { k.detail.State = m.StateArrived }
	for name, c := range map[string]struct {
		edit     edit
		doubtful bool
	}{
		"not there on the first day":      {notIn(nights.From), false},
		"an incident about another host":  {incident(safety.Incident{Person: other}), false},
		"a lone guest's dates have moved": {showsMovedDates, true},
		"both sharers came early":         {all(shared, slips(-2), showsMovedDates), true},
		"a guest who has arrived":         {arrived, false},
		"their extension has no answer":   {all(arrived, extended), true},
	} {
		k := asBooked()
		c.edit(k)
		_, doubt := Begun(k.stay(t), &k.detail)
		expect.Equal(t, doubt != "", c.doubtful, name, doubt)
	}
}

func TestARoomFromTheFirstNightIsNotWhereTheGuestWent(t *testing.T) {
	k := asBooked()
	otherRoom(m.StateArrived, nights.From, 0)(k)
	expect.Equal(t, k.stay(t).Absence(nights).Doubt, "")
}

func TestGuestsWhomTheReaderCannotSeeAreNotAbsent(t *testing.T) {
	stay := asBooked().stay(t)
	stay.Journeys = nil
	expect.Equal(t, stay.Absence(nights).Doubt, "")
}
