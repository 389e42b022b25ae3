package intake

import (
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// critical are the kinds of value that a weak guess must never supply.
var critical = map[valueKind]bool{isPerson: true, isMoment: true, isClock: true, isMoney: true, isNights: true, isTrust: true}

const landingWords = "arrival arrivals arrive arrives arriving arrived arr landing land lands landed eta touchdown"

// anchors are the words of which an unfamiliar heading needs one to mean a key: "Alarm" is not a carbon monoxide alarm.
var anchors = map[string]map[string]bool{
	"name":               wordSet("name names who"),
	"volunteer":          wordSet("name names who"),
	"given_name":         wordSet("name names forename forenames firstname"),
	"volunteer:given":    wordSet("name names forename"),
	"given_name:more":    wordSet("middle"),
	"given_name:known":   wordSet("name"),
	"family_name":        wordSet("name names surname lastname"),
	"volunteer:family":   wordSet("name names surname"),
	"arrival_local":      wordSet(landingWords + " flight entry travel"),
	"arrival_local:time": wordSet(landingWords + " flight"),
	"nights_wanted":      wordSet("nights stay accommodation long"),
	"nights_wanted:last": wordSet("checkout out stay accommodation room leaving departure"),
	"budget_week":        wordSet("budget afford max maximum"),
	"rent_week":          wordSet("rent rental price cost charge rate fee tariff pcm pw gbp"),
	"min_nights":         wordSet("min minimum least shortest"),
	"max_nights":         wordSet("max maximum most longest"),
	"trust_ods":          wordSet("trust employer employing organisation organization org ods hospital"),
	"host_org":           wordSet("trust employer organisation organization org ods"),
	"from":               wordSet("from start starts first arrival"),
	"to":                 wordSet("to until end ends out departure"),
	"to:last":            wordSet("night day"),
	"until":              wordSet("to until end ends"),
	"work_site_postcode": wordSet("site postcode location base based work working which"),
	"need": wordSet("need needs request requirement preference diet dietary allergies accessibility disability dependant dependent " +
		"spouse partner children accompanying accompanied travelling members coming bringing"),
	"note":          wordSet("note comment remark information else"),
	"ref":           wordSet("ref reference id number no nr code"),
	"terminal":      wordSet("terminal"),
	"rental_area":   wordSet("area brma"),
	"rent_includes": wordSet("includes included"),
	"co_alarm":      wordSet("co monoxide"),
	"smoke_alarm":   wordSet("smoke"),
	"lock":          wordSet("lock lockable"),
	"kitchen":       wordSet("kitchen cooking"),
	"washer":        wordSet("washer washing laundry"),
	"parking":       wordSet("parking car"),
	"linen":         wordSet("linen bedding"),
	"step_free":     wordSet("step stepfree wheelchair accessible ground"),
	"pets_in_home":  wordSet("pet pets animals"),

	"smoking_in_home": wordSet("smoking smoker smokers"),
	"women_only":      wordSet("women female females ladies gender"),
}

var (
	// decisive anchors settle a heading even beside unknown words, if the values fit: "Date landing at Heathrow".
	decisive = wordSet(landingWords + " rent trust employer ods stay")
	// neutralWords may be in a question without changing what it asks for.
	neutralWords = wordSet("when where who whom how much many long would like be can could should need needed wanted required " +
		"want as it appears shown per by with into this that being coming arriving joining legal official complete " +
		"international overseas england london local scheduled approx anticipated intended due agreed standard total " +
		"inc incl including inclusive all bills vat fee tariff licence let booking dd mm yy yyyy hh work working based " +
		"fortnight fortnightly quarter quarterly annual annum year term daily months weeks days there doctor doctors " +
		"midwife worker fitted installed have has home house property room unavailable closed occupied away period " +
		"ien img receiving recruiting hiring appointing request referral accommodation afford provided funded")
	// subjectWords say that a column is about the person whom the list is for.
	subjectWords = wordSet("recruit candidate applicant starter newcomer joiner appointee employee nurse doctor midwife " +
		"passenger traveller guest volunteer person")
	otherPeople = wordSet("manager supervisor recruiter agency agent kin nok emergency referee spouse partner husband wife " +
		"child children dependant dependent father mother parent driver buddy mentor host landlord requester requestor " +
		"referrer respondent submitter completed completing submitted requested approver coordinator hr greeter")
	// otherMatters are the words that make a name, date, amount or organisation a different one from ours.
	otherMatters = map[valueKind]map[string]bool{
		isPerson: wordSet("previous former maiden user bank account course hotel"),
		isMoment: otherEvents, isClock: otherEvents,
		isNights: wordSet("hotel notice visa contract quarantine experience age"),
		isMoney: wordSet("deposit arrears advance increase review market average paid owed owing outstanding received " +
			"discount subsidy extra additional cap lha free day parking garage cleaning laundry"),
		isTrust: wordSet("previous former last prior past home overseas training trained nearest induction"),
		isSite:  wordSet("previous former home overseas osce interview"),
	}
	otherEvents = wordSet("visa cos brp osce cbt passport birth interview offer induction medical family luggage baggage " +
		"pack letter email form survey call meeting briefing pre post after before sent received issued notified " +
		"confirmation deadline expiry return transit stopover connection hotel taxi paid latest earliest")
	notOfLanding = wordSet("booked booking departure departs depart dep outbound")
)

// ofGuest matches "Guest name" and "Name of lodger", but not "Phone number for guests".
var ofGuest = regexp.MustCompile(`^(\w+ of (the )?)?(guest|lodger|tenant)`)

// nameOfSubject matches "Name of the person who needs a room", but not "Name of the recruit's school".
var nameOfSubject = regexp.MustCompile(`name of (the |your )?(new |international |overseas )?((recruit|candidate|starter|applicant)\b|\w+ (member )?(who |that )?(is )?(need|requir|arriv|you are))`)

// hasWord reports whether a set has any of the words, also as a plural or possessive.
func hasWord(words []string, set map[string]bool) bool {
	return slices.ContainsFunc(words, func(w string) bool { return set[w] || set[strings.TrimSuffix(w, "s")] })
}

func foldedWords(text string) []string { return strings.Fields(written.Fold(text)) }

// isPersonal reports whether a key holds the name or contact details of a row's person.
func isPersonal(key string) bool {
	return kindOfKey[key] == isPerson || key == "email" || key == "phone"
}

// aboutOther reports whether a heading is about another person or matter than the key: "Name (next of kin)".
func (v *vocabulary) aboutOther(key, heading string) bool {
	words := foldedWords(heading)
	ofLanding := fieldOf(key) == "arrival_local"
	if key == "trust_ods" && v.has("arrival_local") && slices.Contains(words, "current") {
		return true
	}
	if v.list == "people" && ofGuest.MatchString(written.Fold(heading)) {
		return true
	}
	if v.list == "stays" && key == "trust_ods" && hasWord(words, wordSet("host")) {
		return true
	}
	if len(v.senses[strings.Join(words, " ")]) > 0 && v.meanings(heading)[key].whole {
		return false
	}
	if kindOfKey[key] == isMoment && recordsChange(foldedWords(unbracketed(heading))) {
		return true
	}
	if kindOfKey[key] == isMoney && written.UnitIn(heading) == written.Night {
		words = slices.DeleteFunc(words, func(w string) bool { return w == "day" })
	}
	if kindOfKey[key] == isMoney { // "Rent including cleaning" is the rent, and "Bills pcm" is not
		if i := slices.IndexFunc(words, func(w string) bool { return strings.HasPrefix(w, "incl") || w == "inc" || strings.HasPrefix(w, "exc") }); i >= 0 {
			words = words[:i]
		} else if slices.Contains(words, "bills") && !slices.Contains(words, "rent") {
			return true
		}
	}
	words = slices.DeleteFunc(words, func(w string) bool { return v.words[key][w] })
	return hasWord(words, otherMatters[kindOfKey[key]]) || ofLanding && hasWord(words, notOfLanding) ||
		(isPersonal(key) || ofLanding || key == "profession") && hasWord(words, otherPeople)
}

// recordsChange reports whether a heading says when a change was made, not the new date: "Date arrival confirmed".
func recordsChange(words []string) bool {
	if len(words) < 2 {
		return false
	}
	last := words[len(words)-1]
	if last == "on" {
		return revisionWords[words[len(words)-2]] > 0
	}
	return words[0] == "date" && words[1] != "of" && revisionWords[last] > 0 && strings.HasSuffix(last, "ed") ||
		len(words) == 2 && last == "date" && (words[0] == "confirmed" || words[0] == "final" || words[0] == "current")
}

var namesRentalArea = wordSet("rental rentalarea brma lha")

// convincing reports whether a heading and its values are enough to read a column as a key.
func (v *vocabulary) convincing(key, heading string, m meaning, s *sample) bool {
	k := kindOfKey[key]
	switch {
	case key == notRead:
		return true
	case onlyByHeading[key]:
		return m.whole
	case key == "roles" && mayHoldJobTitles(heading):
		return m.whole && s.share(isRole) > 0
	case key == "rental_area" && len(s.cells) > 0 && s.share(isRentalArea) < 0.5 && !hasWord(foldedWords(heading), namesRentalArea):
		return false // "Area" may be a floor area or a neighbourhood
	case key == "outcode" && s.filled && s.share(k) == 0 && !strings.Contains(strings.ToLower(heading), "code"):
		return false // "Location" may only name the hall
	case m.whole && strings.HasSuffix(key, "_name") && len(foldedWords(unbracketed(heading))) > 1 && !strings.Contains(strings.ToLower(heading), "name"):
		return hasWord(foldedWords(heading), subjectWords) && !hasWord(foldedWords(heading), wordSet("family")) // "Family in the UK"
	case m.whole: // "Arrival confirmed" and "Nurse" may head a column of Yes and No
		return m.exact || !critical[k] && k != isFlight || s.share(isAnswer) < 0.8
	case anchors[key] != nil && !hasWord(foldedWords(heading), anchors[key]):
		return false
	case key == "need" && hasWord(foldedWords(heading), wordSet("name surname email phone")): // of a relative
		return false
	case anyText[k] && k != isPerson:
		return s.share(isMoment) < 0.5 || k == isReference
	case k == isTrust && v.understands(key, heading): // an unknown trust must refuse its row, not become the importer's
		return s.share(isAnswer) < 0.5 && s.share(isPerson)+s.share(isTrust) >= 0.5
	case s.share(k) < 0.5 && len(s.cells) > 0:
		return false
	case !critical[k] && key != "smoke_alarm" || v.understands(key, heading):
		return true
	}
	if k == isTrust {
		k = isTrustName // "Trust login" also holds codes
	}
	return s.share(k) >= 0.8 && slices.ContainsFunc(foldedWords(heading), func(w string) bool { return decisive[w] && anchors[key][w] })
}

// understands reports whether every word of a heading fits a key.
func (v *vocabulary) understands(key, heading string) bool {
	return !slices.ContainsFunc(foldedWords(unbracketed(heading)), func(w string) bool {
		return !v.words[key][w] && !anchors[key][w] && !littleWords[w] && !fillers[w] && !neutralWords[w] &&
			revisionWords[w] == 0 && strings.Trim(w, "0123456789") != ""
	})
}

// withoutRespondent drops the matches for the name and contact details of whoever filled in a form for someone else.
func withoutRespondent(t *Table, all []columnMatch) []columnMatch {
	subject := slices.IndexFunc(all, func(c columnMatch) bool {
		words := foldedWords(t.upper[c.column] + " " + t.Header[c.column])
		return startsName(c.key) && c.points >= 0.6 && !t.ofRespondent(c.column) && (t.isFormExport() || !isSecondary(t.Header[c.column])) &&
			(hasWord(words, subjectWords) || slices.Contains(words, "their") || t.isFormExport())
	})
	if subject < 0 { // people filled it in for themselves, and an answer is better than the name of an account
		answered := slices.ContainsFunc(all, func(c columnMatch) bool { return startsName(c.key) && c.points >= 0.6 && !t.addedByForm(c.column) })
		return slices.DeleteFunc(all, func(c columnMatch) bool { return answered && startsName(c.key) && t.addedByForm(c.column) })
	}
	column := all[subject].column
	own := slices.IndexFunc(all, func(c columnMatch) bool { return startsName(c.key) && c.column != column && t.ofRespondent(c.column) })
	forOthers := own >= 0 && !t.sameNames(all[own].column, column) ||
		own < 0 && written.Fold(t.Header[0]) == "timestamp" && hasWord(foldedWords(t.Header[column]), subjectWords)
	return slices.DeleteFunc(all, func(c columnMatch) bool {
		if !forOthers {
			return t.addedByForm(c.column) && startsName(c.key)
		}
		words := foldedWords(t.Header[c.column])
		return (isPersonal(c.key) || c.key == "profession") && !hasWord(words, subjectWords) &&
			(t.ofRespondent(c.column) || c.column < column && (c.key == "email" || c.key == "phone") && !t.isFormExport())
	})
}

func startsName(key string) bool {
	return key == "name" || key == "given_name" || key == "volunteer" || key == "volunteer:given"
}

// isFormExport recognises the columns with which Microsoft Forms starts its exports.
func (t *Table) isFormExport() bool {
	return slices.ContainsFunc(t.Header, func(h string) bool { return strings.EqualFold(h, "completion time") })
}

// addedByForm reports whether Microsoft Forms filled a column from the respondent's account.
func (t *Table) addedByForm(column int) bool {
	h := t.Header[column]
	return (strings.EqualFold(h, "name") || strings.EqualFold(h, "email")) && slices.Index(t.Header, h) == column && t.isFormExport()
}

// ofRespondent reports whether a column may be about whoever filled in the row.
func (t *Table) ofRespondent(column int) bool {
	words := foldedWords(t.upper[column] + " " + t.Header[column])
	return t.addedByForm(column) || slices.Contains(words, "your") && !hasWord(words, subjectWords) ||
		slices.Equal(words, []string{"name"}) && !t.isFormExport()
}

// sameNames reports whether two columns name the same person in every row that has both.
func (t *Table) sameNames(a, b int) bool {
	return !slices.ContainsFunc(t.Rows, func(r Row) bool {
		x, y := foldedWords(spreadsheet.Clip(r.Cells[a], spreadsheet.MaxHeading)), foldedWords(spreadsheet.Clip(r.Cells[b], spreadsheet.MaxHeading))
		return sharedWords(x, y) < min(len(x), len(y), 2)
	})
}
