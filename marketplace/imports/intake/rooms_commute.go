package intake

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/rooms"
)

// journeyColumn says how long it takes to get to work. A list can have one for each hospital.
var journeyColumn = Column{Field: "journey", Label: "Journey to work"}

// journeyParts add to it, for a list that keeps these apart from the minutes.
var journeyParts = []Column{
	{Field: "journey_to", Label: "Journey to", Aliases: []string{"nearest hospital", "which hospital"}},
	{Field: "journey_by", Label: "Journey by", Aliases: []string{"travel by", "transport", "travel mode", "mode transport"}},
}

var (
	// journeyHeading captures the destination in a folded heading: "minutes to exmouth hospital".
	journeyHeading = regexp.MustCompile(`^(?:(?:journey|commute|travel time|travel minutes)(?: (?:time|minutes|mins))?|` +
		`(?:(?:journey|commute|travel)(?: time)?|minutes|mins|time|getting) to (.+?))(?: without a car)?$`)
	anyWorkplace = regexp.MustCompile(`(?i)^(the )?(nearest )?(hospital|work|workplace)?$`)
	notACommute  = regexp.MustCompile(`(?i)by car|\(car|driv|\b(miles|km|hours|hrs|station|stop|shops?|town|airport|call|contact)\b`)
)

// addJourneys gives those columns to a list of rooms.
func (m Mapping) addJourneys(t *Table, points []float64) {
	key, found := journeyColumn.Field, 0
	for i, heading := range t.Header {
		if !journeyHeading.MatchString(t.ungrouped(i)) || notACommute.MatchString(heading) {
			continue
		}
		maps.DeleteFunc(m, func(_ string, column int) bool { return column == i })
		m[key], points[i] = i, sure
		found++
		key = keyOf(journeyColumn.Field, strconv.Itoa(found+1))
	}
	for _, part := range journeyParts {
		i := t.plainColumn(part)
		if i >= 0 && found > 0 {
			maps.DeleteFunc(m, func(_ string, column int) bool { return column == i })
			m[part.Field], points[i] = i, sure
		}
	}
}

// commutes reads the row's journeys. A cell can hold several, as an export writes them: "RA201: 25 minutes by bus; …".
func (r *reader) commutes(employer string) (all []core.Commute) {
	key := journeyColumn.Field
	for n := 2; r.m.has(key) || r.read.says(key); n++ {
		cell := r.text(key)
		said := []string{cell}
		if strings.Count(cell, ":") > strings.Count(cell, ";") {
			said = strings.Split(cell, ";")
		}
		for _, one := range said {
			c, ok := r.commute(key, strings.TrimSpace(one), employer)
			if ok && !slices.ContainsFunc(all, func(other core.Commute) bool { return other.Site == c.Site }) {
				all = append(all, c)
			}
		}
		key = keyOf(journeyColumn.Field, strconv.Itoa(n))
	}
	return all
}

func (r *reader) commute(key, said, employer string) (core.Commute, bool) {
	if saysNothing(said) || isPlaceholder(said) {
		said = ""
	}
	destination := r.destination(key)
	answer, ok := rooms.ParseCommute(r.answer("journey_by") + ", " + said)
	if place, rest, named := strings.Cut(said, ": "); !ok && named {
		destination = place
		answer, ok = rooms.ParseCommute(rest)
	}
	if !ok {
		if said != "" {
			r.warn("Settle has left out the travel time “%s”. Enter the time without a car, like “25 minutes by bus”, "+
				"or enter “Car or taxi only”.", spreadsheet.Short(said))
		}
		return core.Commute{}, false
	}
	if answer.Site = r.workplaceCalled(destination, employer); answer.Site == "" {
		r.cautions = appendOnce(r.cautions, "Settle has left out some travel times, because it cannot tell which hospital they are for (%s). "+
			"Put the hospital’s name in the heading after “Minutes to”, or in a column called “Journey to”.")
		return core.Commute{}, false
	}
	r.cautions = appendOnce(r.cautions, "Settle will show the travel times as possible without a car for 7am, including on Sundays (%s). "+
		"Leave out any that are not.")
	return core.Commute(answer.Rounded()), true
}

// destination returns the workplace that the heading or the row names, if any.
func (r *reader) destination(key string) string {
	if i, ok := r.column(key); ok {
		found := journeyHeading.FindStringSubmatch(r.t.ungrouped(i))
		if found != nil && !anyWorkplace.MatchString(found[1]) {
			return found[1]
		}
	}
	if strings.EqualFold(r.heading("host_org"), "hospital") {
		return cmp.Or(r.answer("journey_to"), r.answer("host_org"))
	}
	return r.answer("journey_to")
}

// workplaceCalled returns a site's code, or "". Only an employer with one site needs no name.
func (r *reader) workplaceCalled(name, employer string) string {
	ref := r.read.reference
	if name == "" {
		if sites := ref.SitesOf(employer); len(sites) == 1 {
			return sites[0].Code
		}
		return ""
	}
	if site, ok := ref.Workplace(name); ok {
		return site.Code
	}
	code, _ := namesIn(ref).siteOf(employer, name)
	return code
}
