package intake

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// unitOf returns the unit in a column's heading, or else in the line above or below it.
func (t *Table) unitOf(column int) written.Unit {
	return cmp.Or(written.UnitIn(t.Header[column]), written.UnitIn(unbracketed(t.Header[column])), written.UnitIn(t.upper[column]))
}

// notesAbout returns the titles and footnotes that have one of the words: "All rents are per month".
func (t *Table) notesAbout(words map[string]bool) (notes []string) {
	for _, l := range t.LeftOut[:min(len(t.LeftOut), sampled)] {
		if (l.Why == whyTitle || l.Why == whyOneCell) && len(l.Text) < spreadsheet.MaxHeading && hasWord(foldedWords(l.Text), words) {
			notes = append(notes, l.Text)
		}
	}
	return notes
}

var (
	unitHeadings = wordSet("is for the per period frequency freq unit units basis type term terms cycle interval of time or measure " +
		"rent rental price rate charge charged cost budget stay length duration min minimum max maximum due " +
		"payment paid payable billing billed how often week weeks weekly month months monthly days nights pw pcm")
	paymentWords = wordSet("payment paid payable billing billed due often")
	rentWords    = wordSet("rent price rate charge cost")
	amountKeys   = []string{"rent_week", "nights_wanted", "budget_week", "min_nights", "max_nights", "due_day"}
)

// isUnitWord reports whether a cell is only a period: "pcm", "weeks", "per fortnight".
func isUnitWord(cell string) bool {
	rest, _ := cutPeriod(cell)
	return rest == "" && cell != "" || unitNamed(cell) != written.Unsaid
}

func unitNamed(cell string) written.Unit {
	if strings.ContainsAny(cell, "0123456789") {
		return written.Unsaid
	}
	cell = strings.ReplaceAll(strings.ToLower(cell), "(s)", "")
	if _, unit, ok := written.Money("1 " + cell); ok {
		return unit
	}
	if strings.Contains(cell, " ") {
		return written.Unsaid
	}
	return cmp.Or(written.UnitIn(cell), map[string]written.Unit{"m": written.Month, "d": written.Night}[cell])
}

// qualifierOf returns what a column adds to the values of another: "unit", "currency", "zone" or nothing.
func qualifierOf(heading string, s *sample) string {
	words := foldedWords(unbracketed(heading))
	switch said := strings.Join(words, ""); {
	case said == "currency" || said == "ccy":
		return "currency"
	case slices.Contains([]string{"timezone", "tz", "arrivaltimezone", "landingtimezone", "utcoffset"}, said),
		(said == "zone" || said == "") && s.share(isZone) >= 0.5:
		return "zone"
	case said == "per", !slices.ContainsFunc(words, func(w string) bool { return !unitHeadings[w] }) && s.share(isUnit) >= 0.5 &&
		(s.share(isNights) < 0.5 || hasWord(words, rentWords) || said == "frequency"): // "4 weeks" is also a stay
		return "unit"
	}
	return ""
}

// qualified returns the key that a column of units, currencies or time zones gets, or "" if it belongs to no other.
func (m Mapping) qualified(t *Table, column int, qualifier string) string {
	keys := amountKeys
	switch words := foldedWords(t.Header[column]); {
	case qualifier == "":
		return ""
	case qualifier == "zone":
		keys = []string{"arrival_local"}
	case hasWord(words, paymentWords) && m.has("rent_week") && t.unitOf(m["rent_week"]) != written.Unsaid:
		return "" // a weekly rent may be paid monthly
	case qualifier == "currency" || hasWord(words, rentWords) || slices.Contains(words, "budget"):
		keys = []string{"rent_week", "budget_week"}
	case hasWord(words, wordSet("stay length duration term min minimum max maximum")) && m.has("rent_week"):
		keys = []string{"min_nights", "max_nights"}
	}
	keys = slices.DeleteFunc(slices.Clone(keys), func(key string) bool { return !m.has(key) || m.has(keyOf(key, qualifier)) })
	if len(keys) == 0 {
		return ""
	}
	beside := slices.IndexFunc(keys, func(key string) bool { return m[key] == column-1 })
	if beside < 0 && qualifier == "unit" && column > 0 && hasWord(foldedWords(t.Header[column-1]), otherAmounts) &&
		!hasWord(foldedWords(t.Header[column]), rentWords) {
		return ""
	}
	return keyOf(keys[max(beside, 0)], qualifier)
}

var otherAmounts = wordSet("salary pay notice contract cleaning bills parking service experience")

// unit returns the unit of a bare number: that of the unit column, or else of the heading.
func (r *reader) unit(key string) (unit written.Unit, ok bool) {
	if said := r.text(keyOf(key, "unit")); !saysNothing(said) {
		return unitNamed(said), unitNamed(said) != written.Unsaid
	}
	return r.format(key).unit, true
}

// A period is what a rent pays for.
type period struct {
	unit    written.Unit
	count   int64
	unclear bool // such as a term
}

