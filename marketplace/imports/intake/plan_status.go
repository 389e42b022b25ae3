package intake

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

const (
	withdrawnPhrases = `withdrawn|withdrew|withdrawal|withdraw|cancell?ed|declined|said no|rejected|refused|rescinded|revoked|resigned|` +
		`(dropped|drop|pulled) out|not (coming|joining|proceeding|travelling|arriving|starting)|no show|did not (arrive|travel)|` +
		`no longer (coming|joining|available|required|needed|volunteering|hosting|interested)|unsuccessful`
	endedPhrases     = withdrawnPhrases + `|duplicate|deleted|removed|archived|inactive|retired|delisted|do not (use|import)`
	postponedPhrases = `on hold|hold|deferred|postponed|delayed|paused|suspended`
	doubtfulPhrases  = postponedPhrases + `|failed|closed|left|leaver|dna|void|` +
		`w ?d|wdn|w ?drawn|canx|cxl|` +
		`let|occupied|unavailable|not available|not active|out of (use|service)|maintenance|refurbishment|sold|on leave`
)

var (
	ended         = regexp.MustCompile(`^((offer|candidate|applicant|application|booking|visa|room|host|has|\d+) )*(` + endedPhrases + `)\b`)
	endedAnywhere = regexp.MustCompile(`\b(` + endedPhrases + `)\b`)
	doubtful      = regexp.MustCompile(`\b(` + doubtfulPhrases + `)\b`)
	reversalWords = wordSet("reinstated rebooked rebooking reapplied reapplying appeal appealing now but then flight pickup accommodation")
	statusWords   = wordSet("status stage outcome progress state decision")
	// rowWords may be beside a status word if it is about the whole row, unlike "Flight status".
	rowWords    = wordSet("application recruitment offer pipeline onboarding overall arrival listing let letting step")
	activeWords = wordSet("active coming proceeding joining live")
)

// statusRole is what a column can say about whether its row still applies.
type statusRole uint8

const (
	noStatus     statusRole = iota
	remarkStatus            // notes and unread columns
	nameStatus              // "Tayo Oni (withdrawn)"
	rowStatus               // "Status"
	endedFlag               // "Withdrawn?"
	activeFlag              // "Still coming?"
)

func statusRoleOf(heading, field string, ofPeople bool) statusRole {
	words := slices.DeleteFunc(foldedWords(unbracketed(heading)), func(w string) bool {
		return fillers[w] || rowWords[w] || w == "still" || w == "date" || w == "y" || w == "n" ||
			!ofPeople && (w == "room" || w == "booking" || w == "property")
	})
	switch said := strings.Join(words, " "); {
	case kindOfKey[field] == isPerson:
		return nameStatus
	case field == "note" || field == "description":
		return remarkStatus
	case field != "" && field != availabilityColumn.Field || said == ReasonColumn:
		return noStatus
	case statusWords[said] || said == "availability" || said == "available":
		return rowStatus
	case said != "" && ended.FindString(said) == said:
		return endedFlag
	case activeWords[said]:
		return activeFlag
	}
	return remarkStatus
}

// A screener decides which rows a list itself has marked as no longer wanted.
type screener struct {
	t       *Table
	read    *Reading
	roles   []statusRole
	names   []int // the columns that say who or what a row is
	ofStays bool
	section string
	next    int // of t.LeftOut
}

func newScreener(t *Table, read *Reading) *screener {
	s := &screener{t: t, read: read}
	for _, c := range read.Columns {
		s.roles = append(s.roles, statusRoleOf(c.Heading, c.Field, read.Mapping.has(landingDate)))
	}
	for _, keys := range []string{"name given_name family_name volunteer volunteer:given volunteer:family step host host:given host:family", "ref", "title"} {
		for key := range strings.FieldsSeq(keys) {
			s.names = append(s.names, read.Mapping.columnsOf(key)...)
		}
		if len(s.names) > 0 {
			break
		}
	}
	return s
}

// name returns what to call a row in a message.
func (s *screener) name(r *Row) string {
	var parts []string
	for _, i := range s.names {
		parts = append(parts, r.Cells[i])
	}
	if name := strings.TrimSpace(strings.Join(parts, " ")); name != "" {
		return name
	}
	_, first := (&spreadsheet.Line{Cells: r.Cells}).Filled()
	return first
}

// screen returns how a row is marked, if it is, and whether to leave it out. Rows must be given in order. A doubtful
// row is imported: a filter also hides rows, and somebody who is wrongly left out has no bed.
func (s *screener) screen(r *Row) (mark string, leaveOut bool) {
	mark, certain := s.markOf(r)
	answer := s.read.all[AskMarked]
	return mark, mark != "" && answer != MarkedImport && (certain || answer == MarkedSkip)
}

