package probable

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func TestAStayBeginsWithWhicheverSharerLandsFirst(t *testing.T) {
	k := asBooked()
	k.sharer = core.Arrival{ID: other, Facts: core.ArrivalFacts{At: landing + 9*day}}
	expect.Equal(t, k.stay(t).FirstNight(), theNights.From)
}

func TestAProposedDepartureIsNeverInTheFuture(t *testing.T) {
	k := asBooked()
	k.Now = landing + 10*day
	home(core.HomeFound, theNights.From+20)(k)
	expect.Equal[command.Command](t, k.stay(t).Absence(theNights).Way.Do, bookings.MarkLeft{Booking: booking, On: theNights.From + 10})
}

func TestTheLimitsOfADoubt(t *testing.T) {
	extended := func(k *known) {
		k.detail.Fold.Changes = []core.BookingChange{{State: core.ChangeOpen, Facts: core.ChangeProposed{Dates: theNights}}}
	}
	arrived := func(k *known) { k.detail.State = core.StateArrived }
	for name, c := range map[string]struct {
		edit     edit
		doubtful bool
	}{
		"not there on the first day":      {notIn(theNights.From), false},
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
	otherRoom(core.StateArrived, theNights.From, 0)(k)
	expect.Equal(t, k.stay(t).Absence(theNights).Doubt, "")
}

func TestGuestsWhomTheReaderCannotSeeAreNotAbsent(t *testing.T) {
	stay := asBooked().stay(t)
	stay.Journeys = nil
	expect.Equal(t, stay.Absence(theNights).Doubt, "")
}
