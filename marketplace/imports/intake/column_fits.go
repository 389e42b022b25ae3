package intake

import (
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// valueKind is the type of a column's values. Text matches anything.
type valueKind string

const (
	isText      valueKind = ""
	isReference valueKind = "reference"
	isPerson    valueKind = "person"
	isJob       valueKind = "job"
	isTrust     valueKind = "trust"
	isSite      valueKind = "site"
	isMoment    valueKind = "moment"
	isClock     valueKind = "clock"
	isTimeOfDay valueKind = "time of day" // a clock that can be nothing else
	isAirport   valueKind = "airport"
	isFlight    valueKind = "flight"
	isEmail     valueKind = "email"
	isPhone     valueKind = "phone"
	isNights    valueKind = "nights"
	isMoney     valueKind = "money"
	isLanguage  valueKind = "language"
	isOutcode   valueKind = "outcode"
	isFlag      valueKind = "flag"
	isNumber    valueKind = "number"
	isDays      valueKind = "days"
	isOffer     valueKind = "offer"
	isBed       valueKind = "bed"
	isBathroom  valueKind = "bathroom"
	isHome      valueKind = "home"
	isAnswer    valueKind = "answer" // a yes or no in words
	isFullName  valueKind = "full name"
	isUnit      valueKind = "unit"
	isTrustName valueKind = "known trust"
	isZone      valueKind = "zone"

	isRole       valueKind = "role"
	isRentalArea valueKind = "rental area"
)

// kindOfKey maps each key to the kind of its values.
var kindOfKey = map[string]valueKind{
	"ref": isReference, "name": isPerson, "given_name": isPerson, "given_name:more": isPerson, "given_name:known": isPerson,
	"family_name": isPerson, "volunteer": isPerson, "volunteer:given": isPerson, "volunteer:family": isPerson,
	"profession": isJob, "trust_ods": isTrust, "host_org": isTrust, "work_site_postcode": isSite,
	"arrival_local": isMoment, "arrival_local:time": isClock, "nights_wanted": isNights, "nights_wanted:last": isMoment,
	"arrival_airport": isAirport, "airports": isAirport, "flight": isFlight, "email": isEmail, "phone": isPhone,
	"languages": isLanguage, "budget_week": isMoney, "rent_week": isMoney, "outcode": isOutcode, "outcodes": isOutcode,
	"lat": isNumber, "lon": isNumber, "max_guests": isNumber, "capacity": isNumber, "min_nights": isNights, "max_nights": isNights,
	"lock": isFlag, "wifi": isFlag, "kitchen": isFlag, "desk": isFlag, "washer": isFlag, "parking": isFlag, "linen": isFlag,
	"step_free": isFlag, "pets_in_home": isFlag, "smoke_alarm": isFlag, "co_alarm": isFlag,
	"from": isMoment, "to": isMoment, "to:last": isMoment, "to:nights": isNights, "until": isMoment, "days": isDays, "kind": isOffer,
	"smoke_tested": isMoment, "gas_checked": isMoment, "co_tested": isMoment, "wiring_checked": isMoment,
	"identity_checked": isMoment, "home_visited": isMoment, "household_agreed": isMoment, "reference_received": isMoment,
	"dbs_checked": isMoment, "approved": isMoment,
	"hotel_from": isMoment, "hotel_to": isMoment, "next_from": isMoment, "next_to": isMoment,
	"rent": isMoney, "hotel_rent": isMoney, "next_rent": isMoney,
	"rent_total": isMoney, "date": isMoment, "first_day": isMoment, "beds": isBed, "bathroom": isBathroom, "supply": isHome,
}

// anyText are the kinds of which a cell that is not understood is kept as text.
var anyText = map[valueKind]bool{isText: true, isReference: true, isPerson: true, isJob: true}

// plainKinds lists the kinds that their format alone identifies.
var plainKinds = []valueKind{isEmail, isMoment, isTimeOfDay, isFlight, isAirport, isOutcode}

// sampled is how many cells of a column are looked at.
const sampled = 300

// A sample holds some non-empty cells of a column, and the share of each kind among them.
type sample struct {
	cells  []string
	today  time.Time
	names  *names
	shares map[valueKind]float64
	filled bool       // with anything, even "TBC"
	order  *dateOrder // once it is known

	withFlights bool // its dates and times may have a flight number beside them
}

func sampleOf(t *Table, column int, today time.Time, n *names) *sample {
	s := &sample{today: today, names: n, shares: map[valueKind]float64{}, withFlights: isAboutLandingTime(t.Header[column])}
	for i := range t.Rows {
		c := t.Rows[i].amount(column)
		if s.filled = s.filled || c != ""; c != "" && len(c) < spreadsheet.MaxHeading && !isPlaceholder(c) && !livesHere(c) {
			if s.cells = append(s.cells, c); len(s.cells) == sampled {
				break
			}
		}
	}
	return s
}

// isPlaceholder reports whether a cell says nothing about what its column holds.
func isPlaceholder(cell string) bool {
	switch strings.ToLower(cell) {
	case "tbc", "tba", "tbd", "n/a", "-", "–", "?", "unknown", "pending", "no change", "unchanged", "same":
		return true
	}
	return false
}

// share returns the part of the cells that are of a kind.
func (s *sample) share(k valueKind) float64 {
	if len(s.cells) == 0 || k == isText {
		return 0
	}
	share, ok := s.shares[k]
	if ok {
		return share
	}
	if k == isReference {
		different := map[string]bool{}
		for _, c := range s.cells {
			different[c] = true
		}
		share = float64(len(different)) / float64(len(s.cells))
	} else {
		n := 0
		for _, c := range s.cells {
			if s.fits(k, c) {
				n++
			}
		}
		share = float64(n) / float64(len(s.cells))
	}
	s.shares[k] = share
	return share
}

var (
	usualFlight  = regexp.MustCompile(`(?i)\b([A-Z]{2} ?-?|\d[A-Z] ?|[A-Z]\d )\d{1,4}\b`) // unlike the staff number E03972
	flightNumber = regexp.MustCompile(`(?i)\b([A-Z][A-Z0-9]|[0-9][A-Z]) ?-?[0-9]{1,4}[A-Z]?\b`)
	telephone    = regexp.MustCompile(`^[+(]?[0-9][0-9 ()./+-]{6,24}(\s*(x|ext)\.? ?[0-9]+)?$`)
)

// fits reports whether a cell is of a kind.
func (s *sample) fits(k valueKind, cell string) bool {
	switch k {
	case isPerson:
		return looksLikeAName(cell) && !s.fits(isAnswer, cell)
	case isFullName:
		words := strings.Fields(cell)
		return looksLikeAName(cell) && len(words) > 1 && strings.ContainsFunc(words[len(words)-1], unicode.IsUpper)
	case isAnswer:
		_, ok := written.YesNo(cell)
		return ok && cell != "0" && cell != "1"
	case isUnit:
		return isUnitWord(cell)
	case isZone:
		return zoneNamed(cell) != nil
	case isRole:
		roles, _ := rolesIn(cell)
		return roles != 0
	case isRentalArea:
		return s.names.areas[written.Fold(cell)]
	case isJob:
		return s.names.job(cell)
	case isTrust:
		_, ok := s.names.trust(cell)
		return ok || looksLikeACode(cell)
	case isTrustName:
		_, ok := s.names.trust(cell)
		return ok
	case isSite:
		_, ok := s.names.site(cell)
		return ok || isPostcode(cell) || postcodeWithin.MatchString(cell) || looksLikeACode(cell)
	case isMoment:
		return s.moment(cell)
	case isClock:
		m, ok := clockIn(cell)
		return ok && (!m.timed || m.at.Year() <= 1970) && (m.flight == "" || s.withFlights)
	case isTimeOfDay:
		_, err := strconv.ParseFloat(cell, 64)
		return err != nil && s.fits(isClock, cell)
	case isAirport:
		for _, part := range listed(cell) {
			if _, ok := s.names.airport(part); !ok {
				return looksLikeAnAirport(cell)
			}
		}
		return true
	case isBed:
		_, err := strconv.ParseFloat(cell, 64)
		return err == nil || bedIn(cell) != core.BedUnknown
	case isBathroom:
		_, ok := written.YesNo(cell)
		said := written.Fold(cell) // "No en suite" is about a bathroom too
		return ok || sharedBathroom.MatchString(said) || takenForPrivate.MatchString(said) || strings.Contains(said, "bath")
	case isHome:
		_, ok := supplyIn(cell)
		return ok
	case isFlight:
		return len(cell) <= 40 && flightNumber.MatchString(cell) && !isPostcode(cell) && !s.moment(cell) && !s.fits(isClock, cell)
	case isEmail:
		return strings.Count(cell, "@") == 1 && !strings.Contains(cell, " ")
	case isPhone:
		return telephone.MatchString(cell) && !s.moment(cell) || written.SpoiltNumber(cell)
	case isNights:
		_, ok := written.Nights(plainNumber(cell), written.Unsaid, s.today)
		return ok
	case isMoney:
		amount, _ := cutPeriod(cell)
		_, _, ok := written.Money(amount)
		return ok
	case isLanguage:
		return s.names.speaks(cell)
	case isOutcode:
		_, ok := outcodeIn(cell)
		return ok
	case isFlag:
		_, ok := written.YesNo(plainNumber(cell))
		return ok
	case isNumber:
		_, err := strconv.ParseFloat(plainNumber(withoutWords(cell, countWords)), 64)
		return err == nil
	case isDays:
		_, ok := daysIn(written.Fold(through.Replace(cell)))
		return ok
	case isOffer:
		_, ok := offerKind(cell)
		return ok || namesOtherHelp(cell)
	}
	return true
}

// moment reports whether a cell is a date, whatever the order of its day and month.
func (s *sample) moment(cell string) bool {
	if len(cell) < 4 || !strings.ContainsAny(cell, "0123456789") {
		return false
	}
	parts := splitTime(cell)
	if parts.flight != "" && !s.withFlights {
		return false
	}
	cell = parts.text
	if _, _, clock := written.Clock(cell); clock && len(cell) <= len("06.05") {
		return false
	}
	_, _, err := written.Moment(cell, written.DayFirst, s.today)
	if err != nil {
		_, _, err = written.Moment(cell, written.MonthFirst, s.today)
	}
	return err == nil || errors.Is(err, written.ErrWeekday)
}

// ahead reports whether most of the dates of a column may be landings still to come.
func (s *sample) ahead() bool {
	n := 0
	for _, c := range s.cells {
		at, _, err := written.Moment(splitTime(c).text, written.Open, s.today)
		if err == nil && at.After(s.today.AddDate(0, -2, 0)) && at.Before(s.today.AddDate(3, 0, 0)) {
			n++
		}
	}
	return n*2 > len(s.cells)
}

// unmistakably reports whether values that fit a kind are unlikely to be anything else, such as room B2 or the code RTP.
func (s *sample) unmistakably(k valueKind) bool {
	switch k {
	case isPerson:
		return s.holdsFullNames()
	case isFlight:
		return slices.ContainsFunc(s.cells, usualFlight.MatchString)
	case isMoment:
		return s.ahead()
	case isAirport:
		return slices.ContainsFunc(s.cells, func(cell string) bool { _, ok := s.names.airport(cell); return ok })
	case isOutcode:
		return slices.ContainsFunc(s.cells, func(cell string) bool {
			out, ok := outcodeIn(cell)
			return ok && (out[1] > '9' || len(cell) > len("Room B12") || isPostcode(cell))
		})
	}
	return true
}

// counts reports whether a column only numbers its rows: 1, 2, 3 … from 1.
func (s *sample) counts() bool {
	off := 0
	for i, c := range s.cells {
		if n, err := strconv.Atoi(strings.TrimRight(c, ".)")); err != nil || i == 0 && n != 1 {
			return false
		} else if n != i+1 {
			off++
		}
	}
	return len(s.cells) > 0 && off*10 <= len(s.cells)
}

func looksLikeAName(cell string) bool {
	letters, words := 0, len(strings.Fields(cell))
	for _, r := range cell {
		switch {
		case unicode.IsLetter(r):
			letters++
		case unicode.IsDigit(r), r == '@', r == ':':
			return false
		}
	}
	return (letters > 0 || written.NoName(cell)) && words <= 7
}

func looksLikeAnAirport(cell string) bool {
	return len(cell) == 3 && strings.ToUpper(cell) == cell && !strings.ContainsAny(cell, "0123456789.-/")
}

var codeForm = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9-]{1,22}[A-Za-z0-9]$`)

// looksLikeACode reports whether a cell may be the code of an organisation or site: an ODS code such as RA2, RTP or
// 8HV48, or one that Settle made, of up to 24 letters, digits and hyphens. Words, numbers and dates are not codes.
func looksLikeACode(cell string) bool {
	if _, flag := written.YesNo(cell); flag || !codeForm.MatchString(cell) || !strings.ContainsFunc(cell, unicode.IsLetter) {
		return false
	}
	if _, _, err := written.Moment(cell, written.Open, time.Time{}); err == nil && len(cell) > 5 {
		return false
	}
	return len(cell) == 3 && !written.NoName(cell) || strings.ContainsAny(cell, "0123456789") ||
		strings.Contains(cell, "-") && cell == strings.ToUpper(cell)
}

func isPostcode(cell string) bool {
	_, inward, ok := written.Postcode(cell)
	return ok && inward != ""
}

var postcodeWithin = regexp.MustCompile(`(?i)\b([A-Z]{1,2}[0-9][A-Z0-9]?) ?[0-9][A-Z]{2}\b`)

// outcodeIn returns the outcode of a postcode that fills the cell, or the only one in a text: "Guildford (GU2)".
func outcodeIn(cell string) (string, bool) {
	if out, _, ok := written.Postcode(cell); ok {
		return out, true
	}
	if all := postcodeWithin.FindAllStringSubmatch(cell, -1); len(all) > 0 {
		out, _, ok := written.Postcode(all[len(all)-1][0])
		return out, ok
	}
	var outcodes []string
	for part := range strings.FieldsFuncSeq(cell, func(r rune) bool { return strings.ContainsRune(",;/()[]-–", r) }) {
		words := strings.Fields(strings.TrimRight(part, ". "))
		for i, word := range words {
			if out, _, ok := written.Postcode(word); ok && (i == 0 || !notBeforePostcode[strings.ToLower(words[i-1])]) &&
				(out[1] > '9' || i == len(words)-1 && strings.Contains("BEGLMNSW", out[:1])) {
				outcodes = append(outcodes, out)
			}
		}
	}
	if outcodes = slices.Compact(outcodes); len(outcodes) != 1 {
		return "", false
	}
	return outcodes[0], true
}

// notBeforePostcode are the words that show "Flat B2" and "near the M25" not to be postcodes.
var notBeforePostcode = wordSet("flat room block unit apartment apt ward floor the near off")
