package intake

import (
	"cmp"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

// cameLongBefore reports whether a landing is too early to be the journey to a job that starts on a day.
func cameLongBefore(landing, start core.Date) bool { return landing+366 < start }

// saysInUK reports whether a row says in words that the person lives here.
func saysInUK(cell func(field string) string) bool {
	return livesHere(cell(landingDate)) || livesHere(cell("arrival_airport")) || livesHere(cell("route")) && cell("arrival_airport") == ""
}

// startInUK returns the landing to store for someone whose row shows that they are already in the UK, or else zero.
func (r *arrivalReader) startInUK() core.Instant {
	if r.answer("first_day") == "" {
		return 0
	}
	trial := r.reader // its failure must not refuse the row
	start, ok := trial.moment("first_day", r.recently())
	if !ok {
		return 0
	}
	landing, dated := trial.moment(landingDate, r.recently())
	day := start.date()
	switch {
	case saysInUK(r.text) && dated:
		if arrivals.InUKLanding(day, landing.date()).Date() != day || landing.date() > day {
			return 0 // it is their first night
		}
	case saysInUK(r.text):
	case dated && !start.yearless && cameLongBefore(landing.date(), day) && landing.at.Before(r.recently()):
		r.warn("The landing date “%s” is over a year before the first working day. Settle treats a new arrival as already in the UK, "+
			"and uses their first working day. If they are still to fly, correct the year.", landing.date().Long())
	case r.hasNoTravel():
		r.warn("There is no landing date. Settle treats a new arrival as already in the UK, and uses their first working day. " +
			"If they are coming from abroad, enter their landing date.")
	default:
		return 0
	}
	return core.LandingOn(day)
}

var travelFields = []string{landingDate, landingTime, "arrival_airport", "flight"}

// hasNoTravel is false for "TBC", a crossed-out date or an overseas recruit: their flight is only not known yet.
func (r *arrivalReader) hasNoTravel() bool {
	for _, field := range travelFields {
		if !saysNothing(r.text(field)) || !saysNothing(r.m.cell(r.row, field)) {
			return false
		}
	}
	trial := *r
	return trial.route("") != core.RouteInternational
}

// keepResidence stops a row from replacing a recorded landing with a guess, or a first working day with an old landing.
// It reports whether it changed the row.
func keepResidence(c *imports.ImportArrival, a *core.Arrival, said func(field string) string, today core.Date) bool {
	listed, stored := c.Facts.At.Date(), a.Facts.At.Date()
	inUK := c.Journey != nil && c.Journey.InUK
	isFirstDay := c.Journey != nil && c.Journey.Start == listed
	switch {
	case inUK && !a.InUK() && !saysInUK(said) && !cameLongBefore(stored, listed):
		c.Journey.InUK = false
	case !inUK && a.InUK() && listed < min(stored, today):
		arrivals.DropFlight(&c.Facts, &c.Personal)
	case !inUK && a.InUK() && listed != stored && !isFirstDay && !saysInUK(said): // their flight has been booked at last
		c.Journey = cmp.Or(c.Journey, &arrivals.ImportedJourney{})
		c.Journey.Abroad = true
		return false
	default:
		return false
	}
	c.Facts.At, c.Facts.Airport = a.Facts.At, a.Facts.Airport
	return true
}
