package notice_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

// movedPickup was agreed for 17 June 2027, 10:02 at Heathrow.
func movedPickup(hours core.Instant, airport string) notice.Agreement {
	a := edited(request(), help(core.OfferPickup), stage(notice.Confirmed), moved)
	a.Meeting, a.WasLanding, a.WasAirport = asked+240*hour, asked+240*hour, "LHR"
	a.Lands, a.Airport = a.Meeting+hours*hour, airport
	return a
}

func TestADriverIsToldWhatIsNewAndWhatWasAgreed(t *testing.T) {
	for _, c := range []struct {
		hours                     core.Instant
		airport, subject, opening string
	}{
		{-48, "LGW", "The time and airport", "landing on an earlier day, and at a different airport."},
		{48, "LHR", "The flight time", "landing on a later day."},
		{-3, "LHR", "The flight time", "landing earlier."},
		{3, "LHR", "The flight time", "landing later."},
		{0, "LGW", "The airport", "landing at a different airport, at the same time."},
	} {
		a := movedPickup(c.hours, c.airport)
		subject, text := lastEmail(t, a)
		expect.Contains(t, subject, c.subject)
		expect.Contains(t, text, c.opening+"\n\nPlease use the new details, and reply")
		expect.Contains(t, text, "Flight now lands: "+a.Lands.String()+" at ")
		expect.Contains(t, text, "("+c.airport+")\nOld details for this person (do not use): 17 June 2027, 10:02 at ")
		expect.Contains(t, text, "Heathrow")
		expect.Lacks(t, text, "Date and time")
		expect.Contains(t, newest(a).Summary(), "Flight change: Airport pickup. The guest now lands on "+a.Lands.String())
		expect.Contains(t, newest(a).Summary(), "was requested for 17 June 2027, 10:02")
	}
}

func TestAFlightThatChangesBackHasNoOldDetails(t *testing.T) {
	_, text := lastEmail(t, movedPickup(0, "LHR"))
	expect.Contains(t, text, "Flight lands: 17 June 2027, 10:02 at ")
	expect.Lacks(t, text, "do not use")
}

func TestAConfirmationGivesAFlightThatChangedBeforeTheDriverAccepted(t *testing.T) {
	a := movedPickup(-48, "LGW")
	a.Moved = 0
	subject, text := lastEmail(t, a)
	expect.Contains(t, subject, "confirmed")
	expect.Contains(t, text, "Flight now lands: 15 June 2027, 10:02")
	expect.Lacks(t, text, "Date and time")
}

func TestAReplacedPickupCallsItsTimeOld(t *testing.T) {
	a := edited(movedPickup(-48, "LGW"), stage(notice.Cancelled))
	a.Replaced = true
	_, text := lastEmail(t, a)
	expect.Contains(t, text, "Old date and time (now replaced): 17 June 2027, 10:02")
	expect.Lacks(t, text, "Date and time")
}

func TestAnOldTimeIsMarkedEvenIfTheOldFlightIsNotKnown(t *testing.T) {
	for name, forget := range map[string]edit{
		"not in the log":         func(a *notice.Agreement) { a.WasLanding, a.WasAirport = 0, "" },
		"asked without the news": func(a *notice.Agreement) { a.WasLanding, a.WasAirport = a.Lands, a.Airport },
	} {
		_, text := lastEmail(t, edited(movedPickup(48, "LGW"), forget))
		expect.Contains(t, text, "The flight details have changed.", name)
		expect.Contains(t, text, "Flight now lands: 19 June 2027, 10:02 at ", name)
		expect.Contains(t, text, "Old details for this person (do not use): 17 June 2027, 10:02\n", name)
		expect.Lacks(t, text, "Date and time")
	}
}

func TestATimeChosenForTheCurrentFlightIsNotOld(t *testing.T) {
	a := movedPickup(0, "LHR")
	a.Meeting += hour
	_, text := lastEmail(t, a)
	expect.Contains(t, text, "Date and time: 17 June 2027, 11:02")
	expect.Lacks(t, text, "do not use")
}

func TestAConfirmationAndAFlightChangeShareTheirDetails(t *testing.T) {
	n := newNode(t)
	_, host := n.host("Sam")
	a := movedPickup(3, "LHR")
	a.Person, a.Reach = host.Person, host.Reach
	email := n.emails(asked, []notice.Agreement{a})[0]
	expect.Contains(t, email.Body, "Hello Sam,\n\nThe person you are picking up is now landing later.")
	expect.Contains(t, email.Body, "flight number separately.\n\nFlight now lands")
	expect.Equal(t, strings.Count(email.Body, "Flight now lands"), 1)
	expect.Len(t, email.Record(core.NoticeMailed), 2)
}
