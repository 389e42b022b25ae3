package written

import "strings"

// Unit is what a rent is for, or what a stay is counted in.
type Unit uint8

// The units. Unsaid is that of a bare number.
const (
	Unsaid Unit = iota
	Night
	Week
	Month
	Year
)

// maxPence is the most that is read as an amount: £10,000,000.
const maxPence = 1_000_000_000

// rentWords are the words allowed next to an amount. Words for extra bills are not, because the amount would then not
// be the whole rent.
var rentWords = func() map[string]Unit {
	all := map[string]Unit{}
	for unit, phrases := range map[Unit]string{
		Unsaid: "gbp|pound|pounds|pounds sterling|sterling|rent|inc|incl|including|included|inclusive|all|of|bills|all bills|bills included|and|utilities|" +
			"council tax|wifi|only|max|maximum|up to|fixed|total|in total",
		Night: "pn|p n|per night|a night|night|nightly|each night|per day|a day|daily|pd|p d|n",
		Week:  "pw|p w|ppw|per week|a week|week|weekly|each week|every week|wk|per wk|wkly|w|pro woche",
		Month: "pcm|p c m|pm|p m|per month|a month|month|monthly|each month|every month|per calendar month|calendar month|cal month|mth|per mth|mnth|pro monat",
		Year:  "pa|p a|per annum|annum|per year|a year|year|yearly|annually|annual|pro jahr",
	} {
		for phrase := range strings.SplitSeq(phrases, "|") {
			all[phrase] = unit
		}
	}
	return all
}()

// Money reads an amount in pounds, and for how long it is paid if that is written.
func Money(text string) (pence int64, unit Unit, ok bool) {
	all := tokens(text)
	from, to := -1, -1 // the amount: numbers with commas, dots or spaces between
	rest := ""
	for i := 0; i < len(all); i++ {
		switch t := all[i]; {
		case t.number && from < 0:
			for from, to = i, i+1; to < len(all); to++ {
				next := all[to]
				groups := next.number && next.spaced && len(next.text) == 3 && len(all[to-1].text) <= 3
				if !groups && (!next.number || next.spaced) && (!next.is(",") && !next.is(".") || next.spaced || to+1 == len(all) || !all[to+1].number || all[to+1].spaced) {
					break
				}
			}
			i = to - 1
		case t.number:
			return 0, Unsaid, false
		case t.is("£"):
			rest += " gbp"
		case t.is("(") || t.is(")") || t.is(",") || t.is(".") || t.is(":") || t.is(";") || t.is("/"):
		case t.is("-") && from >= 0 && t.spaced: // £95 - incl. bills
		case t.mark:
			return 0, Unsaid, false
		default:
			rest += " " + t.text
		}
	}
	if from < 0 {
		return 0, Unsaid, false
	}
	units, ok := known(rest, rentWords)
	for _, u := range units {
		if u != units[0] {
			return 0, Unsaid, false
		}
		unit = u
	}
	if !ok {
		return 0, Unsaid, false
	}
	pence, ok = amount(all[from:to])
	return pence, unit, ok
}

// amount reads the digits of an amount. The last comma or dot is the decimal one, unless three digits follow a comma. Three
// digits after a dot can be either, and are not read.
func amount(all []token) (int64, bool) {
	pounds, pence := "", ""
	for i, t := range all {
		if !t.number {
			continue
		}
		mark := ""
		if i > 0 && all[i-1].mark {
			mark = all[i-1].text
		}
		last := i == len(all)-1
		switch {
		case i == 0:
			pounds = t.text
		case last && mark != "" && len(t.text) != 3 && (len(t.text) <= 2 || mark == "."):
			pence = t.text
		case len(t.text) != 3 || len(all[0].text) > 3 || mark == "." && len(all) == 3 || mark != between(all):
			return 0, false
		default:
			pounds += t.text
		}
	}
	n := int64(number(strings.TrimLeft(pounds, "0"))) * 100
	if len(strings.TrimLeft(pounds, "0")) > 8 {
		return 0, false
	}
	if pence != "" {
		pence += "00"
		n += int64(number(pence[:2]))
		if pence[2] >= '5' { // what a formula worked out
			n++
		}
	}
	return n, n <= maxPence
}

// between returns the mark between the first two groups of an amount; none for a space.
func between(all []token) string {
	if len(all) > 1 && all[1].mark {
		return all[1].text
	}
	return ""
}

// Rent reads a rent in pence a week. A bare number is for the unit given, or for a week if that is Unsaid.
func Rent(text string, unit Unit) (pence int64, ok bool) {
	pence, said, ok := Money(text)
	if !ok {
		return 0, false
	}
	if said != Unsaid {
		unit = said
	}
	return PerWeek(pence, unit), true
}

// PerWeek returns an amount for a unit as one for a week, to the nearest penny. A year has 52 weeks and twelve months,
// as landlords reckon.
func PerWeek(pence int64, unit Unit) int64 {
	switch unit {
	case Night:
		return pence * 7
	case Month:
		return (pence*12 + 26) / 52
	case Year:
		return (pence + 26) / 52
	}
	return pence
}

// UnitIn returns the unit that a heading names: "Rent (£ pcm)", "Stay (weeks)". The last one counts: "Monthly rent per
// week" has none that anyone could mean.
func UnitIn(heading string) Unit {
	if len(heading) > maxValue {
		return Unsaid
	}
	found := Unsaid
	words := strings.Fields(Fold(heading))
	for i := range words {
		for n := min(3, len(words)-i); n > 0; n-- {
			phrase := strings.Join(words[i:i+n], " ")
			unit := rentWords[phrase]
			if unit == Unsaid {
				unit = stayUnits[phrase]
			}
			if unit == Unsaid || len(phrase) == 1 {
				continue
			}
			if found != Unsaid && found != unit {
				return Unsaid
			}
			found = unit
			break
		}
	}
	return found
}