// reach notes the section that a row is in.
func (s *screener) reach(r *Row) {
	for ; s.next < len(s.t.LeftOut) && s.t.LeftOut[s.next].Line < r.Line; s.next++ {
		if l := s.t.LeftOut[s.next]; l.Why == whyOneCell {
			s.section = spreadsheet.Short(l.Text)
		}
	}
}

func (s *screener) markOf(r *Row) (mark string, certain bool) {
	s.reach(r)
	switch {
	case s.crossedOut(r):
		return "is crossed out", true
	case r.markup.Hidden:
		mark = "is hidden in the spreadsheet"
	case mentionsEnd(s.section):
		mark = "is listed under “" + s.section + "”"
	}
	for i, role := range s.roles {
		if role == noStatus || r.Cells[i] == "" || r.markup.StrikeOf(i) == spreadsheet.WhollyStruck {
			continue
		}
		marked, certain := s.status(role, r.ownWords(i))
		if s.ofStays && saysNoStay(s.read.Columns[i].Heading, role, r.Cells[i]) {
			marked, certain = true, true
		}
		if marked {
			if mark = fmt.Sprintf("is marked “%s” in %s", spreadsheet.Short(r.Cells[i]), s.t.columnName(i)); certain {
				return mark, true
			}
		}
	}
	return mark, false
}

func (s *screener) status(role statusRole, cell string) (marked, certain bool) {
	if role == remarkStatus {
		return mentionsEnd(cell), false
	}
	if role == nameStatus {
		_, remark := cutRemark(cell)
		if remark == "" {
			return mentionsEnd(cell), false
		}
		cell = remark
	}
	said := written.Fold(spreadsheet.Clip(cell, spreadsheet.MaxHeading))
	switch yes, answered := written.YesNo(cell); {
	case role == endedFlag && (answered || looksLikeData(cell)):
		return yes || !answered, true
	case role == activeFlag && answered:
		return !yes, said != ""
	case role == rowStatus && (said == "no" || said == "n"):
		return true, false
	}
	// Dates of a room are in the list because it is let or closed.
	marked = mentionsEnd(cell) || doubtful.MatchString(said) && said != "to let" && !s.read.Mapping.has("to") && !s.read.Mapping.has("to:last")
	return marked, marked && ended.MatchString(said) && !strings.Contains(cell, "?") && !hasWord(strings.Fields(said), reversalWords)
}

// The kinds of [setback].
const withdrawn, postponed = "withdrawn", "postponed"

const aboutGuest = `^((offer|candidate|applicant|application|visa|start|arrival|date|travel|she|he|they|has|have|is|been|put|\d+) )*`

var (
	saysWithdrawn = regexp.MustCompile(aboutGuest + `(` + withdrawnPhrases + `|w ?d|wdn|w drawn|canx|cxl)\b`)
	saysPostponed = regexp.MustCompile(aboutGuest + `(` + postponedPhrases + `)\b`)
	saysUnsettled = regexp.MustCompile(`(?i)\b(tb[acd]|` + withdrawnPhrases + `|` + postponedPhrases + `)\b`)
	setbackWords  = wordSet(written.Fold(withdrawnPhrases+" "+postponedPhrases) + " cancelled canceled w wd wdn canx cxl")
	liftedWords   = wordSet("lifted ended resolved")
)

// setbackIn returns what a row plainly says of a guest who is not coming as planned. Rows must be given in order.
func (s *screener) setbackIn(r *Row) (kind, said string) {
	s.reach(r)
	if s.crossedOut(r) && s.read.all[AskMarked] != MarkedImport {
		return withdrawn, "is crossed out"
	}
	kind, said = setbackOf(s.section), "is listed under “"+s.section+"”"
	for i, role := range s.roles {
		if r.Cells[i] == "" || role == noStatus || r.markup.StrikeOf(i) == spreadsheet.WhollyStruck {
			continue
		}
		if found := s.setbackInCell(i, r.Cells[i]); found != "" && kind != withdrawn {
			kind, said = found, fmt.Sprintf("is marked “%s” in %s", spreadsheet.Short(r.Cells[i]), s.t.columnName(i))
			if s.t.NeverKept(i) != "" { // the sentence is saved in a reminder
				said = "is marked as " + found
			}
		}
	}
	return kind, said
}

