package intake

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/spreadsheet"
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
	case r.hasNoTravel() && r.m.has(landingDate):
		trial := *r
		r.hasNoFlight = trial.route("") != core.RouteDomestic
	case r.hasNoTravel():
		r.warn("This list has no landing dates, so it is read as a list of people who are already in the UK. " +
			"For anyone who is coming from abroad, add a “Landing date” column.")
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

// AskInUK is the field of Answers.All that says whether new people with an empty landing are already in the UK: "yes"
// or "no". With no answer their rows are rejected, because their flights may only not be booked yet.
const AskInUK = "in_uk"

// NoFlight is the row of such a person.
type NoFlight struct {
	Line int
	Name string
}

// Field returns the field of [Answers.All] that answers [AskInUK] for this row only.
func (n NoFlight) Field() string { return AskInUK + ":" + strconv.Itoa(n.Line) }

// askIfInUK returns the rows that need no answer, or whose answer is yes. A record already says where its person lives.
func (p *Plan) askIfInUK(ctx context.Context, store Store, rows []row) (kept []row, _ error) {
	if !slices.ContainsFunc(rows, func(r row) bool { return r.hasNoFlight }) {
		return rows, nil
	}
	var abroad []*Row
	namer := newScreener(p.table, p.Reading)
	err := inspect(ctx, store, func(v command.View) error {
		for _, r := range rows {
			isNew, err := r.isNewWithoutFlight(v)
			if err != nil {
				return err
			}
			if !isNew {
				kept = append(kept, r)
				continue
			}
			who := NoFlight{r.source.Line, namer.name(r.source)}
			p.NoFlights = append(p.NoFlights, who)
			switch cmp.Or(p.Reading.all[who.Field()], p.Reading.all[AskInUK]) {
			case "yes":
				kept = append(kept, r)
			case "no":
				abroad = append(abroad, r.source)
			default:
				p.ask(AskInUK)
				p.reject(r.source, "", core.Refused, "“"+spreadsheet.Short(who.Name)+"” has no landing date. "+
					"Enter the date, or choose whether they are already in the UK.")
			}
		}
		return nil
	})
	p.leaveOut(abroad, "has no landing date yet. Enter one when you can, even an expected date, and import the list again")
	return kept, err
}

// isNewWithoutFlight counts someone whose import was undone as new.
func (r *row) isNewWithoutFlight(v command.View) (bool, error) {
	if !r.hasNoFlight {
		return false, nil
	}
	id, err := r.findRecord(v)
	if err != nil || id.IsZero() {
		return true, err
	}
	records, err := guests.RecordsOf(v, id)
	if err != nil {
		return false, err
	}
	return records[0].Closed && records[0].Reason == core.ReasonAddedByMistake, nil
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