var (
	longPeriod = regexp.MustCompile(`(?i)(?:(?:\b(?:per|every|each|for|a)\b|/) *)?\b(?:(fortnight(?:ly)?|(?:2|two|bi)[- ]?week(?:s|ly))|` +
		`((?:4|four)[- ]?week(?:s|ly)|28 (?:days|nights))|(quarter(?:ly)?)|(pppw)|(pppm)|(p[pr]pn))\b`)
	longPeriods = []period{
		{unit: written.Week, count: 2},
		{unit: written.Week, count: 4},
		{unit: written.Week, count: 13},
		{unit: written.Week, count: 1},
		{unit: written.Month, count: 1},
		{unit: written.Night, count: 1},
	}
	unclearPeriod = regexp.MustCompile(`(?i)\b(termly|semester|academic year|(per|a) (term|stay|hour)|(per|for) \d+ (week|night|day|month)s)\b|^term$`)
	otherCurrency = regexp.MustCompile(`(?i)[$€₹₦₱]|\b(usd|eur|euros?|dollars?|inr|rupees?|ngn|naira|php|pesos?|aed)\b`)
)

// cutPeriod removes a period that package written does not know, such as a fortnight.
func cutPeriod(text string) (rest string, p period) {
	if len(text) > 2*spreadsheet.MaxHeading || strings.Trim(text, "£0123456789.,") == "" {
		return text, p
	}
	if m := longPeriod.FindStringSubmatch(text); m != nil {
		i := slices.IndexFunc(m[1:], func(group string) bool { return group != "" })
		return strings.TrimSpace(strings.Replace(text, m[0], "", 1)), longPeriods[i]
	}
	if said := unclearPeriod.FindString(text); said != "" {
		return strings.TrimSpace(strings.Replace(text, said, "", 1)), period{unclear: true}
	}
	return text, p
}

// periodIn returns the period that a heading or note names. It is unclear if there are several: "Rent (pw or pcm)".
func periodIn(text string) period {
	for _, part := range []string{unbracketed(text), text} {
		if _, p := cutPeriod(part); p != (period{}) {
			return p
		}
		if unit := written.UnitIn(part); unit != written.Unsaid {
			return period{unit: unit, count: 1}
		}
	}
	return period{unclear: slices.ContainsFunc(foldedWords(text), func(w string) bool { return written.UnitIn(w) != written.Unsaid })}
}

// periodNamed returns the period in a cell of a unit column.
func periodNamed(cell string) period {
	if unit := unitNamed(cell); unit != written.Unsaid {
		return period{unit: unit, count: 1}
	}
	if rest, p := cutPeriod(cell); rest == "" || saysNothing(cell) {
		return p
	}
	return period{unclear: true}
}

// maxRent is the highest weekly rent in pence. More suggests a missing decimal point.
const maxRent = 10_000_00

// money returns an amount a week. Its period is that of the cell, or else of the unit column, the heading, the user's
// answer or a title, in that order. ok is false if the cell is empty or the row is refused.
func (r *reader) money(field string) (week core.Pence, ok bool) {
	s, label, format := r.text(field), labelOf(r.columns, field), r.format(field)
	if s == "" {
		return 0, false
	}
	rest, own := cutPeriod(r.markup(field).AsAmount(s))
	if strings.Contains(rest, "E+") {
		rest = plainNumber(rest)
	}
	pence, unit, ok := written.Money(rest)
	if unit != written.Unsaid {
		own = period{unit: unit, count: 1, unclear: own != period{}}
	}
	per := cmp.Or(own, periodNamed(r.text(field+":unit")), format.period)
	if per == (period{}) {
		per = period{unit: written.Week, count: 1, unclear: r.read.says(field + ":unit")}
		r.warn("Settle has assumed that “%[2]s” in the “%[1]s” column is a weekly amount.", label, spreadsheet.Short(s))
	}
	pounds := strings.Contains(written.Fold(s), "gbp")
	if currency := r.text(field + ":currency"); !pounds && currency != "" {
		_, _, sterling := written.Money("1 " + currency)
		format.foreign = !sterling
	}
	if format.pence && !pounds {
		pence /= 100
	}
	pence = (written.PerWeek(pence, per.unit) + per.count/2) / max(per.count, 1)
	switch {
	case !ok || pence > maxRent || format.foreign && !pounds:
		r.fail(field, "In the “%s” column, “%s” is not an amount in pounds. Enter an amount like £110 or £110.50.", label, spreadsheet.Short(s))
	case per.unclear:
		r.fail(field, "In the “%s” column, it is not clear what period “%s” covers. "+
			"Enter an amount like £110 a week or £475 a month.", label, spreadsheet.Short(s))
	default:
		return core.Pence(pence), true
	}
	return 0, false
}

// RentPeriodMissing reports whether some rents have no period, so that [AskRentPeriod] would apply to them.
func (r *Reading) RentPeriodMissing() bool {
	i, ok := r.Mapping["rent_week"]
	return ok && i >= 0 && i < len(r.formats) && r.formats[i].period.unit == written.Unsaid && !r.says("rent_week:unit") &&
		slices.ContainsFunc(r.samples[i].cells, func(cell string) bool {
			_, unit, ok := written.Money(cell)
			return ok && unit == written.Unsaid
		})
}