func (s *screener) setbackInCell(column int, cell string) string {
	role, heading := s.roles[column], s.read.Columns[column].Heading
	yes, answered := written.YesNo(cell)
	switch {
	case role == nameStatus:
		_, cell = cutRemark(cell)
	case role == activeFlag && answered && !yes && written.Fold(cell) != "":
		return withdrawn
	case (role == endedFlag || role == remarkStatus) && (yes || role == endedFlag && looksLikeData(cell)): // "Deferred?"
		return setbackOf(strings.TrimSuffix(heading, "?"))
	case role == remarkStatus && !noteHeading.MatchString(heading): // "Declined" may be about a buddy
		return ""
	}
	return setbackOf(cell)
}

func setbackOf(text string) string {
	said := written.Fold(spreadsheet.Clip(text, spreadsheet.MaxHeading))
	switch words := strings.Fields(said); {
	case !hasWord(words, setbackWords): // which spares most cells the patterns
	case strings.Contains(text, "?") || hasWord(words, reversalWords) || hasWord(words, liftedWords):
	case saysWithdrawn.MatchString(said):
		return withdrawn
	case saysPostponed.MatchString(said):
		return postponed
	}
	return ""
}

var (
	noStay = regexp.MustCompile(`(?i)^((the|stay|booking|guest|host|was|a) )*(cancell?ed|no[ -]?show(ed)?|dna|` +
		`(did not|didn['’]?t|never) (arrived?|come|came|stay(ed)?|(show|turn)(ed)? up))( *($|[-–—,.;:(!])| (by|due|because|before)\b)`)
	noteHeading = regexp.MustCompile(`(?i)\b(notes?|comments?|remarks?|(stay|guest) status)\b`)
	stayedWords = wordSet("reinstated rebooked but then after early left nights")
)

// saysNoStay reports whether a note or status says that a whole stay did not happen, unlike "Cancelled her last week".
func saysNoStay(heading string, role statusRole, cell string) bool {
	said := noStay.FindString(cell)
	return said != "" && (role == rowStatus || noteHeading.MatchString(heading)) &&
		!strings.Contains(cell, "?") && !hasWord(foldedWords(cell[len(said):]), stayedWords)
}

// ordinaryStatusWords make up the statuses of rows that still apply.
var ordinaryStatusWords = wordSet("active live current open new ok yes y true confirmed booked accepted approved agreed ready " +
	"available vacant free empty to let listed expected arriving arrived landed started coming joining proceeding on track in " +
	"progress offer offered visa cos flight flights granted issued cleared complete completed done")

// unknownStatus returns a row's status if Settle cannot tell from it that the row still applies.
func (s *screener) unknownStatus(r *Row) string {
	for i, role := range s.roles {
		if role < rowStatus || r.Cells[i] == "" || r.markup.StrikeOf(i) == spreadsheet.WhollyStruck {
			continue
		}
		if s.read.Columns[i].Field == availabilityColumn.Field { // its words are kept for the leads
			continue
		}
		if days, _ := daysListed(r.Cells[i]); days != 0 { // a volunteer's "Availability"
			continue
		}
		said := written.Fold(spreadsheet.Clip(r.Cells[i], spreadsheet.MaxHeading))
		words := strings.Fields(said)
		known := len(words) > 0 && !slices.ContainsFunc(words, func(w string) bool { return !ordinaryStatusWords[w] })
		known = known || s.ofStays && (saysStaying.MatchString(said) || saysFinished.MatchString(said))
		if _, answered := written.YesNo(r.Cells[i]); role != rowStatus && answered {
			continue
		}
		if !known || strings.Contains(r.Cells[i], "?") {
			return fmt.Sprintf("has an unknown status (“%s” in %s)", spreadsheet.Short(r.Cells[i]), s.t.columnName(i))
		}
	}
	return ""
}

// endedWords has a word of each of endedPhrases, to spare most cells the pattern.
var endedWords = wordSet(written.Fold(endedPhrases) + " cancelled canceled")

func mentionsEnd(cell string) bool {
	said := written.Fold(spreadsheet.Clip(cell, spreadsheet.MaxHeading))
	for w := range strings.FieldsSeq(said) {
		if endedWords[w] {
			return endedAnywhere.MatchString(said)
		}
	}
	return false
}

// crossedOut reports whether a row's name, or most of the row, is struck through.
func (s *screener) crossedOut(r *Row) bool {
	if r.markup.Struck == nil {
		return false
	}
	struck, filled, struckNames, names := 0, 0, 0, 0
	for i, cell := range r.Cells {
		if cell == "" {
			continue
		}
		n := 0
		if r.markup.StrikeOf(i) == spreadsheet.WhollyStruck {
			n = 1
		}
		if struck, filled = struck+n, filled+1; slices.Contains(s.names, i) {
			struckNames, names = struckNames+n, names+1
		}
	}
	return names > 0 && struckNames == names || (names == 0 || struckNames > 0) && struck*2 > filled
}
