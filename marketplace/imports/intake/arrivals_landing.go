package intake

import (
	"cmp"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

const landingDate, landingTime = "arrival_local", "arrival_local:time"

// landing returns when somebody lands, and whether the time of day is known.
func (r *arrivalReader) landing(who *core.Personal, org string, key [16]byte) (core.Instant, bool) {
	if livesHere(r.text(landingDate)) || r.text(landingDate) == "" && saysInUK(r.text) {
		r.fail(landingDate, "This person is already in the UK. Enter a date in a column with the heading “First working day”.")
		return 0, false
	}
	if r.text(landingDate) == "" && r.hasNoTravel() {
		r.fail(landingDate, "Enter a landing date, or a “First working day” if this person is already in the UK. "+
			"If they have neither, add them under “Colleagues” on the Volunteers page.")
	}
	m, ok := r.moment(landingDate, r.recently())
	if !ok {
		return 0, false
	}
	if m.yearless {
		m.at = r.recorded.inYearOf(m.at, personOf(who, org, 0, key))
		r.warnOfYear(m)
	}
	r.addTime(&m)
	year, month, day := m.at.AddDate(0, 0, m.later).Date()
	if !m.timed {
		if !saysInUK(r.text) {
			r.warn("There is no landing time. Add the time when you have the flight details.")
		}
		return core.LandingOn(core.NewDate(year, month, day)), false
	}
	at := time.Date(year, month, day, m.at.Hour(), m.at.Minute(), 0, 0, r.zone(m))
	if uk := at.In(core.London); uk.Hour() != at.Hour() || uk.Minute() != at.Minute() {
		r.warn("Settle has converted %s %s to %s UK time. Check this against the ticket.", at.Format("15:04"), at.Location(), uk.Format("15:04"))
	}
	return core.LandingAt(at), true
}

// checkLandingYear points out a new arrival whose landing is so far from today that the year may be mistyped.
func (p *Plan) checkLandingYear(r *row) {
	c, ok := r.command.(imports.ImportArrival)
	if !ok {
		return
	}
	what := "The landing date"
	if c.Journey != nil && c.Journey.InUK {
		what = "The date"
	}
	switch day, today := c.Facts.At.Date(), p.Reading.today; {
	case day < core.DateOf(today.AddDate(0, -2, 0)):
		p.remark(r.source, what+" “"+day.Long()+"” is more than 2 months ago. Check the date and its year.")
	case day > core.DateOf(today.AddDate(1, 0, 0)):
		p.remark(r.source, what+" “"+day.Long()+"” is more than a year away. Check the date and its year.")
	}
}

// checkExpired says when a row is saved without its personal details. Lists of past years are still wanted for reports.
func (p *Plan) checkExpired(r *row) {
	if c, ok := r.command.(imports.ImportArrival); ok && p.hasExpired(&c.Facts) {
		p.remark(r.source, "The date is so long ago that this person’s name and contact details are not kept. "+
			"If they are a new starter who is already in the UK, enter their “First working day”.")
	}
}

// zone returns the time zone of the cell, or else of the zone column, the headings or the UK.
func (r *arrivalReader) zone(m moment) *time.Location {
	said := r.answer(landingDate + ":zone")
	if m.zone != nil || said == "" {
		return cmp.Or(m.zone, r.format(landingTime).zone, r.format(landingDate).zone, core.London)
	}
	zone := zoneNamed(said)
	if zone == nil {
		r.fail(landingDate, "Settle does not recognise the time zone “%s”. Enter “UK” or a time zone like UTC+5:30.", spreadsheet.Short(said))
	}
	return cmp.Or(zone, core.London)
}

// landsAt finds the landing time after a flight number: "AI 161, arr. 06:35".
var landsAt = regexp.MustCompile(`(?i)\b(?:arr|arrives|arriving|arrival|lands|landing|eta)\b[.: ]*([0-9]{1,2}[:.]?[0-9]{2})((?: ?[ap]m)?\b)(.*)`)

// addTime gives a date the time from the time column or the flight, unless it has a real time of its own.
func (r *arrivalReader) addTime(m *moment) {
	said := r.answer(landingTime) // "TBC" is no time
	if found := landsAt.FindStringSubmatch(r.text("flight")); found != nil && said == "" {
		said = found[1] + found[2]
		if _, ok := clockIn(said + found[3]); ok {
			said += found[3]
		}
	}
	if m.at.Hour()+m.at.Minute() == 0 {
		m.timed = (m.timed || m.zone != nil && strings.Contains(m.text, ":")) && said == "" && !r.m.has(landingTime) && !r.format(landingDate).midnight
	}
	if !m.timed && strings.Contains(m.text, "0:00") {
		m.zone = nil // an export added it together with the 00:00
	}
	clock, ok := clockIn(said)
	switch newer := r.revision(landingTime) - r.revision(landingDate); {
	case said == "" || m.timed && (!ok || newer < 0):
	case !ok:
		r.keep(landingDate, said)
	case m.timed && newer == 0 && clock.at.Format("15:04") != m.at.Format("15:04"):
		r.warn("This row has 2 landing times. Settle has used %s, not “%s”. Check which is right.", m.at.Format("15:04"), spreadsheet.Short(said))
	default:
		if newer < 0 && len(r.read.alternatives[landingDate]) > 1 {
			r.warn("This row has a revised landing date but no revised time. Check that %s is still the right time.", spreadsheet.Short(said))
		}
		m.at = time.Date(m.at.Year(), m.at.Month(), m.at.Day(), clock.at.Hour(), clock.at.Minute(), 0, 0, time.UTC)
		m.timed, m.zone = true, cmp.Or(clock.zone, m.zone)
		r.addDays(m, clock, said)
	}
}

var takeOffHeading = regexp.MustCompile(`(?i)^(dep|etd|std|time of dep)`)

var namesLanding = wordSet(landingWords)

// addDays applies a ticket's +1 to the date of a flight. A date of arrival already includes it.
func (r *arrivalReader) addDays(m *moment, clock moment, said string) {
	switch ofLanding := hasWord(foldedWords(r.heading(landingDate)), namesLanding); {
	case clock.later == 0:
		if r.takeOff < 0 || ofLanding {
			break
		}
		if leaves, ok := clockIn(r.row.Cells[r.takeOff]); ok && leaves.at.After(clock.at) {
			r.warn("This may be an overnight flight. If it lands the day after “%s”, enter “+1” after the landing time.", spreadsheet.Short(m.text))
		}
	case ofLanding:
		r.warn("“%s” suggests an overnight flight. Check that “%s” is the day the flight lands, not the day it leaves.", spreadsheet.Short(said), spreadsheet.Short(m.text))
	default:
		m.later = clock.later
		r.warn("“%s” suggests an overnight flight that leaves on “%s”. "+
			"Settle has changed the landing date to the day the flight arrives.", spreadsheet.Short(said), spreadsheet.Short(m.text))
	}
}

// revision returns the rank of the version from which this row takes a key's value. See revisionWords.
func (r *reader) revision(key string) int {
	if i, ok := r.column(key); ok && (r.read.alternatives[key] != nil || key == landingTime) {
		return max(0, r.read.formats[i].revision)
	}
	return 0
}

// dayFraction matches a spreadsheet's time that has lost its format.
var dayFraction = regexp.MustCompile(`^0\.\d{3,}$`)

// clockIn reads the time of day in a cell that has it alone or after a date.
func clockIn(cell string) (m moment, ok bool) {
	if cell == "" {
		return m, false
	}
	m.timeText = splitTime(cell)
	for _, epoch := range []string{"1899-12-30", "1899-12-31", "30/12/1899", "12/30/1899", "00/01/1900"} { // of a bare time
		m.text = strings.TrimPrefix(m.text, epoch)
	}
	hour, minute, ok := written.Clock(m.text)
	if dayFraction.MatchString(m.text) {
		f, _ := strconv.ParseFloat(m.text, 64) // the pattern has checked it
		hour, minute, ok = 0, int(math.Round(f*24*60)), true
	}
	if m.at = time.Date(2000, 1, 1, hour, minute, 0, 0, time.UTC); ok {
		return m, true
	}
	m.at, m.timed, _ = written.Moment(m.text, written.Open, m.at) // an unreadable text has no time
	return m, m.timed
}

// recordedLandings finds the year of a date among the stored arrivals, so that an old list never moves a landing.
type recordedLandings struct {
	load func() ([]amend.KnownArrival, error)
	*arrivalIndex
	err error
}

// inYearOf returns the date in an earlier or later year if this person's landing is recorded within days of that.
func (l *recordedLandings) inYearOf(at time.Time, p person) time.Time {
	if l.arrivalIndex == nil {
		var known []amend.KnownArrival
		known, l.err = l.load()
		l.arrivalIndex = indexArrivals(known)
	}
	for _, years := range []int{0, -1, 1, -2} {
		p.at = core.DateOf(at.AddDate(years, 0, 0))
		for _, rule := range arrivalRules {
			if i, ok := rule(l.arrivalIndex, &p); ok && p.within(&l.who[i], 2) { // a zone or an overnight flight shifts the day
				return at.AddDate(years, 0, 0)
			}
		}
	}
	return at
}
