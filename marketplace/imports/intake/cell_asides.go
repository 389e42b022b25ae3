package intake

import (
	"regexp"
	"strings"

	"settle.example/settle/internal/written"
)

var (
	// afterName finds where a remark may start in a name's cell.
	afterName = regexp.MustCompile(`(?i)[(\[+&,;:*/–—]| -|- | (and|with|plus) `)
	// remarkWords tell a remark from the rest of a name, as in "Smith - Jones". Son and Baby are also names.
	remarkWords = wordSet("wife husband spouse partner family children kids daughter dependant dependants dependent dependents " +
		"visa pending awaiting waiting confirmed arrived arriving deferred delayed postponed rebooked cohort osce nurse midwife")
	newLanding = regexp.MustCompile(`\b(now (arriv|land|fly|flies|coming|due)|` +
		`(re ?booked|rescheduled|delayed|deferred|postponed|moved|changed) (to|until|for) (the |\w+ )?\d)`)
)

// cutRemark separates a name from what follows it: "Tayo Oni (cohort 3)", "Tayo Oni - withdrawn", "Tayo Oni + wife".
func cutRemark(cell string) (name, remark string) {
	if !strings.ContainsAny(cell, "(-,/") && !moreThanAName(cell) {
		return cell, ""
	}
	marks := afterName.FindAllStringIndex(cell, 8)
	for i, at := range marks {
		name, remark = strings.TrimSpace(cell[:at[0]]), cell[at[0]:]
		part := remark
		if i+1 < len(marks) {
			part = cell[at[0]:marks[i+1][0]]
		}
		bracketed := remark[0] == '(' && strings.HasSuffix(remark, ")") || remark[0] == '[' && strings.HasSuffix(remark, "]")
		// "Mary, Nurse" may be a whole name.
		ofFullName := strings.ContainsAny(name, " ,/") || remark[0] != ',' && remark[0] != '/'
		plain := !strings.ContainsAny(name, "=@+0123456789") // anything else stays as it was typed
		if name != "" && (bracketed || plain && ofFullName && isRemark(part)) {
			return name, remark
		}
	}
	return cell, ""
}

// isRemark reports whether a text after a name, with its punctuation, cannot be more of the name.
func isRemark(text string) bool {
	return strings.ContainsAny(text, "+0123456789") || hasWord(foldedWords(text), remarkWords) || mentionsEnd(text)
}

// moreThanAName reports whether a cell may hold a remark or a second person.
func moreThanAName(cell string) bool {
	for w := range strings.FieldsSeq(cell) {
		if w == "-" || strings.EqualFold(w, "and") || strings.EqualFold(w, "with") || strings.EqualFold(w, "plus") {
			return true
		}
	}
	return strings.ContainsAny(cell, "[+&;:*–—")
}

func mentionsNewLanding(note string) bool {
	return strings.ContainsAny(note, "0123456789") && newLanding.MatchString(written.Fold(note))
}
